/** The settings by which a user chooses another workload for a lock, and how they are written. */

import type { Due } from '#algorithms'
import { omitted } from './defaults.ts'
import { didYouMean, InputError } from './errors.ts'
import { ASKS } from './plan.ts'
import type { Plan } from './plan.ts'
import { msOfDuration } from './read-duration.ts'

/** The settings, as fields of the `workload` of a plan, and of the options of commands. */
export interface WorkloadSettings {
  /** When work is due, e.g. `{ everyMs: 60_000 }`. By default only schedulers have due times. */
  readonly due?: Due
}

/** Any value that may have these settings. */
export type WithSettings = {
  readonly [Name in keyof WorkloadSettings]?: WorkloadSettings[Name] | undefined
}

/** The settings among other fields; undefined if none is set. */
export const settingsIn = ({ due }: WithSettings = {}): WorkloadSettings | undefined =>
  due && { due }

/** The plan with the workload that its lock has by default. */
export const withoutSettings = (plan: Plan): Plan => ({
  ...plan,
  workload: omitted(plan.workload, 'due'),
})

/**
 * Reads the value of `--due`: `5m`, or `5m,until-done`.
 *
 * @throws InputError for any other text
 */
export const readDue = (text: string): Due => {
  const [every = '', word, ...rest] = text.split(',')
  const everyMs = msOfDuration(every) ?? 0
  const asks = ASKS.find((one) => one === word)
  const isTime = Number.isInteger(everyMs) && everyMs > 0
  if (isTime && rest.length === 0 && word === asks) return { everyMs, ...(asks && { asks }) }
  const hint = isTime && word !== undefined ? didYouMean(word, ASKS) : ''
  throw new InputError(
    `--due: found "${text}"${hint}, expected a time such as 30s, 5m or 24h; after a comma may follow how clients ask: ${ASKS.join(', ')}`,
  )
}

const UNITS = [
  ['h', 3_600_000],
  ['m', 60_000],
  ['s', 1_000],
] as const

/** The settings on the command line. */
export const settingFlags = ({ due }: WithSettings): readonly string[] => {
  if (due === undefined) return []
  const { everyMs, asks } = due
  const [unit, ms] = UNITS.find(([, length]) => everyMs % length === 0) ?? ['ms', 1]
  return ['--due', `${everyMs / ms}${unit}${asks === undefined ? '' : `,${asks}`}`]
}
