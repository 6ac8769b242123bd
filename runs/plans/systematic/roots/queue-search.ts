/** The search of a job queue. A script has the start of a worker, and the jobs that it may get. */

import type { AnyAlgorithm } from '#algorithms'
import { given } from '../../../engine/plan/defaults.ts'
import type { LockSetup, MeasuredLock } from '../../../engine/plan/lock-setup.ts'
import type { Plan } from '../../../engine/plan/plan.ts'
import { othersStartMs } from '../../../engine/workloads/queue/queue-workload.ts'
import type { ClassOverrides } from '../../scenarios/index.ts'
import { declaredTimes, FIRST, planScene } from '../scene.ts'
import type { Scene } from '../scene.ts'
import type { WorkloadSearch } from './root.ts'

/** Workers may poll without a pause, and each round trip costs events. */
const LATENCY_MS = 10

/** A worker starts at the time of its first job. The queue decides when it gets one. */
const planWithWorkers = (lock: AnyAlgorithm, scene: Scene, options: ClassOverrides): Plan => {
  const plan = planScene(lock, scene, options)
  const { scripts = [] } = plan.workload
  return {
    ...plan,
    network: { ...plan.network, latencyMs: { minMs: LATENCY_MS, maxMs: LATENCY_MS } },
    workload: {
      ...plan.workload,
      startMs: scripts.map(([job]) => job?.atMs ?? 0),
      scripts: scripts.map((jobs) => jobs.map(({ workMs, fails }) => given({ workMs, fails }))),
    },
  }
}

export const queueSearch = (
  setup: LockSetup,
  measured: MeasuredLock,
  options: ClassOverrides,
): WorkloadSearch => {
  const times = declaredTimes(setup, measured, 0, 3 * LATENCY_MS)
  const brief = { workMs: times.shortMs }
  const faults = ['crash', 'pause', 'reply-lost', 'refused']
  const hold = [
    'long',
    'throws',
    'power-loss',
    'frozen',
    'cut-off',
    'reconnects',
    'SIGTERM',
    'limit',
  ]
  const heir = [
    {
      atMs: othersStartMs(setup.algorithm.realCode?.observed.jobQueue?.firstJobMs),
      workMs: times.usualMs,
    },
  ]
  const crash = { kind: 'crash', node: FIRST, at: { node: FIRST, event: 'granted' } } as const
  return {
    setup,
    measured,
    times,
    planOf: (scene) => planWithWorkers(setup.algorithm, scene, options),
    without: ['alone', 'gives-up', 'after-timeouts', 'again-later', 'same-tick', 'down', 'errors'],
    roots: [
      { name: 'at once', scene: { scripts: [[brief], [brief], [brief]] }, first: {} },
      {
        name: 'alone',
        scene: { scripts: [[brief]] },
        first: { acquire: faults, release: faults, hold, end: ['again-now'] },
      },
      {
        name: 'alone',
        scene: { scripts: [[{ workMs: times.fullMs }]] },
        first: { renewal: [...faults, 'recovers', 'overtaken'] },
      },
      {
        name: 'heir',
        scene: { scripts: [[], heir], faults: [crash] },
        isState: true,
        focus: 1,
        first: { hold: ['long'] },
      },
      { name: 'heirs', scene: { scripts: [[], heir, heir], faults: [crash] }, first: {} },
    ],
  }
}
