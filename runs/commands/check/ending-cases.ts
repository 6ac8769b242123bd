/** The defects and limits that a lock has now, from its recorded counterexamples, its fresh runs and its probes. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { ENDING_NAMES, isRegression, LIMITS } from '../../engine/endings/endings.ts'
import { confirmEachEnding } from '../../explain/diagnosis/hold-failures.ts'
import type { HoldFailure } from '../../explain/diagnosis/hold-failures.ts'
import { observe } from '../../explain/diagnosis/observe-run.ts'
import { probe } from '../../explain/examine/probes.ts'
import { bestRunOf } from '../fuzz/choose-causes.ts'
import { HARMFUL } from '../../engine/endings/hold-readers.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import { explainViolation } from '../fuzz/smallest.ts'
import type { CampaignSum } from '../fuzz/sum.ts'
import { currentHost } from '../../engine/plan/host.ts'
import type { Budget, Rechecked } from './differences.ts'
import type { EndingCase } from './named-differences.ts'

const endingsOfFiles = (
  algorithm: AnyAlgorithm,
  files: readonly Rechecked[],
): readonly HoldFailure[] =>
  currentHost().guarded(() => {
    const failures = files.flatMap(({ counterexample, recheck }) => {
      const guarantee = counterexample.guarantee as GuaranteeName
      if (recheck.outcome !== 'still broken' || !HARMFUL.includes(guarantee)) return []
      const { plan } = recheck
      const ending = observe({ algorithm, guarantee }, plan).ending?.name
      return ending === undefined ? [] : [{ guarantee, ending, plan }]
    })
    return confirmEachEnding(algorithm, failures)
  })

/** One case for each name. */
export const findEndingCases = (
  algorithm: AnyAlgorithm,
  { seed, parameters, service, runs }: Budget,
  {
    files,
    sum,
    examined,
  }: {
    readonly examined: Examined
    readonly files: readonly Rechecked[]
    readonly sum: CampaignSum
  },
  begun: (run: number) => void,
): readonly EndingCase[] => {
  const inFiles = endingsOfFiles(algorithm, files)
  const met = [...inFiles, ...(sum.endings ?? [])]
  const only = LIMITS.filter(
    (name) => isRegression(name) && met.every(({ ending }) => ending !== name),
  )
  const ofLimits = examined.limits.filter(
    ({ ending }) => !isRegression(ending) && ending !== 'long-work',
  )
  const { failures } = probe(algorithm, { parameters, service, runs, only })
  return ENDING_NAMES.flatMap((name) => {
    const guarantees = [...met, ...failures, ...examined.defects, ...ofLimits].flatMap((one) =>
      one.ending === name ? [one.guarantee] : [],
    )
    if (guarantees.length === 0) return []
    const best = bestRunOf(name, sum, failures)
    const smallest =
      best &&
      (() => explainViolation(algorithm, { ...best, source: { seed, parameters, service } }, begun))
    const isExamined = examined.defects.some(({ ending }) => ending === name)
    return [
      {
        name,
        guarantees,
        isExamined,
        smallest,
        hasFile: inFiles.some(({ ending }) => ending === name),
      },
    ]
  })
}
