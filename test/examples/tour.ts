/** The example of the library: a checker of a user. */

import { defineChecker, planScenario, run, scenarioNamed } from 'locksim'
import { myLock } from './my-lock.ts'

// A checker gets the facts of a run in order, never the lock.
const shortHolds = defineChecker({
  guarantee: 'short-holds',
  kind: 'safety',
  summary: 'no client holds the lock for more than a second',
  source: 'our service',
  sees: ['granted', 'released'],
  start() {
    const since = new Map()
    let maxMs = 0
    return {
      see(fact) {
        if (fact.kind === 'granted') since.set(fact.hold, fact.atMs)
        if (fact.kind === 'released') maxMs = Math.max(maxMs, fact.atMs - since.get(fact.hold))
      },
      end: () => ({
        verdict: maxMs > 1_000 ? 'violated' : 'held',
        evidence: `the longest hold took ${maxMs} ms`,
        measures: { maxMs },
      }),
    }
  },
})

const plan = planScenario(scenarioNamed('gc-pause'), myLock, 42)
if ('skip' in plan) throw new Error(plan.skip)
// Only these checkers are used. `lockCheckers` has the built-in ones.
const { verdicts } = run(plan, { algorithm: myLock, checkers: [shortHolds] })
console.log(verdicts[0]?.verdict, verdicts[0]?.evidence)
