/** A record must not say "held" of a guarantee that a limit of the lock violates. */

import type { AnyAlgorithm } from '#algorithms'
import { probe } from '../../explain/examine/probes.ts'
import { isDefect, LIMITS } from '../../engine/endings/endings.ts'
import { explainedBy, READERS } from '../../engine/endings/hold-readers.ts'
import { run } from '../../engine/run/run-plan.ts'
import type { Case } from './differences.ts'
import type { LockTask } from './lock-task.ts'

/** Judges the run of each limit by all checkers. These runs are aimed anew at each version of the lock, so none is saved. */
export const withLimitViolations = (
  algorithm: AnyAlgorithm,
  { budget: { parameters, service }, update }: LockTask,
  cases: readonly Case[],
): readonly Case[] => {
  const isOpen = ({ guarantee, now, recorded, files }: Case): boolean =>
    (update || (recorded === 'violated' && files.length === 0)) &&
    explainedBy(guarantee) in READERS &&
    now !== 'violated' &&
    now !== 'not offered'
  if (!cases.some(isOpen)) return cases
  // Random runs have neither long work nor special settings.
  const only = LIMITS.filter((name) => name !== 'long-work' && name !== 'setting')
  const violated = probe(algorithm, { parameters, service, runs: 0, only })
    .failures.filter(({ ending }) => !isDefect(ending))
    .flatMap(({ plan }) => run(plan, { algorithm }).verdicts)
    .flatMap(({ guarantee, verdict }) => (verdict === 'violated' ? guarantee : []))
  return cases.map((one) =>
    isOpen(one) && violated.includes(one.guarantee) ? { ...one, now: 'violated' } : one,
  )
}
