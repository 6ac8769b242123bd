/** Names and times as the page writes them. */

import { shortTime, withShortTimes } from '../../engine/plan/time-words.ts'
import type { Moment } from '../../explain/story/picture/picture.ts'
import { capitalised } from '../../explain/story/wording.ts'

const NO_BREAK = '\u00a0'

/** `toLocaleString` would create one for each number, which takes longer than the rest of a chart. */
const NUMERALS = new Intl.NumberFormat('en', { maximumFractionDigits: 3 })

/** A number with its digits grouped, and at most three decimals. */
export const numeral = (value: number): string => NUMERALS.format(value)

/** `client-1` as a title: `Client 1`. */
export const titleOf = (node: string): string => capitalised(clauseOf(node))

/** The name of a client, but not where it is a part of another name: `client-1#2`, `lock/client-1`. */
const CLIENT = /(?<![\w/:-])(client)-(\d+)(?![\w/#-]|[.:]\S)/gi

/**
 * A text with the names, times and quotation marks of the page: `client-1 is paused for 23,873 ms` becomes `client 1 is paused for 23.9 s`.
 * With `isExact`, times keep all their digits.
 */
export const clauseOf = (text: string, isExact = false): string =>
  (isExact ? text : withShortTimes(text))
    .replace(CLIENT, `$1${NO_BREAK}$2`)
    .replace(/(\d) (ms|s)\b/g, `$1${NO_BREAK}$2`)
    .replace(/\b(from|to) store\b/g, '$1 the store')
    .replace(/"([^"]*)"/g, '“$1”')

/** The same as a sentence of its own. */
export const pageSentence = (text: string, isExact = false): string =>
  capitalised(clauseOf(text, isExact))

/** The sentence of an event. A request stays as its code wrote it. */
export const eventSentence = ({ text, request }: Moment, isExact: boolean): string =>
  request === undefined ? pageSentence(text, isExact) : capitalised(text)

/** A duration: `15 s`, `1.5 s`, `20 ms`. */
export const lengthText = (ms: number): string => shortTime(ms).replace(' ', NO_BREAK)

/** A moment, as a duration since the start; to the tenth of a ms if `isExact`. */
export const momentText = (atMs: number, isExact: boolean): string =>
  isExact ? `${numeral(Math.round(atMs * 10) / 10)}${NO_BREAK}ms` : lengthText(atMs)
