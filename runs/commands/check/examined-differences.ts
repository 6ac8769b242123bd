/** Compares the examination of a lock with its record: the profile, and the rules that it breaks. */

import type { AnyAlgorithm } from '#algorithms'
import { newlyAccepted } from '../../engine/run/accepted-limits.ts'
import { explainedBy } from '../../engine/endings/hold-readers.ts'
import { demandOfKey, isCovered } from '../../explain/diagnosis/defect-keys.ts'
import { defectsBeyond, EXAMINATION_EDITION, keysOf } from '../../explain/examine/examined.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import { failsComparison, placeChanges, profileChanges } from '../../plans/systematic/profile.ts'
import { explainViolation } from '../fuzz/smallest.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { difference } from './differences.ts'
import type { Case } from './differences.ts'
import type { LockCheck, LockTask } from './lock-task.ts'
import { findsMoreNote, hasNewFixedRuns, lacksDigests } from './older-record.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import { differenceOfNew } from './named-differences.ts'

/** What a record keeps of an examination. */
export const examinationToRecord = ({ accepts }: AnyAlgorithm, examined: Examined) => ({
  brokenRules: [...keysOf(examined)],
  examination: EXAMINATION_EDITION,
  ...given({
    searchedRank: examined.search?.completeRank,
    place: examined.place,
    profile: examined.profile,
    accepts: accepts && [...accepts],
    leaseMs: examined.situations?.leaseMs,
    situations: examined.situations?.situations,
  }),
})

const NEEDS_UPDATE =
  'the record has no digests of the code, so a broken rule is only a note until --update'

const explainFixedRun = (runner: Runner, failure: FailingRun) =>
  explainViolation(runner, failure, { source: { seed: 0 } }, () => undefined)

/** A guarantee that only a systematic run violates has not held. An older record cannot know that. */
export const withFixedViolation = (
  runner: Runner,
  task: LockTask,
  one: Case,
  { defects, limits }: Examined,
): Case => {
  const fixed = [...defects, ...limits].find(
    ({ guarantee, ending }) => guarantee === explainedBy(one.guarantee) && ending !== 'long-work',
  )
  const { record, update } = task
  const isKnown = one.recorded === 'violated' || !lacksDigests(task)
  const isCompared = update || (record?.brokenRules !== undefined && isKnown)
  if (fixed === undefined || one.now === 'violated' || !isCompared) return one
  // Its times fit only this version of the lock, so it is not saved.
  return {
    ...one,
    now: 'violated',
    smallest: update ? undefined : () => explainFixedRun(runner, fixed),
  }
}

/** What the systematic runs show and the record does not. */
export const compareExamination = (
  runner: Runner,
  task: LockTask,
  examined: Examined,
): Pick<LockCheck, 'differences' | 'notes'> => {
  const { algorithm } = runner
  const { record } = task
  const { brokenRules, endings = [], profile } = record ?? {}
  // An older record has only the names of its defects.
  const known =
    brokenRules ??
    examined.defects.flatMap(({ key = [], ending }) =>
      ending && endings.includes(ending) ? key : [],
    )
  // While nobody could take over the lock, a lease that was not renewed did no harm.
  const added = defectsBeyond(examined, known).filter(
    ({ ending }) => ending !== 'not-renewed' || profile?.afterCrashMs !== null,
  )
  const defects = added.map((one) => differenceOfNew(algorithm, one, explainFixedRun(runner, one)))
  if (lacksDigests(task))
    return { differences: [], notes: [NEEDS_UPDATE, ...defects.map(findsMoreNote)] }
  // Other systematic runs measure another profile.
  if (hasNewFixedRuns(task)) return { differences: defects, notes: [] }
  const changes = [
    ...placeChanges(record?.place, examined.place),
    ...profileChanges(profile, examined.profile),
  ]
  const gone = (brokenRules ?? []).filter((key) => !isCovered(key, keysOf(examined)))
  return {
    differences: [
      ...defects,
      ...changes.filter(failsComparison).map(({ text }) => difference('changed', undefined, text)),
    ],
    notes: [
      ...changes.flatMap((one) => (failsComparison(one) ? [] : one.text)),
      ...(record === undefined ? [] : newlyAccepted(record.accepts, algorithm.accepts)),
      ...(gone.length === 0
        ? []
        : [`no longer broken: ${[...new Set(gone.map(demandOfKey))].join('; ')}`]),
    ],
  }
}
