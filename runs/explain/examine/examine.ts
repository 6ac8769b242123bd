/** The examination: the search of a workload for defects and limits, in systematic runs that no seed changes. */

import { isOperation } from '#algorithms'
import type { Runner } from '../../engine/runner/runner.ts'
import { examineLock, examineWith } from './examine-lock.ts'
import { examineOperation } from './examine-operation.ts'
import type { Examined, ExamineOptions } from './examined.ts'

/** Examines a lock or an operation, within what the options allow. */
export const examine = (runner: Runner, options: ExamineOptions): Examined =>
  isOperation(runner.algorithm)
    ? examineWith(examineOperation)(runner, options)
    : examineLock(runner, options)
