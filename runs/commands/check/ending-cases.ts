/** The defects and limits that a lock has now, from its recorded counterexamples, its random runs and its systematic runs. */

import type { GuaranteeName } from '#checkers'
import { ENDING_NAMES } from '../../engine/endings/endings.ts'
import { confirmEachEnding } from '../../explain/diagnosis/hold-failures.ts'
import { observe } from '../../explain/diagnosis/observe-run.ts'
import { bestRunOf, failingRunsIn } from '../fuzz/choose-causes.ts'
import { HARMFUL } from '../../engine/endings/hold-readers.ts'
import { currentHost } from '../../engine/plan/host.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import type { Rechecked } from './differences.ts'
import type { CheckRuns } from './lock-task.ts'
import type { EndingCase } from './named-differences.ts'

const endingsOfFiles = (runner: Runner, files: readonly Rechecked[]): readonly FailingRun[] =>
  currentHost().guarded(() => {
    const failures = files.flatMap(({ counterexample, recheck }) => {
      const guarantee = counterexample.guarantee as GuaranteeName
      if (recheck.outcome !== 'still broken' || !HARMFUL.includes(guarantee)) return []
      const { plan } = recheck
      const ending = observe({ runner, guarantee }, plan).ending?.name
      return ending === undefined ? [] : [{ guarantee, ending, plan }]
    })
    return confirmEachEnding(runner, failures)
  })

/** One case for each name. */
export const findEndingCases = (
  runner: Runner,
  { files, sum, examined, planOf, explain }: CheckRuns,
): readonly EndingCase[] => {
  const inFiles = endingsOfFiles(runner, files)
  const drawn = failingRunsIn(sum, planOf)
  const met = [...inFiles, ...drawn]
  const limits = examined.limits.filter(({ ending }) => ending !== 'long-work')
  return ENDING_NAMES.flatMap((name) => {
    const guarantees = [...met, ...examined.defects, ...limits].flatMap((one) =>
      one.ending === name ? [one.guarantee] : [],
    )
    if (guarantees.length === 0) return []
    const best = bestRunOf(name, [...drawn, ...limits])
    const isExamined = examined.defects.some(({ ending }) => ending === name)
    const hasFile = inFiles.some(({ ending }) => ending === name)
    return { name, guarantees, isExamined, hasFile, smallest: best && (() => explain(best)) }
  })
}
