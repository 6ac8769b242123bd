/** What `check` makes of an edit by the first level of its systematic runs, without a folder or a random run. */

import type { AnyAlgorithm } from '#algorithms'
import {
  compareExamination,
  examinationToRecord,
} from '../../../runs/commands/check/examined-differences.ts'
import type { LockTask } from '../../../runs/commands/check/lock-task.ts'
import { compareSituations } from '../../../runs/commands/check/situation-differences.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import type { SearchDeadline } from '../../../runs/engine/runner/runner.ts'
import { examine } from '../../../runs/explain/examine/examine.ts'
import type { Examined } from '../../../runs/explain/examine/examined.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { realModule } from './real-module.ts'

const lockOf = async (source: string) =>
  (await loadAlgorithms([realModule({ 'my.sim.mjs': source })]))[0] as AnyAlgorithm

const FIRST_LEVEL = { effort: 0, isCompared: true }

const records = new Map<string, ReturnType<typeof examinationToRecord>>()

/** The differences and notes for an edit of correct real code, up to a change of its profile or its first defect. */
export const examineEdit = async (before: string, after: string) => {
  if (!records.has(before)) {
    const original = await lockOf(before)
    records.set(before, examinationToRecord(original, examine(new Runner(original), FIRST_LEVEL)))
  }
  const lock = await lockOf(after)
  const record = { ...records.get(before), parameters: {} }
  const task = { record, budget: { parameters: {}, service: {} } } as LockTask
  const examineLock = (deadline?: SearchDeadline) =>
    examine(new Runner(lock, { deadline }), { ...FIRST_LEVEL, endsAtDefect: true })
  const compare = (now: Examined) => compareExamination(new Runner(lock), task, now)
  // Without any time, an examination only measures the profile.
  const byProfile = compare(examineLock({ hasPassed: () => true, isFinite: true }))
  if (byProfile.differences.length > 0) return byProfile
  const examined = examineLock()
  const byName = compare(examined)
  if (byName.differences.length > 0) return byName
  const { differences, notes } = compareSituations(new Runner(lock), task, examined)
  return { differences, notes: [...byName.notes, ...notes] }
}
