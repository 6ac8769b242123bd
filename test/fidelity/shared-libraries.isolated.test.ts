/** Simulated processes share some libraries, but not their state. */

import { describe, expect, it } from 'vitest'
import { inspectModule } from '../../runs/real-code/adapter/module.ts'
import { simulate } from '../support/helpers/program.ts'
import { realModule } from '../support/helpers/real-module.ts'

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
