/** The places at which locksim's own tests save work. For users, all work is done. */

// `test/support/runner/shortcuts` provides these functions in a global, which reaches every copy of locksim in a thread.

import type { AnyAlgorithm } from '#algorithms'
import { hostGlobals } from '../plan/host.ts'
import { isTrusted } from '../plan/loaded.ts'
import type { Plan } from '../plan/plan.ts'
import { keepsPackages } from './kept-packages.ts'
import type { Runner } from './runner.ts'

/** The runs of one search that are known to show nothing. */
export interface QuietRuns {
  skips(plan: Plan): boolean
  /** Called for a run that was made. It is quiet only if every call for its plan says so. */
  note(plan: Plan, isQuiet: boolean): void
}

interface Shortcuts {
  /** Returns an earlier result for the same lock and input, or else that of `work`, which is kept if it is whole. */
  remember<Result>(
    lock: { readonly algorithm: AnyAlgorithm; readonly isBuiltIn: boolean },
    input: readonly unknown[],
    work: () => { readonly result: Result; readonly isWhole: boolean },
  ): Result
  quietRunsOf(algorithm: AnyAlgorithm, guarantee: string | undefined): QuietRuns | undefined
  /** How many times as fast as usual the clock of the watch over threads goes. */
  clockRate(): number
}

export const shortcuts = (): Shortcuts | undefined =>
  (hostGlobals as { readonly locksimShortcuts?: Shortcuts }).locksimShortcuts

/**
 * Does work whose result is plain data, and follows from the lock and the input alone.
 *
 * @param input begins with the name of the work
 */
export const remembered = <Result>(
  runner: Runner,
  input: readonly unknown[],
  work: () => Result,
): Result => {
  const { algorithm, deadline } = runner
  const tests = shortcuts()
  if (tests === undefined || deadline.isFinite || deadline.hasPassed()) return work()
  return tests.remember(
    { algorithm, isBuiltIn: isTrusted(algorithm) },
    [...input, keepsPackages(runner)],
    () => ({ result: work(), isWhole: !deadline.hasPassed() }),
  )
}
