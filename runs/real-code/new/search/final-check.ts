/** Loads a finished module as every command does, and runs it with several clients. */

import type { AnyLock } from '#algorithms'
import { SimulationError } from '#sim'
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
 */
export const checkModule = (module: string, callsRelease: boolean): CheckedModule => {
  try {
    const { lock } = loadRealLock(relativeReference(module), module)
    return { steps: lock.steps ?? [], problem: problemWith(lock, callsRelease) }
  } catch (error) {
    if (!(error instanceof InputError) && !(error instanceof SimulationError)) throw error
    return {
      steps: [],
      problem: error.message,
      code: error instanceof InputError ? error.code : undefined,
    }
  }
}
