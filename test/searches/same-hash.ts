/** Real code gives the same hash for the same plan: in any order, in new and used threads, in any folder, and with libraries of its own. */

import { spawnSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { firstRows, IS_SEARCH } from '../runner/size.ts'

const SCRIPT = 'dist/bench/real-code/hashes.js'

const ONE_PER_CLIENT = ['redlock-5', 'redis-lock', 'bull-connection', 'postgres/pool-query']

/** The number of locks for which the script has found the same hashes. */
const sameIn = (names: readonly string[], plans: number, fresh: number): number => {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    [SCRIPT, ...names, '--plans', String(plans), '--modules', String(fresh)],
    { encoding: 'utf8' },
  )
  const lines = stdout.split('\n')
  const differences = lines.filter((line) => line.includes(' differ '))
  expect({ status, stderr, differences }).toEqual({ status: 0, stderr: '', differences: [] })
  return lines.filter((line) => line.includes(`: ${plans} plans, digest `)).length
}

/** Runs so many plans of each package. */
export const describeSameHashes = ({
  plans,
  withOwnCopies,
}: Readonly<Record<'plans' | 'withOwnCopies', number>>): void => {
  describe('the hashes of drawn plans', () => {
    it('are the same everywhere for the locks of test/packages', () => {
      const packages = ['', 'postgres/']
        .flatMap((folder) => readdirSync(`test/packages/${folder}`).map((file) => folder + file))
        .filter((file) => file.endsWith('.sim.ts'))
        .map((file) => file.replace('.sim.ts', ''))
      const names = IS_SEARCH ? packages : ONE_PER_CLIENT
      expect(sameIn(names, plans, 0)).toBe(names.length)
    })

    it('are the same if each process has its own copies of the shared libraries', () => {
      // The last three have the libraries of earlier ones.
      const users = firstRows(5, [
        'ioredis-class',
        'redis-lock',
        'bull-connection',
        'frameworks/nest',
        'postgres/knex',
        'redis-semaphore-mutex',
        'postgres/advisory-lock',
        'postgres/pool-query',
      ])
      expect(sameIn(users, withOwnCopies, withOwnCopies)).toBe(users.length)
    })
  })
}
