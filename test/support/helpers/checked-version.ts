/** The decision of `check` on records in memory. A version is run once, however many records it is compared with. */

import type { AnyAlgorithm } from '#algorithms'
import { judgeRuns, makeFreshRuns, recheckFiles } from '../../../runs/commands/check/check-lock.ts'
import type { RecordedLock } from '../../../runs/commands/check/folder.ts'
import type { LockUpdate } from '../../../runs/commands/check/new-record.ts'
import { sinceRecordOf } from '../../../runs/commands/check/since-record.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { codeOf } from '../../../runs/files/lock-code.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'

export const checkedVersion = async (
  algorithm: string,
  runs: number,
  fields: { effort?: number } = {},
) => {
  const [lock] = (await loadAlgorithms([algorithm])) as [AnyAlgorithm]
  const code = await codeOf(lock)
  const budget = { seed: 0, runs, parameters: {}, service: {}, ...fields }
  const made = makeFreshRuns(new Runner(lock), { budget, files: [] })
  const judge = (saved: Pick<RecordedLock, 'record' | 'files'>, update = false) => {
    const recorded = { ...saved, algorithm, recordPath: undefined }
    const sinceRecord = sinceRecordOf(recorded, budget, code)
    const task = { ...recorded, budget, sinceRecord, edits: [], hasOnlyOtherRuns: false, update }
    return judgeRuns(new Runner(lock), task, { ...made, files: recheckFiles(lock, task) })
  }
  return {
    /** What `check --update` would save in an empty folder. */
    record() {
      const { record, added } = judge({ record: undefined, files: [] }, true).update as LockUpdate
      const files = added.map((counterexample, index) => ({
        path: `${index}.json`,
        counterexample,
      }))
      return { record: { ...record, ...(code && { code }) }, files }
    },
    /** The check fails if there are differences. */
    check: (saved: Parameters<typeof judge>[0]) => judge(saved),
  }
}
