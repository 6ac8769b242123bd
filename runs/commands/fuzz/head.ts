/** The request of a campaign and the code that it runs, as saved in its folder. */

import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import * as v from 'valibot'
import type { AnyAlgorithm } from '#algorithms'
import { buildOfLocksim } from '../../files/build.ts'
import { changesSince } from '../../files/lock-code.ts'
import type { LockCode } from '../../files/lock-code.ts'
import { readJson } from '../../files/json-file.ts'
import { given } from '../../engine/plan/defaults.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { isReachable, referenceOf } from '../../engine/plan/loaded.ts'
import {
  CAMPAIGN_FIELDS,
  CAMPAIGN_OPTIONS,
  campaignOptionsOf,
  flagOf,
  wordsOfOption,
} from './campaign-options.ts'
import type { CampaignOption } from './campaign-options.ts'
import type { WatchedCode } from './code.ts'
import { UNTIL } from './fuzz-request.ts'
import type { FuzzRequest } from './fuzz-request.ts'

const FORMAT = 'locksim-campaign/5'
const BYTES_MAX = 1 << 24

const headSchema = v.object({
  format: v.literal(FORMAT),
  /** The build of locksim. */
  locksim: v.string(),
  locks: v.array(v.object({ reference: v.string(), code: v.record(v.string(), v.string()) })),
  /** Options that affect the runs must stay the same; the number of runs may grow. */
  asked: v.object({
    ...CAMPAIGN_FIELDS,
    runs: v.number(),
    timeMs: v.exactOptional(v.number()),
    until: v.exactOptional(v.picklist(UNTIL)),
  }),
})

/** A saved campaign. */
export type CampaignHead = v.InferOutput<typeof headSchema>

/** A lock that is in no file may be another one whenever its program starts. */
const THIS_PROCESS = randomUUID()

const savedCode = (algorithm: AnyAlgorithm, { atStart }: WatchedCode): Record<string, string> =>
  isReachable(algorithm) ? { ...atStart } : { [algorithm.name]: THIS_PROCESS }

/** The head of a new campaign. */
export const headOf = (
  codes: ReadonlyMap<AnyAlgorithm, WatchedCode>,
  request: FuzzRequest,
): CampaignHead => {
  const { runs, timeMs, until } = request
  return {
    format: FORMAT,
    locksim: buildOfLocksim(),
    locks: [...codes].map(([algorithm, code]) => ({
      reference: referenceOf(algorithm),
      code: savedCode(algorithm, code),
    })),
    asked: {
      ...campaignOptionsOf(request),
      // Without a limit of runs the number is infinite, which JSON does not support.
      runs: Number.isFinite(runs) ? runs : Number.MAX_SAFE_INTEGER,
      ...given({ timeMs, until }),
    },
  }
}

/**
 * Reads the head of a campaign; undefined if there is none.
 *
 * @throws InputError if the file cannot be read, or is damaged
 */
export const readHeadAt = (path: string): CampaignHead | undefined => {
  if (!existsSync(path)) return undefined
  const { success, output } = v.safeParse(headSchema, readJson(path, 'a campaign', BYTES_MAX))
  if (!success) throw new InputError(`${path}: not a campaign in the format ${FORMAT}`)
  return output
}

/** An option of a campaign, for a message. */
const shown = (field: CampaignOption, { asked }: CampaignHead): string => {
  const words = wordsOfOption(field, asked)
  return words.length === 0 ? `without ${flagOf(field)}` : `with ${words.join(' ')}`
}

/** The differences between the request of an earlier campaign and this one. */
export const requestChanges = (there: CampaignHead, here: CampaignHead): readonly string[] => {
  const names = (head: CampaignHead) => head.locks.map(({ reference }) => reference).join(', ')
  return [
    ...(names(there) === names(here) ? [] : [`its locks are ${names(there)}, not ${names(here)}`]),
    ...CAMPAIGN_OPTIONS.filter((field) => shown(field, there) !== shown(field, here)).map(
      (field) => `it was run ${shown(field, there)}, not ${shown(field, here)}`,
    ),
  ]
}

const codeIn = ({ locksim, locks }: CampaignHead): LockCode =>
  Object.assign({ locksim }, ...locks.map(({ code }) => code)) as LockCode

/** The code that has changed since an earlier campaign. */
export const codeChanges = (there: CampaignHead, here: CampaignHead): readonly string[] =>
  changesSince(codeIn(there), codeIn(here))

/** Everything that the results of one lock depend on, as text. Saved results are used again only if it is the same. */
export const identityOf = ({ locksim, locks, asked }: CampaignHead, lock: number): string => {
  const fixed = CAMPAIGN_OPTIONS.map((field) => asked[field])
  // A campaign that ends with the first violation does not name its failures.
  return JSON.stringify([locksim, locks[lock], fixed, asked.until === 'found'])
}
