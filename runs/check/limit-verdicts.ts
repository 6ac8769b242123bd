/** A record must not say "held" of a guarantee that a limit of the lock violates. */

import type { AnyAlgorithm } from '#algorithms'
import { probe } from '../diagnosis/probes.ts'
import { isDefect, LIMITS } from '../endings/endings.ts'
import { explainedBy, READERS } from '../endings/hold-readers.ts'
import { explainViolation } from '../explore/smallest.ts'
import { run } from '../run/run-plan.ts'
import type { Case } from './differences.ts'
import type { LockTask } from './lock-task.ts'

/** Judges the run of each limit by all checkers. A guarantee about holds that one violates gets its counterexample from that run. */
export const withLimitViolations = (
  algorithm: AnyAlgorithm,
  { budget: { parameters, service, runs }, update }: LockTask,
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
  const results = probe(algorithm, { parameters, service, runs, only, known: only })
    .failures.filter(({ ending }) => !isDefect(ending))
    .map(({ plan }) => run(plan, { algorithm }))
  return cases.map((one) => {
    const { guarantee } = one
    const plan = results.find(({ verdicts }) =>
      verdicts.some((each) => each.guarantee === guarantee && each.verdict === 'violated'),
    )?.plan
    if (plan === undefined || !isOpen(one)) return one
    const smallest = () =>
      explainViolation(algorithm, { guarantee, plan, source: { seed: 0 } }, () => undefined)
    return { ...one, now: 'violated', smallest }
  })
}
