/** A holder that has failed, because it did not see what an earlier holder had committed. */

import type { FactEvent, FactOf } from '#sim'
import type { Witness } from './checker.ts'
import { inMs, numeral } from './words.ts'

export const explainStaleRead = (
  facts: readonly FactEvent[],
  stale: FactOf<'stale-read'>,
): Witness => {
  const read = facts
    .filter((one) => one.kind === 'read-returned')
    .find(({ hold }) => hold === stale.hold)
  const missed =
    read &&
    facts.filter((one) => one.kind === 'store-written').findLast(({ atMs }) => atMs < read.atMs)
  // An edited trace may lack them.
  if (read === undefined || missed === undefined)
    return { events: [stale], proof: [`${stale.node} read an old value, and its write failed.`] }
  return {
    events: [missed, read, stale],
    proof: [
      `${missed.client} committed ${numeral(missed.value)} at ${inMs(missed.atMs)}, and ${read.node} read ${numeral(read.value)} at ${inMs(read.atMs)}.`,
      `${read.node} did not see what ${missed.client} had committed, and its write failed.`,
    ],
  }
}
