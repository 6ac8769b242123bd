/** Loads a finished module as every command does, and runs it with several clients. */

import type { AnyLock } from '#algorithms'
import { SimulationError } from '#sim'
import type { TraceEvent } from '#sim'
import { relativeReference } from '../../../files/module-path.ts'
import { loadRealLock } from '../../adapter/load-real-lock.ts'
import { InputError } from '../../../engine/plan/errors.ts'
import { Runner } from '../../../engine/runner/runner.ts'
import { runTrial } from '../../../engine/runner/trial.ts'
import { checkersFor } from '../../../engine/workloads/index.ts'

export interface CheckedModule extends Pick<InputError, 'code'> {
  /** What the lock did; empty if it does not load. */
  readonly steps: readonly string[]
  /** Why it does not work. */
  readonly problem?: string | undefined
}

export const NOBODY =
  'in a run without faults the lock was free and no client got it; does the call return or throw if the lock is taken, and does its release free it?'

const TWO_AT_ONCE =
  'two clients had the lock at once in a run without faults, and the results of their calls look alike; test the result as your application does'

/** Whether a second client takes the lock on the servers from its holder. No test of a result could prevent that, so `fuzz` reports it. */
const overwrites = (lock: AnyLock): boolean => {
  const events: TraceEvent[] = []
  const plan = { clients: 2, workload: { startMs: [0, 100], workMs: 5_000 }, horizonMs: 2_000 }
  runTrial(new Runner(lock), plan, { record: (event) => void events.push(event) })
  return events.some(
    (one) =>
      one.kind === 'service-revoked' && one.cause === 'request' && one.by?.client !== one.client,
  )
}

const problemWith = (lock: AnyLock, callsRelease: boolean): string | undefined => {
  const flaw = lock.realCode?.notes.flaw
  if (callsRelease && flaw?.rule === 'release-frees' && lock.staysAfterRelease !== true)
    return flaw.hint
  if (flaw !== undefined) return undefined
  const { verdicts } = runTrial(
    new Runner(lock),
    { rounds: 2 },
    { checkers: checkersFor(lock, 'deadlock-freedom') },
  )
  return verdicts[0]?.verdict === 'violated' ? NOBODY : undefined
}

/**
 * @param callsRelease whether the module calls the release itself. Then a lock that stays may be its mistake. Otherwise that is a defect
 *   of the lock, which `fuzz` reports
 * @param admitsTwo whether a trial run had two holders
 */
export const checkModule = (
  module: string,
  callsRelease: boolean,
  admitsTwo = false,
): CheckedModule => {
  try {
    const { lock } = loadRealLock(relativeReference(module), module)
    const misread = admitsTwo && !overwrites(lock) ? TWO_AT_ONCE : undefined
    return { steps: lock.steps ?? [], problem: problemWith(lock, callsRelease) ?? misread }
  } catch (error) {
    if (!(error instanceof InputError) && !(error instanceof SimulationError)) throw error
    return {
      steps: [],
      problem: error.message,
      code: error instanceof InputError ? error.code : undefined,
    }
  }
}
