/** The operators of the extension citext, which ignore case. With a `text` on the other side, those of `text` are chosen (citext--1.4.sql). */

import { unmodelled } from '../errors.ts'
import { stable } from '../values/overloads.ts'
import type { Functions, Generic } from '../values/overloads.ts'
import { orderOf } from '../values/types.ts'
import type { Type } from '../values/types.ts'
import { ORDERS } from './comparisons.ts'
import { isLikeInAnyCase, matchesInAnyCase } from './patterns.ts'

type Test = (left: string, right: string) => boolean

const operator =
  (right: Type, holds: Test): Generic =>
  (...given) =>
    given.includes('citext')
      ? stable(['citext', right], 'bool', (context, one: string, other: string) => {
          context.checkExtension('citext')
          return Number(holds(one, other))
        })
      : undefined

const matching = (symbol: string, matches: Test): Functions => {
  const forms = (wanted: boolean) =>
    (['citext', 'text'] as const).map((type) =>
      operator(type, (text, pattern) => matches(text, pattern) === wanted),
    )
  return { [symbol]: forms(true), [`!${symbol}`]: forms(false) }
}

/** The functions that have a form for `citext`. That for `text` would give another result. */
const UNMODELLED = ['strpos', 'replace', 'split_part', 'translate', 'regexp_replace']

const refusal =
  (name: string): Generic =>
  (...given) =>
    given.includes('citext') ? unmodelled(`the function ${name}() for citext`) : undefined

const compare = orderOf('citext')

export const CITEXT_FUNCTIONS: Functions = {
  ...Object.fromEntries(
    Object.entries(ORDERS).map(([symbol, holds]) => [
      symbol,
      [operator('citext', (left, right) => holds(compare(left, right)))],
    ]),
  ),
  ...matching('~~', isLikeInAnyCase),
  ...matching('~~*', isLikeInAnyCase),
  ...matching('~', matchesInAnyCase),
  ...matching('~*', matchesInAnyCase),
  ...Object.fromEntries(UNMODELLED.map((name) => [name, [refusal(name)]])),
}
