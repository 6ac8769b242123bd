/** Versions of a lock that take a moment longer, as with one more request. They show what depends on a few ms. */

import { isProtocol, isRealCode } from '#algorithms'
import type { AnyLock } from '#algorithms'
import { sleep } from '#sim'
import type { ExtraRequest } from '#sim'
import { changedLock } from '../../engine/plan/changed-lock.ts'
import type { RunOptions } from '../../engine/run/run-plan.ts'
import { Runner } from '../../engine/runner/runner.ts'

/** About one round trip. */
const MOMENT_MS = 2

const before = (lock: AnyLock): AnyLock =>
  changedLock(lock, {
    *acquire(me, parameters) {
      yield* sleep(MOMENT_MS)
      return yield* lock.acquire(me, parameters)
    },
  })

const afterGrant = (lock: AnyLock): AnyLock =>
  changedLock(lock, {
    *acquire(me, parameters) {
      const held = yield* lock.acquire(me, parameters)
      yield* sleep(MOMENT_MS)
      return held
    },
  })

const afterRelease = (lock: AnyLock): AnyLock =>
  changedLock(lock, {
    *release(me, held, parameters) {
      const outcome = yield* lock.release(me, held, parameters)
      yield* sleep(MOMENT_MS)
      return outcome
    },
  })

/** Tries a second time at once. One more request can also meet the error that otherwise ends the attempt. */
const again = (lock: AnyLock): AnyLock =>
  changedLock(lock, {
    *acquire(me, parameters) {
      return (yield* lock.acquire(me, parameters)) ?? (yield* lock.acquire(me, parameters))
    },
  })

/** A lock, and the extra request that is sent for it. */
export interface Disturbed extends Pick<RunOptions, 'extraRequest'> {
  readonly runner: Runner
}

const EXTRA_REQUESTS: readonly ExtraRequest[] = [
  { after: ['acquiring', 'reentering'] },
  { after: ['releasing', 'leaving-inner'] },
  // With the default timeout of most client libraries, if the lock has a longer one.
  { after: ['acquiring', 'reentering'], timeoutMs: 1_000 },
  { after: ['releasing', 'leaving-inner'], timeoutMs: 1_000 },
]

/** The same with one more request. Real code sends its requests itself, so it does not get any. */
export const withExtraRequest = (runner: Runner): readonly Disturbed[] =>
  isProtocol(runner.algorithm) || isRealCode(runner.algorithm)
    ? []
    : EXTRA_REQUESTS.map((extraRequest) => ({ runner, extraRequest }))

/** The lock itself, and the same with one more request or wait. */
export const disturbed = (runner: Runner): readonly Disturbed[] => {
  const { algorithm } = runner
  const changes = [before, afterRelease, afterGrant, again]
  const changed = isProtocol(algorithm) ? [] : changes.map((change) => change(algorithm))
  return [
    { runner },
    ...withExtraRequest(runner),
    ...changed.map((lock) => ({ runner: new Runner(lock, runner) })),
  ]
}
