/** `commit-calm` and `participant-crash`: coordinators that compete for the same rows, and a participant that crashes. */

import { lastOf, withCrash } from './coordinator-crash.ts'
import { defineScenario } from './scenario.ts'

/** A transaction that finds a row locked is refused. */
export const commitCalm = defineScenario({
  name: 'commit-calm',
  summary: 'two coordinators compete for the same rows, without faults',
  source: 'the reference for the other scenarios',
  about: 'commits',
  plan: ({ leaseMs }) => ({
    clients: 2,
    rounds: 3,
    workload: { startMs: [0, 2], thinkMs: leaseMs / 5 },
    progressWithinMs: leaseMs * 10,
  }),
})

/** Its vote and its lock survive the crash; it has to find out what the others decided. */
export const participantCrash = defineScenario({
  name: 'participant-crash',
  summary: 'a participant crashes after its vote and restarts when the others have decided',
  source: 'Bernstein, Hadzilacos, Goodman (1987), section 7.4: recovery of a participant',
  about: 'commits',
  plan: (setup) =>
    withCrash(setup, lastOf(setup), { node: lastOf(setup), event: 'voted', afterMs: 2 }, 5),
})
