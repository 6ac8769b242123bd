/** Tuning: other default values of a model's numbers. It moves all runs a little, so they can meet an old, rare failure, or miss a recorded one. */

import type { AnyAlgorithm } from '#algorithms'
import { listOf } from '#sim'
import { parsePlan } from '../../engine/plan/plan.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { currentHost } from '../../engine/plan/host.ts'
import { leaseOf } from '../../engine/run/resolve-plan.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { diagnose } from '../../explain/diagnosis/diagnose.ts'
import { observe } from '../../explain/diagnosis/observe-run.ts'
import { plansAfterEdit, scaledPlan } from '../../explain/shrink/similar-plans.ts'
import type { CheckDifference } from './differences.ts'
import type { LockCheck, LockTask } from './lock-task.ts'

type Numbers = Readonly<Record<string, number>>

/** The default values of the parameters that are numbers. */
export const defaultsOf = (algorithm: AnyAlgorithm): Numbers =>
  Object.fromEntries(
    Object.entries(parametersOf(algorithm, {})).filter((entry): entry is [string, number] =>
      Number.isFinite(entry[1]),
    ),
  )

/** The recorded values of those that have changed, and that the check does not set anyway. */
const tunedIn = (now: Numbers, { record, budget }: LockTask): Numbers =>
  Object.fromEntries(
    Object.entries(record?.defaults ?? {}).filter(
      ([name, value]) => (now[name] ?? value) !== value && !Object.hasOwn(budget.parameters, name),
    ),
  )

export const isTuned = (algorithm: AnyAlgorithm, task: LockTask): boolean =>
  Object.keys(tunedIn(defaultsOf(algorithm), task)).length > 0

const withValues = <One extends { readonly parameters?: Plan['parameters'] | undefined }>(
  one: One,
  values: Numbers,
) => ({ ...one, parameters: { ...values, ...one.parameters } })

/** The same check of today's code with the recorded values. */
const untuned = (task: LockTask, values: Numbers): LockTask => ({
  ...task,
  budget: withValues(task.budget, values),
  record: task.record && withValues(task.record, values),
  files: task.files.map(({ path, counterexample }) => ({
    path,
    counterexample: { ...counterexample, plan: withValues(counterexample.plan, values) },
  })),
})

/** A value that has changed by a larger factor lets much milder faults do harm, so a plan that is scaled back proves nothing. */
const FACTOR_MAX = 2

/** Whether the lock has this violation with the recorded values, too. */
const isOld = (
  runner: Runner,
  { guarantee, counterexample, ending }: CheckDifference,
  values: Numbers,
  now: Numbers,
): boolean => {
  if (guarantee === undefined || counterexample === undefined) return false
  const plan = withValues(parsePlan(counterexample.plan), values)
  const leaseMs = leaseOf(runner.algorithm, plan.parameters)
  const scaled = Object.entries(values)
    .map(([name, value]) => value / (now[name] ?? value))
    .flatMap((by) => (by >= 1 / FACTOR_MAX && by <= FACTOR_MAX ? scaledPlan(plan, by) : []))
  const all = [plan, ...scaled]
  return currentHost().guarded(() =>
    [...all, ...all.flatMap((one) => plansAfterEdit(one, leaseMs))].some((one) => {
      const target = { runner, guarantee }
      if (observe(target, one).verdict !== 'violated') return false
      return ending === undefined || diagnose(target, one)?.ending.name === ending
    }),
  )
}

/**
 * Turns the differences that tuning has only brought to light into notes. That needs a check with the recorded values that passes,
 * because another edit may have come with the tuning.
 *
 * @param check makes a whole check of today's code
 */
export const excuseByTuning = (
  runner: Runner,
  task: LockTask,
  checked: LockCheck,
  check: (task: LockTask) => LockCheck,
): LockCheck => {
  const { differences, notes } = checked
  const now = defaultsOf(runner.algorithm)
  const values = tunedIn(now, task)
  if (task.update || Object.keys(values).length === 0) return checked
  const excused = differences.filter((one) => {
    if (one.kind === 'broken') return one.worsened === undefined && isOld(runner, one, values, now)
    return one.guarantee !== undefined && one.kind !== 'untested'
  })
  const doesHarm = differences.some((one) => one.kind === 'broken' && !excused.includes(one))
  if (doesHarm || excused.length === 0) return checked
  if (check(untuned(task, values)).differences.length > 0) return checked
  const names = listOf(Object.keys(values))
  const reason = `you have changed ${names}, and the lock passes with the recorded values, so these differences do not fail the check`
  const noteOf = ({ kind, message }: CheckDifference): string =>
    kind === 'broken' ? `this also happens with the recorded values: ${message}` : message
  return {
    ...checked,
    differences: differences.filter((one) => !excused.includes(one)),
    notes: [...notes, reason, ...excused.map(noteOf)],
  }
}
