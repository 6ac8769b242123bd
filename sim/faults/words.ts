/** Moments, durations and lists in the texts of faults. Digits are grouped later, when a text is printed. */

import type { FactKind } from '../kernel/index.ts'
import type { Moment } from '../world/index.ts'

/** Facts at which faults often begin, as a predicate for the node. */
const DID: Readonly<Partial<Record<FactKind, string>>> = {
  acquiring: 'asked for the lock',
  granted: 'was granted the lock',
  denied: 'was refused the lock',
  'validity-ended': 'reached the end of its lease',
  lost: 'was told that it had lost the lock',
  'read-returned': 'had read the store',
  'write-sent': 'sent its write',
  'write-acknowledged': 'had its write acknowledged',
  releasing: 'began to release the lock',
  released: 'had released the lock',
  reentering: 'asked for the lock that it already held',
  reentered: 'was granted the lock that it already held',
  'leaving-inner': 'began to release the inner grant',
  'transaction-began': 'began a transaction',
  voted: 'voted',
  'pre-committed': 'pre-committed',
  decided: 'decided',
  'transaction-ended': 'reported the outcome to its application',
  stopping: 'got SIGTERM',
  crashed: 'crashed',
  restarted: 'restarted',
  finished: 'had finished',
  'store-read': 'was read',
  'store-written': 'was written',
  'service-granted': 'granted the lock',
  'service-revoked': 'ended a grant',
  'job-began': 'began',
  'job-asks': 'made a request',
  'job-ended': 'ended its job',
}

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth'] as const

/** `first`, `second` … `6th`. */
export const ordinalWord = (nth: number): string => ORDINALS[nth - 1] ?? `${nth}th`

/** A duration as a story writes it, beside times that are all in ms. */
export const msWords = (ms: number): string => `${ms} ms`

/** `15 s`, `2.5 s`; in ms if it is short, or needs all its digits. */
export const durationWords = (ms: number): string =>
  ms >= 1_000 && ms % 100 === 0 ? `${ms / 1_000} s` : msWords(ms)

const timesWords = (nth: number): string => (nth === 1 ? '' : ` for the ${ordinalWord(nth)} time`)

const momentWords = (at: Moment, subject: string | undefined, atOnce: string): string => {
  if (at === 0) return 'at the start'
  if (typeof at === 'number') return `at ${durationWords(at)}`
  const actor = at.node === subject ? 'it' : at.node
  const { afterMs = 0 } = at
  if ('event' in at && at.event === 'job-asks' && afterMs === 0)
    return `before request ${at.nth ?? 1}${at.node === subject ? '' : ` of ${at.node}`}`
  const later = afterMs === 0 ? atOnce : `${durationWords(afterMs)} after`
  const what =
    'step' in at
      ? `took step ${at.step}`
      : `${DID[at.event] ?? `reached "${at.event}"`}${timesWords(at.nth ?? 1)}`
  return `${later} ${actor} ${what}`
}

/** A moment from which on something is counted: `at 5 ms`, `after client-1 sent its write`. */
export const sinceWords = (at: Moment): string => momentWords(at, undefined, 'after')

/** A moment: `at 5 ms`, `right after it sent its write`. `subject` is the node that the sentence is about. */
export const whenWords = (at: Moment, subject?: string): string =>
  momentWords(at, subject, 'right after')

/** The same for a fault that lasts: ` for the first 5 s`, ` for 5 s, 3 ms after it sent its write`. A remark follows the duration. */
export const lastingWords = (
  { at, forMs }: { readonly at: Moment; readonly forMs?: number | undefined },
  subject?: string,
  remark?: string,
): string => {
  if (at === 0 && forMs !== undefined)
    return ` for the first ${durationWords(forMs)}${remark === undefined ? '' : `, ${remark}`}`
  const length = lengthWords(forMs, durationWords) + (remark === undefined ? '' : `, ${remark},`)
  if (at === 0) return `${length} from the start`
  if (typeof at === 'number') return `${length} from ${durationWords(at)} on`
  const comma = forMs !== undefined && remark === undefined && (at.afterMs ?? 0) > 0 ? ',' : ''
  return `${length}${comma} ${whenWords(at, subject)}`
}

/** ` for 50 ms`; empty if it never ends. */
export const lengthWords = (forMs: number | undefined, timeWords = msWords): string =>
  forMs === undefined ? '' : ` for ${timeWords(forMs)}`

/** `client-1, client-2 and store`. */
export const listOf = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
