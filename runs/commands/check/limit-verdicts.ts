/** A record must not say "held" of a guarantee that a limit of the lock violates. */

import { explainedBy, READERS } from '../../engine/endings/hold-readers.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import type { Case } from './differences.ts'
import type { LockTask } from './lock-task.ts'

/** Judges the run of each limit by all checkers. These runs are aimed anew at each version of the lock, so none is saved. */
export const withLimitViolations = (
  runner: Runner,
  { update }: LockTask,
  cases: readonly Case[],
  { limits }: Examined,
): readonly Case[] => {
  const isOpen = ({ guarantee, now, recorded, files }: Case): boolean =>
    (update || (recorded === 'violated' && files.length === 0)) &&
    explainedBy(guarantee) in READERS &&
    now !== 'violated' &&
    now !== 'not offered'
  if (!cases.some(isOpen)) return cases
  // Random runs have neither long work nor special settings.
  const violated = limits
    .filter(({ ending }) => ending !== 'long-work' && ending !== 'setting')
    .flatMap(({ plan }) => runner.run(plan, 'result').verdicts)
    .flatMap(({ guarantee, verdict }) => (verdict === 'violated' ? guarantee : []))
  return cases.map((one) =>
    isOpen(one) && violated.includes(one.guarantee) ? { ...one, now: 'violated' } : one,
  )
}
