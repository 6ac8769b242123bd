/** A failure is new only if the search of the record went far enough to find it. An edit can change which runs fit the budget. */

import { isDefect } from '../../engine/endings/endings.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { isDeepVariant } from '../../explain/examine/examined.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import { findsMoreNote, isRecorded, lacksDigests } from './older-record.ts'
import type { LockTask } from './lock-task.ts'

/** The failures that can be compared with the record, and a note for each of the others. */
export const withinRecord = (task: LockTask, all: Examined) => {
  const { record, budget, update } = task
  const isOlder = lacksDigests(task)
  // With more effort than recorded, every defect that the search finds counts.
  const isDeeper = (budget.effort ?? 1) > (record?.effort ?? 1)
  const coveredRank = isOlder ? 0 : isDeeper ? Infinity : (record?.searchedRank ?? Infinity)
  const mayBeOld = (one: FailingRun): boolean =>
    isDeepVariant(one, record?.endings ?? []) || (isOlder && !isDefect(one.ending))
  const isBeyond = (one: FailingRun): boolean =>
    record !== undefined &&
    !update &&
    ((one.rank ?? 0) > coveredRank || (!record.failures && mayBeOld(one))) &&
    !isRecorded(record, one)
  const within = (some: readonly FailingRun[]) => some.filter((one) => !isBeyond(one))
  const notes = [...all.defects, ...all.limits].filter(isBeyond).map(({ ending }) => {
    const message = `the ${isDefect(ending) ? 'defect' : 'limit'} ${ending}; \`fuzz\` shows it`
    return isOlder
      ? findsMoreNote({ message })
      : `the recorded search made other runs, so this may be old: ${message}`
  })
  return {
    examined: { ...all, defects: within(all.defects), limits: within(all.limits) },
    beyond: [...new Set(notes)],
  }
}
