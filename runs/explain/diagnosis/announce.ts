/** Announces a failure as soon as it has its name, long before it is shrunk. */

import type { GuaranteeName } from '#checkers'
import type { Ending } from '../../engine/endings/endings.ts'
import { reportFailure } from '../../engine/runner/task-progress.ts'
import { keepsPackages, sharedStateIn } from '../../engine/runner/kept-packages.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { checkersFor } from '../../engine/workloads/index.ts'
import type { Diagnosis } from './failing-run.ts'
import type { CheckTarget } from './observe-run.ts'

export interface AnnouncedFailure {
  readonly guarantee: GuaranteeName
  readonly ending: Ending
}

/** @throws SharedStateError if it needs kept packages */
export const announceFailure = (
  { runner, guarantee }: CheckTarget,
  { plan, ending }: Diagnosis,
): void => {
  const { algorithm } = runner
  if (keepsPackages(runner)) {
    const checkers = checkersFor(algorithm, guarantee)
    const { verdicts } = new Runner(algorithm).run(plan, 'result', { checkers })
    if (verdicts[0]?.verdict !== 'violated') throw sharedStateIn(algorithm)
  }
  reportFailure(runner.progress, { guarantee, ending } satisfies AnnouncedFailure)
}
