/** A holder that has failed, because it did not see what an earlier holder had committed. */

import type { FactEvent, FactOf } from '#sim'
import type { Witness } from './checker.ts'
import { inMs, numeral } from './words.ts'

export const explainStaleRead = (
  facts: readonly FactEvent[],
  stale: FactOf<'stale-read'>,
): Witness => {
  const read = facts.find(
    (one) => one.kind === 'read-returned' && one.hold === stale.hold,
  ) as FactOf<'read-returned'>
  const missed = facts.findLast(
    (one) => one.kind === 'store-written' && one.atMs < read.atMs,
  ) as FactOf<'store-written'>
  return {
    events: [missed, read, stale],
    proof: [
      `${missed.client} committed ${numeral(missed.value)} at ${inMs(missed.atMs)}, and ${read.node} read ${numeral(read.value)} at ${inMs(read.atMs)}.`,
      `${read.node} did not see what ${missed.client} had committed, and its write failed.`,
    ],
  }
}
