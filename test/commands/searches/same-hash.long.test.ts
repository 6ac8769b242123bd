/** Real code gives the same hash for the same plan: in any order, in new and used threads, in any folder, and with libraries of its own. */

import { spawnSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { randomRuns } from '../../support/runner/search/random-runs.ts'

const SCRIPT = 'dist/test/commands/searches/same-hash/hashes.js'

/** The number of locks for which the script has found the same hashes. */
const sameIn = (names: readonly string[], plans: number, fresh: number): number => {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    [SCRIPT, String(plans), String(fresh), ...names],
    { encoding: 'utf8' },
  )
  const lines = stdout.split('\n')
  const differences = lines.filter((line) => line.includes(' differ '))
  expect({ status, stderr, differences }).toEqual({ status: 0, stderr: '', differences: [] })
  return lines.filter((line) => line.includes(`: ${plans} plans, digest `)).length
}

/** For each package. In CI, the packages share the classes of faults among them. */
const plans = randomRuns({ ci: 4, search: 40 })
const withOwnCopies = randomRuns({ ci: 2, search: 16 })

describe('the hashes of drawn plans', () => {
  it('are the same everywhere for the locks of test/packages', () => {
    const names = ['', 'postgres/']
      .flatMap((folder) => readdirSync(`test/packages/${folder}`).map((file) => folder + file))
      .filter((file) => file.endsWith('.sim.ts'))
      .map((file) => file.replace('.sim.ts', ''))
    expect(sameIn(names, plans, 0)).toBe(names.length)
  })

  it('are the same if each process has its own copies of the shared libraries', () => {
    const users = [
      'ioredis-class',
      'redis-lock',
      'bull-connection',
      'frameworks/nest',
      'postgres/knex',
      'redis-semaphore-mutex',
      'postgres/advisory-lock',
      'postgres/pool-query',
    ]
    expect(sameIn(users, withOwnCopies, withOwnCopies)).toBe(users.length)
  })
})
