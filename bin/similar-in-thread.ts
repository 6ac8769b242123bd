/** Runs plans that are similar to one that failed, for reports and `shrink`. A user's lock may hang in these runs only. */

import type { AnyAlgorithm } from '#algorithms'
import { SimulationError } from '#sim'
import { isQuickToDiagnose } from '../runs/answer/diagnose.ts'
import { findDefective } from '../runs/answer/hold-failures.ts'
import { HARMFUL } from '../runs/endings/hold-readers.ts'
import { isTrusted } from '../runs/plan/loaded.ts'
import type { Plan } from '../runs/plan/plan.ts'
import { mainViolation, outcomeOf } from '../runs/run/outcome.ts'
import type { EndedRun } from '../runs/run/outcome.ts'
import type { SimilarEnded } from '../runs/threads/dry-run.ts'
import type { SimilarPlans } from '../runs/threads/similar-runs.ts'
import type { ShrinkOptions, Shrunk } from '../runs/shrink/shrink-plan.ts'

/** A run that may have violated a guarantee. */
export interface RunToReport extends EndedRun {
  readonly algorithm: AnyAlgorithm
  /** The guarantee that the user named, if any. */
  readonly asked?: string | undefined
}

/**
 * Shrinks a plan of a user's lock in a separate thread. Undefined if this thread can do it.
 *
 * @param failed the guarantee that must stay violated, or the module with the condition that must stay true
 * @throws SimulationError if the lock hangs or crashes under a smaller plan
 */
export const shrinkInThread = async (
  algorithm: AnyAlgorithm,
  plan: Plan,
  failed: { readonly guarantee: string } | { readonly predicate: string },
  options: ShrinkOptions,
): Promise<Shrunk | undefined> => {
  if (isTrusted(algorithm)) return undefined
  const { dryRunSimilar } = await import('../runs/threads/dry-run.ts')
  const similar = { ...failed, plan, wanted: 'smallest', options } as const
  const ended = await dryRunSimilar(plan.algorithm, similar)
  if (!('lockError' in ended)) return ended.smallest
  throw new SimulationError(`${plan.algorithm}: under a smaller plan, its code ${ended.lockError}`)
}

/** Runs the similar plans of a user's lock in a separate thread first. Undefined if this thread can run them. */
export const runSimilarInThread = async (
  run: RunToReport,
  wanted: SimilarPlans['wanted'],
): Promise<SimilarEnded | undefined> => {
  const { algorithm, plan, asked } = run
  if (isTrusted(algorithm)) return undefined
  const violated = mainViolation(outcomeOf(algorithm, run, asked), asked)
  if (violated === undefined) return undefined
  // Loaded only here, because loading threads takes as long as a run.
  const { dryRunSimilar } = await import('../runs/threads/dry-run.ts')
  return dryRunSimilar(plan.algorithm, { plan, guarantee: violated.guarantee, wanted })
}

/** The run with the guarantees that a defect has violated, if they change its exit code. */
export const withDefects = async <Run extends RunToReport>(
  run: Run,
  asked: string | undefined,
): Promise<Run> => {
  const { algorithm, plan } = run
  const { broken, undocumented } = outcomeOf(algorithm, run, asked)
  const isSuspect =
    broken.length === 0 &&
    undocumented.some(({ guarantee }) => HARMFUL.some((name) => name === guarantee))
  if (!isSuspect || !isQuickToDiagnose(plan)) return run
  const found = (await runSimilarInThread(run, 'defect')) ?? {
    defective: findDefective(algorithm, plan),
  }
  return 'lockError' in found ? run : { ...run, defective: found.defective }
}
