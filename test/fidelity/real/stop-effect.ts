/** SIGTERM for the client that has the lock: its plans, and what it does to the work. */

import type { FactEvent } from '#sim'
import { parsePlan, PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'

const LOCKS = 'test/answers/locks'
const QUEUE = 'test/packages/queues/bullmq-sigterm.sim.ts'

/** Modules with and without a handler, by their paths in the project. */
export const STOPPED = [
  `${LOCKS}/renewing.sim.mjs`,
  ...['clearsTimer', 'drains', 'releasesAndExits', 'exits', 'quits'].map(
    (name) => `${LOCKS}/sigterm.sim.mjs#${name}`,
  ),
  `${QUEUE}#graceful`,
  `${QUEUE}#forced`,
]

const at = { node: 'client-1', event: 'granted', afterMs: 500 } as const
/** A handler that releases the lock and exits lets the work go on only until it has the reply. */
const slowReply = {
  kind: 'message',
  action: 'delay',
  from: 'redis',
  to: 'client-1',
  at,
  byMs: 4_000,
}

/** The work is much longer than the leases of these modules. */
export const stopPlan = (module: string): Plan =>
  parsePlan({
    format: PLAN_FORMAT,
    algorithm: module,
    rounds: module.includes(QUEUE) ? 1_000 : 1,
    workload: { startMs: [0, 3_000], workMs: 16_000, retryMs: 200 },
    faults: [
      ...(module.endsWith('releasesAndExits') ? [slowReply] : []),
      { kind: 'stop', node: 'client-1', at },
    ],
    horizonMs: 22_000,
  })

/** What the signal did, in words. */
export const effectOfStop = (facts: readonly FactEvent[]): string => {
  const first = facts.find(({ node, kind }) =>
    node === 'client-1' ? kind === 'releasing' || kind === 'crashed' : kind === 'granted',
  )
  if (first?.kind === 'releasing') return 'it completes its work alone'
  if (first?.kind === 'crashed') return 'its work ends with its process'
  return first === undefined ? 'nothing happens' : 'another client gets the lock while it works'
}
