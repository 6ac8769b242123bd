/** The verdict of the three overlap checkers: the same statistics, with different texts. */

import type { FactEvent } from '#sim'
import type { Contention, Finding, RunEnd } from './checker.ts'
import type { Intervals, Overlap } from './intervals.ts'
import { held, untested, violated } from './verdict.ts'
import { countOf, inMs } from './words.ts'

/** The texts of a guarantee. */
export interface OverlapWords {
  /** `hold` in "4 holds by 2 clients". */
  readonly noun: string
  /** The proof, oldest first, without the time of the overlap. */
  story(overlap: Overlap): readonly string[]
  /** The last sentence: "client-1 and client-2 both believed that …". */
  harm(overlap: Overlap): string
}

const during = (overlap: Overlap, endMs: number): string => {
  const fromMs = overlap.since.atMs
  if (overlap.until === undefined)
    return `from ${inMs(fromMs)} to the end of the run at ${inMs(endMs)}`
  return overlap.until.atMs === fromMs
    ? `at ${inMs(fromMs)}`
    : `from ${inMs(fromMs)} to ${inMs(overlap.until.atMs)}`
}

/** The last sentence for a semaphore. */
export const crowdText = ({ earlier, others, later }: Overlap, did: string): string =>
  `${[earlier, ...others].map(({ client }) => client).join(', ')} and ${later.client} ${did} at once, with ${others.length + 1} permits.`

/** Makes the verdict from the intervals of one guarantee. */
export const overlapVerdict = (
  intervals: Intervals,
  contention: Contention,
  end: RunEnd,
  words: OverlapWords,
): Finding => {
  const count = intervals.count(end.atMs)
  const { violations, overlapMs, longestMs, clientsMax, first } = count
  const measures = { violations, overlapMs, longestMs, clientsMax }
  const seen = `${countOf(count.intervals, words.noun)} ${words.noun === 'grant' ? 'to' : 'by'} ${countOf(count.clients, 'client')}`

  if (first !== undefined) {
    const { earlier, others, later, since } = first
    const events: FactEvent[] =
      since === later.from
        ? [earlier, ...others, later].map(({ from }) => from)
        : [later.from, earlier.from, since]
    return violated(
      `${seen}, ${countOf(violations, 'overlap')}, ${inMs(overlapMs)} in total, up to ${countOf(clientsMax, 'client')} at once`,
      measures,
      {
        events,
        proof: [
          ...words.story(first),
          `The ${words.noun}s overlapped ${during(first, end.atMs)}.`,
          others.length === 0 ? words.harm(first) : crowdText(first, 'held the lock'),
        ],
      },
    )
  }
  if (count.intervals === 0) return untested('no client was granted the lock', measures)
  if (count.areAllShared) return untested(`${seen}, but all were shared`, measures)
  if (contention.began() === undefined) {
    return untested(`${seen}, but no two clients competed`, measures)
  }
  return held(`${seen}, ${clientsMax > 1 ? `up to ${clientsMax} at once` : 'no overlap'}`, measures)
}
