/** The lesson: five steps, each with a run to begin with, a task, and how the page recognises that it is done. */

import type { PlanInput } from '../../../engine/plan/plan.ts'
import type { Found, PlayedRun } from './protocol.ts'

/** What a step looks at. */
export interface Attempt {
  readonly run: PlayedRun
  /** The last search in this step, once it has ended. */
  readonly found?: Found | undefined
}

export interface LessonStep {
  /** What the picture shows. */
  readonly about: string
  readonly task: string
  readonly start: PlanInput
  readonly isDone: (attempt: Attempt) => boolean
  /** What is still missing, if the reader is on the way. */
  readonly hint?: (attempt: Attempt) => string | undefined
  /** What the reader has seen, once it is done. */
  readonly learnt: string
}

/** Client 1 is paused while it has the lock. Client 2 asks for it meanwhile, however short the pause: otherwise the run would test nothing. */
const pausedFor = (forMs: number): PlanInput => ({
  format: 'locksim-plan/1',
  algorithm: 'redlock',
  seed: 42,
  workload: { startMs: [0, 700], workMs: 1_000, retryMs: 1_000 },
  store: { fencing: 'off' },
  faults: [
    {
      kind: 'pause',
      node: 'client-1',
      at: { node: 'client-1', event: 'read-returned', afterMs: 500 },
      forMs,
    },
  ],
})

const paused = pausedFor(15_000)

/** Whether a write destroyed another one: the red star. */
const hasStar = ({ run }: Attempt): boolean =>
  run.picture.operations.some(({ overwrites }) => overwrites !== undefined)

/** Whether a client used the lock after its lease had expired. */
const wasLate = ({ run: { picture } }: Attempt): boolean =>
  picture.overlaps.length > 0 ||
  picture.operations.some(({ kind, isUnheld }) => kind === 'written' && isUnheld)

const wasPaused = ({ run }: Attempt): boolean =>
  run.picture.disturbances.some(({ kind }) => kind === 'paused')

/** The crash of a client that had the lock. */
const crashOfHolder = ({ run }: Attempt) => {
  const { disturbances, grants } = run.picture
  return disturbances.find(
    ({ kind, node, fromMs }) =>
      kind === 'crashed' &&
      grants.some(
        (grant) => grant.client === node && grant.fromMs <= fromMs && fromMs < grant.toMs,
      ),
  )
}

const LONG_LEASE_MS = 20_000

const hasLongLease = ({ run }: Attempt): boolean => (run.controls.lease?.ms ?? 0) >= LONG_LEASE_MS

const isCareful = ({ run }: Attempt): boolean => run.picture.plan.workload?.careful === true

export const LESSON: readonly LessonStep[] = [
  {
    about:
      'Redlock, as in Kleppmann’s article: client 1 was paused for longer than its lease. Then it overwrote what client 2 had written.',
    task: 'Shorten the pause until the red star disappears: drag ▶ to the left, or use the slider.',
    start: paused,
    isDone: (attempt) => wasPaused(attempt) && !hasStar(attempt) && !wasLate(attempt),
    hint: (attempt) =>
      wasPaused(attempt) && !hasStar(attempt)
        ? 'The star is gone, but only by luck: client 1 was still at work when its lease expired. Shorten the pause a little more.'
        : undefined,
    learnt:
      'This time client 1 finished before its lease expired. That does not make the lock safe: even a pause that is shorter than the lease breaks it, if it comes late in the work.',
  },
  {
    about: 'A longer lease leaves more room for pauses. But there is a cost.',
    task: 'Set the lease to 30 s, then add a crash of client 1.',
    start: { ...paused, faults: [] },
    isDone: (attempt) => hasLongLease(attempt) && crashOfHolder(attempt) !== undefined,
    hint: (attempt) =>
      crashOfHolder(attempt) !== undefined
        ? 'Client 1 has crashed. Now set a longer lease.'
        : hasLongLease(attempt)
          ? 'The lease is long. Now add the crash: choose “Crash” and “client 1” below the faults.'
          : undefined,
    learnt:
      'The servers cannot know that client 1 has crashed. Until its lease expires, no other client gets the lock.',
  },
  {
    about:
      'Redlock tells each client when its lease expires, so client 1 can check that before it writes.',
    task: 'Switch that check on. Then make the pause begin after client 1 sent its write.',
    start: paused,
    isDone: (attempt) => isCareful(attempt) && wasPaused(attempt) && hasStar(attempt),
    hint: (attempt) =>
      isCareful(attempt) && !hasStar(attempt)
        ? 'The check works: client 1 does not write. Now choose another moment for the pause, in the list of faults: “after client 1 sent its write”.'
        : undefined,
    learnt:
      'The star is back. However late a client checks, it can be paused between the check and the write.',
  },
  {
    about:
      'A fencing token is a number that is higher for each new holder. Redlock has none, so this is the lock of ZooKeeper, which has.',
    task: 'Switch fencing on, so that the store checks the tokens.',
    start: { ...pausedFor(45_000), algorithm: 'zk-sequential' },
    isDone: (attempt) =>
      !hasStar(attempt) && attempt.run.picture.operations.some(({ kind }) => kind === 'refused'),
    learnt:
      'The store refuses the late write, because it has already seen a newer token. That works for a pause of any length, but only while the tokens increase. ZooKeeper and etcd replicate theirs; a counter on one Redis server starts again when that server loses its data.',
  },
  {
    about: 'Now try the lock that you use.',
    task: 'Choose it at the top of the page, and press “Find a counterexample”.',
    start: paused,
    isDone: ({ found }) => found !== undefined,
    learnt:
      'That was the last step. On the command line, locksim fuzz searches longer, and tests the code of your own lock.',
  },
]
