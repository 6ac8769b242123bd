/** Gives what was saved the defaults with which it ran, and tells the user if these are not today's. */

import {
  earlierDefaults,
  FIRST_VERSION,
  versionWithFirstDefaults,
} from '../engine/plan/earlier-defaults.ts'
import { withFaultsOf } from '../engine/plan/earlier-faults.ts'
import { InputError } from '../engine/plan/errors.ts'
import type { Plan } from '../engine/plan/plan.ts'
import { statedWords } from '../engine/plan/service-options.ts'
import { warn } from '../engine/plan/warn.ts'
import { run } from '../engine/runner/runner.ts'
import { splitPath } from './json-file.ts'

type Saved = Pick<Plan, 'algorithm' | 'parameters'>

/** The changed defaults that it relies on, with their earlier values; empty if there are none. */
const changedText = ({ algorithm, parameters }: Saved, version: string): string =>
  statedWords(earlierDefaults(algorithm, version, parameters)).join(', ')

const withDefaultsOf = <One extends Saved>(saved: One, version: string): One => ({
  ...saved,
  parameters: { ...earlierDefaults(saved.algorithm, version), ...saved.parameters },
})

/** A plan, or the random runs of a record, with the defaults of the version that wrote its file. */
export const asWrittenBy = <One extends Saved>(
  version: string,
  path: string,
  written: One,
): One => {
  const saved = withFaultsOf(written, version)
  const changed = changedText(saved, version)
  if (changed === '') return saved
  warn(`${splitPath(path).file} is from locksim ${version}, and keeps its defaults: ${changed}`)
  return withDefaultsOf(saved, version)
}

/** Warns if a plan without a version relies on a default that has changed. */
export const warnOfChangedDefaults = (path: string, plan: Plan): void => {
  const version = versionWithFirstDefaults(plan.algorithm)
  const changed = changedText(plan, version)
  if (changed === '') return
  warn(
    `${path} names no version, so today’s defaults apply. locksim ${version} had ${changed}; if the plan is from then, add "locksim": "${version}" to it`,
  )
}

const violates = (plan: Plan, guarantee: string): boolean => {
  try {
    return run(plan).verdicts.some(
      (one) => one.guarantee === guarantee && one.verdict === 'violated',
    )
  } catch (error) {
    // The command that runs the plan reports it.
    if (error instanceof InputError) return false
    throw error
  }
}

/**
 * The plan of a counterexample. Files of 0.1.0 and 0.2.0 name no version, so those get the first defaults that violate their guarantee:
 * today's, then those of 0.1.0. This runs only built-in locks.
 *
 * @param isQuiet whether to say nothing if today's defaults stay
 */
export const planOfCounterexample = (
  path: string,
  {
    plan: written,
    guarantee,
    locksim,
  }: { plan: Plan; guarantee: string; locksim?: string | undefined },
  { isQuiet = false } = {},
): Plan => {
  if (locksim !== undefined) return asWrittenBy(locksim, path, written)
  const plan = withFaultsOf(written, FIRST_VERSION)
  const version = versionWithFirstDefaults(plan.algorithm)
  const changed = changedText(plan, version)
  if (changed === '') return plan
  const earlier = withDefaultsOf(plan, version)
  const defaults = `the defaults of locksim ${version}`
  if (violates(plan, guarantee)) {
    if (!isQuiet) warn(`${path} names no version; it violates ${guarantee} with today’s defaults`)
  } else if (violates(earlier, guarantee)) {
    warn(`${path} violates ${guarantee} only with ${defaults}, so these apply: ${changed}`)
    return earlier
  } else if (!isQuiet) {
    warn(
      `${path} no longer violates ${guarantee}, neither with today’s defaults nor with ${defaults}`,
    )
  }
  return plan
}
