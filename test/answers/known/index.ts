/** The table of all locks whose right answer is known. No command rewrites it. */

import { basename } from 'node:path'
import { expect } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { given } from '../../../runs/engine/plan/defaults.ts'
import { ON_CLIENTS } from './clients.ts'
import { OF_MODELS } from './models.ts'
import { REPORTED } from './reported.ts'
import { BY_RULE } from './rules.ts'
import { SCHEDULERS } from './schedulers.ts'
import { SEMAPHORES } from './semaphores.ts'
import type { Truth } from './truth.ts'

const TABLE: readonly Truth[] = [
  ...REPORTED,
  ...BY_RULE,
  ...SEMAPHORES,
  ...SCHEDULERS,
  ...ON_CLIENTS,
  ...OF_MODELS,
]

/** Rows for `it.each`, each after its title. */
export const titled = <Row extends Truth>(rows: readonly Row[]) =>
  rows.map((row) => {
    const settings = Object.entries(row.parameters ?? {}).map((one) => one.join('='))
    return [[basename(row.lock), ...settings].join(' '), row] as const
  })

export const KNOWN_LOCKS = titled(TABLE)

/** The first row of a lock. */
export const knownLock = (name: string): Truth =>
  TABLE.find(({ lock }) => lock === name) ?? expect.fail(`${name} is not in the table`)

/** The campaign that a row is about. `fuzz` makes more runs by default. */
export const requestFor = ({ parameters, runs }: Truth, { realCode }: AnyAlgorithm) => ({
  ...given({ parameters }),
  runs: runs ?? (realCode === undefined ? 1_000 : 200),
})
