/** exclusion/effect for a semaphore: no more holds use the store at once than there are permits. */

import type { Finding, RunEnd, SharedHistory } from './checker.ts'
import { grantOf, lifeOf } from './history.ts'
import { watchIntervals } from './intervals.ts'
import { crowdText } from './overlap-verdict.ts'
import { held, untested, violated } from './verdict.ts'
import { countOf, inMs } from './words.ts'

/** A hold uses the store from the first operation that the store applies for it to the last. */
export const judgeStoreUsers = (
  { facts }: SharedHistory,
  permits: number,
  end: RunEnd,
): Finding => {
  const effects = facts.filter((one) => one.kind === 'store-read' || one.kind === 'store-written')
  const lastOf = new Map(effects.map((effect) => [effect.hold, effect]))
  const intervals = watchIntervals({ permits })
  for (const effect of effects) {
    intervals.begin(effect.client, effect.hold, effect)
    if (lastOf.get(effect.hold) === effect) intervals.end(effect.client, effect.hold, effect)
  }
  const { violations, clientsMax, first } = intervals.count(end.atMs)
  const measures = { violations, effects: effects.length, clientsMax }
  const seen = `${countOf(lastOf.size, 'hold')} used the store, up to ${clientsMax} at once with ${permits} permits`
  if (first !== undefined) {
    const { earlier, others, later, since } = first
    return violated(seen, measures, {
      events: [earlier, ...others, later].map(({ from }) => from),
      proof: [
        ...lifeOf(facts, earlier.client, earlier.hold, since),
        grantOf(facts, later.client, later.hold),
        `${later.client} began to use the store at ${inMs(since.atMs)}, before the others were done.`,
        crowdText(first, 'used the store'),
      ],
    })
  }
  if (lastOf.size <= permits) return untested(`${seen}: too few to exceed them`, measures)
  if (lastOf.size === effects.length)
    return untested(`${seen}: each had only one operation`, measures)
  return held(seen, measures)
}
