/** The operators and functions of texts (manual, functions-string). */

import { toBytes } from '../../../../services/utf8.ts'
import type { Value } from '../../../../services/sql/values.ts'
import { raise, unmodelled } from '../errors.ts'
import { quotedName } from '../syntax/keywords.ts'
import { lower } from '../values/built-in-types.ts'
import { conversion } from '../values/casts.ts'
import type { Context } from '../values/context.ts'
import { lastOptional, orText, predicate, pure, stable, takingNull } from '../values/overloads.ts'
import type { Functions, Generic, Overload } from '../values/overloads.ts'
import { elementOf, isText, textOf } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'

const TWO = ['text', 'text'] as const
const THREE = [...TWO, 'text'] as const
const LENGTH_MAX = 10_000_000

const upper = (text: string): string => text.replace(/[a-z]+/g, (word) => word.toUpperCase())

const lengthOf = (text: string): number => Array.from(text).length

const slice = (text: string, from: number, to?: number): string =>
  Array.from(text).slice(from, to).join('')

export const substring = (text: string, from: number, length = Infinity): string =>
  length < 0
    ? raise('22011', 'negative substring length not allowed')
    : slice(text, Math.max(from - 1, 0), Math.max(from - 1 + length, 0))

const repeat = (text: string, count: number): string =>
  text.length * count > LENGTH_MAX
    ? unmodelled('such a long text')
    : text.repeat(Math.max(count, 0))

const padding = (join: (text: string, filler: string) => string): readonly Overload[] =>
  lastOptional(
    pure(['text', 'int4', 'text'], 'text', (text: string, length: number, fill: string = ' ') => {
      const missing = length - lengthOf(text)
      return join(slice(text, 0, Math.max(length, 0)), slice(repeat(fill, missing), 0, missing))
    }),
  )

const trimming = (side: 'leading' | 'trailing' | 'both'): readonly Overload[] =>
  lastOptional(
    pure(TWO, 'text', (text: string, removed: string = ' ') => {
      const stays = Array.from(text, (each) => !removed.includes(each))
      if (!stays.includes(true)) return ''
      const from = side === 'trailing' ? 0 : stays.indexOf(true)
      return slice(text, from, side === 'leading' ? undefined : stays.lastIndexOf(true) + 1)
    }),
  )

export const split = (text: string, separator: string): string[] =>
  separator === '' ? [text] : text.split(separator)

const splitPart = (text: string, separator: string, position: number): string =>
  position === 0
    ? raise('22023', 'field position must not be zero')
    : (split(text, separator).at(position > 0 ? position - 1 : position) ?? '')

const translate = (text: string, from: string, to: string): string =>
  text.replace(/./gsu, (each) =>
    from.includes(each) ? (Array.from(to)[Array.from(from).indexOf(each)] ?? '') : each,
  )

/** Anything but an array can be appended to a text. */
const appending: Generic = (...given) => {
  const takes = given.map((type) => (isText(type) ? 'text' : orText(type)))
  const isMixed = takes.length === 2 && takes.includes('text') && takes[0] !== takes[1]
  if (!isMixed || takes.some(elementOf)) return undefined
  const casts = takes.map((type) => conversion(type, 'text', 'explicit'))
  return stable(takes, 'text', (context, ...values: Value[]) =>
    values.map((value, at) => casts[at]?.(value, context)).join(''),
  )
}

/** A function of the texts of any values. */
const ofAnyValues = (
  given: readonly Type[],
  compute: (...texts: (string | null)[]) => Datum,
): Overload =>
  takingNull(
    stable(given.map(orText), 'text', (context: Context, ...values: Datum[]) =>
      compute(
        ...values.map((value, at) =>
          value === null ? null : textOf(given[at] as Type, value, context),
        ),
      ),
    ),
  )

const joined = (separator: string | null, ...texts: (string | null)[]): Datum =>
  separator === null ? null : texts.filter((text) => text !== null).join(separator)

const format = (template: string | null, ...texts: (string | null)[]): Datum =>
  template?.replace(/%.?/gs, (gap) => {
    if (gap === '%%') return '%'
    if (gap !== '%s') return unmodelled(`${gap} in format()`)
    return texts.length === 0
      ? raise('22023', 'too few arguments for format()')
      : (texts.shift() ?? '')
  }) ?? null

const LENGTH = [pure(['text'], 'int4', lengthOf)]
const SUBSTRING = lastOptional(pure(['text', 'int4', 'int4'], 'text', substring))
const POSITION = [
  pure(TWO, 'int4', (text: string, part: string) =>
    text.includes(part) ? lengthOf(text.slice(0, text.indexOf(part))) + 1 : 0,
  ),
]

export const TEXT_FUNCTIONS: Functions = {
  '||': [pure(TWO, 'text', (left: string, right: string) => left + right), appending],
  concat: [
    (first = 'text', ...others) => ofAnyValues([first, ...others], (...texts) => texts.join('')),
  ],
  concat_ws: [(_, first = 'text', ...others) => ofAnyValues(['text', first, ...others], joined)],
  format: [(_, ...others) => ofAnyValues(['text', ...others], format)],
  lower: [pure(['text'], 'text', lower)],
  upper: [pure(['text'], 'text', upper)],
  length: LENGTH,
  char_length: LENGTH,
  character_length: LENGTH,
  octet_length: (['text', 'bpchar'] as const).map((type) =>
    pure([type], 'int4', (text: string) => toBytes(text).length),
  ),
  left: [pure(['text', 'int4'], 'text', (text: string, count: number) => slice(text, 0, count))],
  right: [
    pure(['text', 'int4'], 'text', (text: string, count: number) =>
      count === 0 ? '' : slice(text, -count),
    ),
  ],
  substr: SUBSTRING,
  substring: SUBSTRING,
  position: POSITION,
  strpos: POSITION,
  starts_with: [predicate(TWO, (text: string, start: string) => text.startsWith(start))],
  btrim: trimming('both'),
  ltrim: trimming('leading'),
  rtrim: trimming('trailing'),
  lpad: padding((text, filler) => filler + text),
  rpad: padding((text, filler) => text + filler),
  repeat: [pure(['text', 'int4'], 'text', repeat)],
  reverse: [pure(['text'], 'text', (text: string) => Array.from(text).reverse().join(''))],
  replace: [
    pure(THREE, 'text', (text: string, from: string, to: string) => split(text, from).join(to)),
  ],
  translate: [pure(THREE, 'text', translate)],
  split_part: [pure([...TWO, 'int4'], 'text', splitPart)],
  ascii: [pure(['text'], 'int4', (text: string) => text.codePointAt(0) ?? 0)],
  quote_ident: [pure(['text'], 'text', quotedName)],
}
