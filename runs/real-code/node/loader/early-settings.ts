/** Reads and checks `env` and `mocks` of a module, before its imports. */

import * as v from 'valibot'
import { wordsOf } from '#sim'
import { explainIssue } from '../../../engine/plan/issues.ts'

/** A mistake in these settings. */
export class SettingsError extends Error {}

/** What replaces a module: a stub, or the result of a function. */
export type Mock = 'stub' | (() => unknown)

const recordOf = <Value>(value: v.GenericSchema<Value>, example: string) => {
  const expected = `an object such as { ${example} }`
  const notList = v.custom<Record<string, Value>>((input) => !Array.isArray(input), expected)
  return v.optional(v.pipe(notList, v.record(v.string(), value, expected)))
}

export const earlySchema = v.object({
  /**
   * The environment variables of each process, such as `{ REDIS_URL: 'redis://redis' }`. With it,
   * `.env` files are empty.
   */
  env: recordOf(
    v.union([v.string(), v.number(), v.boolean()], 'a string, a number, true or false'),
    "REDIS_URL: 'redis://redis'",
  ),
  /**
   * The files and packages to replace, named as the module would import them. Each value is
   * `'stub'`, or a function that returns the exports. See docs/real-code/environment.md.
   */
  mocks: recordOf(
    v.custom<Mock>(
      (input) => input === 'stub' || typeof input === 'function',
      "'stub', or a function that returns the exports",
    ),
    "'@sentry/node': 'stub'",
  ),
})

export type EarlySettings = v.InferOutput<typeof earlySchema>

const applied = new WeakSet<object>()

/** Whether this value of `env` or `mocks` was read before the imports. */
export const wasReadEarly = (value: unknown): boolean => applied.has(value as object)

/** @throws SettingsError if they cannot be evaluated yet, or are not valid */
export const readEarlySettings = (evaluate: () => EarlySettings): EarlySettings => {
  let settings: EarlySettings
  try {
    settings = evaluate()
  } catch (error) {
    throw new SettingsError(
      `locksim.env and locksim.mocks are read before the rest of the module, so they cannot use its imports or variables; write the values in place (${wordsOf(error)})`,
    )
  }
  const { issues = [] } = v.safeParse(earlySchema, settings)
  const lines = issues.map((issue) => `  ${explainIssue(issue, 'locksim', earlySchema)}`)
  if (lines.length > 0)
    throw new SettingsError(['its export `locksim` is not valid:', ...lines].join('\n'))
  for (const value of Object.values(settings)) if (value !== undefined) applied.add(value)
  return settings
}
