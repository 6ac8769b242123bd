/** Real code gives the same hash for the same plan: in any order, in new and used threads, in any folder, and with libraries of its own. */

import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { inspectModule } from '../runs/sandbox/process/module.ts'
import { simulate } from './helpers/program.ts'
import { realModule } from './helpers/real-module.ts'

const SCRIPT = 'dist/bench/real-code/hashes.js'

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

describe.skipIf(!existsSync(SCRIPT))('the hashes of drawn plans', () => {
  it('are the same everywhere for each lock of test/packages', () => {
    const packages = ['test/packages', 'test/packages/postgres']
      .flatMap((folder) => readdirSync(folder))
      .filter((file) => file.endsWith('.sim.ts'))
    expect(sameIn([], 40, 0)).toBe(packages.length)
  })

  it('are the same if each process has its own copies of the shared libraries', () => {
    const onRedis = ['ioredis-class', 'redis-lock', 'redis-semaphore-mutex', 'bull-connection']
    const users = [...onRedis, 'postgres/advisory-lock', 'postgres/knex', 'postgres/pool-query']
    expect(sameIn(users, 16, 16)).toBe(users.length)
  })
})

describe('a program does not see what an earlier one has done to a shared library', () => {
  const linesOf = (expression: string, before: string): readonly string[] => {
    const text = `${before}
exports.acquire = () => console.log(${expression})
exports.release = () => undefined`
    const file = realModule({ 'leak.cjs': text })
    // As each command does before its first run.
    inspectModule(file, file)
    return simulate(file, 1_000).lines
  }

  it.each([
    ['the counter of lodash', 'require("lodash").uniqueId()', 'require("bull")', '1'],
    [
      'the settings of luxon',
      '++require("luxon").Settings.twoDigitCutoffYear',
      'require("bull"); require("luxon").Settings.twoDigitCutoffYear %= 10',
      '1',
    ],
    [
      'a class of redis-semaphore',
      '(prototype.count = (prototype.count ?? 0) + 1)',
      'const { prototype } = require("redis-semaphore").Mutex',
      '1',
    ],
    [
      'the type parsers of pg',
      '(parsed = types.getTypeParser(20)("1"), types.setTypeParser(20, () => "changed"), parsed)',
      'const { types } = require("pg"); let parsed',
      '1',
    ],
    ['the defaults of pg', '++defaults.port', 'const { defaults } = require("pg")', '5433'],
  ])('such as %s', (_, expression, before, expected) => {
    const lines = [1, 2].map(() => linesOf(expression, before)[0])
    expect(lines).toEqual([expected, expected])
  })

  it('such as the warning that pg gives once for sslmode=require', () => {
    const connect = 'new Client("postgres://db/app?sslmode=require")'
    const warnings = [1, 2].map(() =>
      linesOf(`${connect} && ${connect}.host`, 'const { Client } = require("pg")').filter((line) =>
        line.includes('SECURITY WARNING'),
      ),
    )
    expect(warnings.map(({ length }) => length)).toEqual([1, 1])
  })

  it('but its own changes take effect in pg: a type parser of pg-types, and variables such as PGHOST', () => {
    const before = `const { Client } = require("pg")
require("pg-types").setTypeParser(20, Number)
process.env.PGHOST = "db.internal"`
    const expression = 'new Client().host, typeof new Client().getTypeParser(20)("1")'
    expect(linesOf(expression, before)).toEqual(['db.internal number'])
    expect(linesOf(expression, 'const { Client } = require("pg")')).toEqual(['localhost string'])
  })
})
