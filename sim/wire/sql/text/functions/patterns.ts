/** LIKE, and the regular expressions that mean the same in JavaScript (manual, functions-matching). */

import { raise, unmodelled } from '../errors.ts'
import { lower } from '../values/built-in-types.ts'
import { lastOptional, predicate, pure } from '../values/overloads.ts'
import type { Functions } from '../values/overloads.ts'

const literally = (character: string): string =>
  `\\u{${(character.codePointAt(0) as number).toString(16)}}`

const isLike = (text: string, pattern: string): boolean => {
  const source = pattern.replace(/%+|\\?./gsu, (part) => {
    if (part === '\\') return unmodelled('a pattern of LIKE that ends with its escape character')
    if (part.startsWith('%')) return '.*'
    return part === '_' ? '.' : literally(part.replace(/^\\/, ''))
  })
  return new RegExp(`^${source}$`, 'su').test(text)
}

/** A pattern with ESCAPE as one with backslashes. */
const withBackslashes = (pattern: string, escape: string): string => {
  if (Array.from(escape).length > 1) return raise('22025', 'invalid escape string')
  if (escape === '') return pattern.replaceAll('\\', '\\\\')
  return pattern.replace(new RegExp(`${literally(escape)}(.?)|(\\\\)`, 'gsu'), '\\$1$2')
}

const CLASSES: Readonly<Record<string, string>> = {
  '[:alpha:]': 'a-zA-Z',
  '[:alnum:]': 'a-zA-Z\\d',
  '[:digit:]': '\\d',
  '[:xdigit:]': '\\da-fA-F',
  '[:lower:]': 'a-z',
  '[:upper:]': 'A-Z',
  '[:space:]': ' \\t-\\r',
}

const regExpOf = (pattern: string, flags = ''): RegExp => {
  const refuse = (): never => unmodelled(`the regular expression '${pattern}'`)
  const source = pattern.replace(/\\.|\[([:.=])[^\]]+\1\]|\[\^?\]|\(\?<?\w/gsu, (part) => {
    if (/^\\[dDsSwWnrt]/.test(part)) return part
    return /^\\[\W_]/.test(part) ? literally(part.slice(1)) : (CLASSES[part] ?? refuse())
  })
  try {
    return new RegExp(source, `su${flags}`)
  } catch {
    return refuse()
  }
}

/** PostgreSQL finds the longest match, JavaScript the first. They can differ with alternatives, repeated groups and lazy quantifiers. */
const locating = (pattern: string, flags = ''): RegExp => {
  if (!/^g?i?$|^ig$/.test(flags)) return unmodelled(`the flags '${flags}' of a regular expression`)
  return /\||\)[?*+{]|[?*+}]\?/.test(pattern.replace(/\\.|\[[^\]]*\]/g, 'x'))
    ? unmodelled(`the text that the regular expression '${pattern}' matches`)
    : regExpOf(pattern, flags)
}

const replaced = (text: string, pattern: string, by: string, flags?: string): string =>
  text.replace(locating(pattern, flags), (...found: (string | undefined)[]) => {
    const groups = found.slice(0, -2)
    return by.replace(/\\([1-9&\\])/g, (_, which: string) =>
      which === '\\' ? which : (groups[Number(which) || 0] ?? ''),
    )
  })

const matched = (text: string, pattern: string): string | null =>
  locating(pattern).exec(text)?.slice(0, 2).at(-1) ?? null

export const isLikeInAnyCase = (text: string, pattern: string): boolean =>
  isLike(lower(text), lower(pattern))

export const matchesInAnyCase = (text: string, pattern: string): boolean =>
  regExpOf(pattern, 'i').test(text)

/** An operator and its negation. The spaces at the end of a `char(n)` count here. */
const matching = (symbol: string, matches: typeof isLike): Functions => {
  const forms = (wanted: boolean) =>
    (['text', 'bpchar'] as const).map((type) =>
      predicate(
        [type, 'text'],
        (text: string, pattern: string) => matches(text, pattern) === wanted,
      ),
    )
  return { [symbol]: forms(true), [`!${symbol}`]: forms(false) }
}

export const PATTERN_FUNCTIONS: Functions = {
  ...matching('~~', isLike),
  ...matching('~~*', isLikeInAnyCase),
  ...matching('~', (text, pattern) => regExpOf(pattern).test(text)),
  ...matching('~*', matchesInAnyCase),
  like_escape: [pure(['text', 'text'], 'text', withBackslashes)],
  substring: [
    pure(['text', 'text'], 'text', matched),
    pure(['text', 'text', 'text'], 'text', () => unmodelled('SUBSTRING with SIMILAR')),
  ],
  regexp_replace: lastOptional(pure(['text', 'text', 'text', 'text'], 'text', replaced)),
}
