/** Announces a failure as soon as it has its name, long before it is shrunk. */

import type { GuaranteeName } from '#checkers'
import type { Ending } from '../../engine/endings/endings.ts'
import { reportFailure } from '../../engine/runner/task-progress.ts'
import { keepsPackages, sharedStateIn, withPackages } from '../../engine/runner/kept-packages.ts'
import { run } from '../../engine/run/run-plan.ts'
import { checkersFor } from '../../engine/workloads/index.ts'
import type { Diagnosis } from './diagnose.ts'
import type { CheckTarget } from './observe-run.ts'

export interface AnnouncedFailure {
  readonly guarantee: GuaranteeName
  readonly ending: Ending
}

/** @throws SharedStateError if it needs kept packages */
export const announceFailure = (
  { algorithm, guarantee }: CheckTarget,
  { plan, ending }: Diagnosis,
): void => {
  if (keepsPackages(algorithm)) {
    const checkers = checkersFor(algorithm, guarantee)
    const { verdicts } = withPackages('fresh', () => run(plan, { algorithm, checkers }))
    if (verdicts[0]?.verdict !== 'violated') throw sharedStateIn(algorithm)
  }
  reportFailure({ guarantee, ending } satisfies AnnouncedFailure)
}
