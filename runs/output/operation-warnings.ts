/** What a check of an operation must not hide when it passes. */

import type { LockCheck } from '../commands/check/lock-task.ts'
import { failuresText, unaccepted } from '../commands/diff/job-failures.ts'

/** A sentence each; none for a lock, and none beside a regression. */
export const warningsOfCheck = ({
  operation,
  update,
  differences,
}: LockCheck): readonly string[] => {
  if (operation === undefined || differences.some(({ kind }) => kind !== 'no longer broken'))
    return []
  const open = failuresText(unaccepted(operation, operation.failures))
  const { weakness } = operation.sweep ?? {}
  const state =
    update === undefined ? 'it still fails' : 'you have recorded an operation that fails'
  return [
    ...(open === ''
      ? []
      : [`${state}: ${open}. \`check\` passes unless it gets worse; \`fuzz\` shows what to fix`]),
    ...(weakness === undefined ? [] : [weakness]),
  ]
}
