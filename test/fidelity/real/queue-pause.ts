/** A pause of the worker that has the job: its plan, and what it does to a job queue. */

import type { FactEvent } from '#sim'
import { parsePlan, PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
import type { Plan } from '../../../runs/engine/plan/plan.ts'

/** The modules in `test/packages/queues`. */
export const QUEUES = ['bull', 'bullmq', 'groupmq', 'kue'] as const

/** The pause is several times as long as these modules need to give the job to another worker. */
export const queuePausePlan = (module: string): Plan =>
  parsePlan({
    format: PLAN_FORMAT,
    algorithm: module,
    rounds: 1_000,
    workload: { startMs: [0, 3_000], workMs: 500 },
    network: { latencyMs: { minMs: 5, maxMs: 5 } },
    faults: [
      {
        kind: 'pause',
        node: 'client-1',
        at: { node: 'client-1', event: 'granted' },
        forMs: 14_000,
      },
    ],
    horizonMs: 19_000,
  })

/** What the pause did, in words. */
export const effectOfPause = (facts: readonly FactEvent[]): string => {
  const placeOf = (wanted: FactEvent['kind']): number =>
    facts.findIndex(({ kind }) => kind === wanted)
  const [paused, resumed] = [placeOf('paused'), placeOf('resumed')]
  if (resumed < 0) return 'the pause did not end'
  const isGranted = (from: number, to?: number): boolean =>
    facts.slice(from, to).some(({ kind }) => kind === 'granted')
  if (isGranted(paused, resumed)) return 'another worker runs the job during the pause'
  return isGranted(resumed) ? 'jobs wait for the pause' : 'no worker gets a job any more'
}
