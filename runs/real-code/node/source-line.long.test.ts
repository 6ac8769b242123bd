/** A request names the line of the user's code that caused it, however its library sends it. */

import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { loadAlgorithms } from '../../user-code/load/load-locks.ts'

const MODULE = `import { Redis } from 'ioredis'
import { set } from 'wrapper'
const redis = new Redis('redis://redis')
export const acquire = async (name) => (await set(redis, [name, 'mine', 'PX', 10_000, 'NX'])) && name
export const release = (name) => redis.del(name)
`

const requestLines = async (module: string) => {
  const locks = await loadAlgorithms([module])
  const plan = parsePlan({ format: PLAN_FORMAT, algorithm: 'mine', clients: 1, rounds: 2 })
  return locks
    .flatMap((lock) => new Runner(lock).run(plan, 'trace').events)
    .flatMap((event) => (event.kind === 'request-sent' ? (event.source ?? []) : []))
}

it.each([
  ['at once', '(redis, words) => redis.set(words)'],
  [
    'below many calls',
    '(redis, words, left = 40) => left ? exports.set(redis, words, left - 1) : redis.set(words)',
  ],
  ['after an await', 'async (redis, words) => { await null; return redis.set(words) }'],
  ['after an older promise', '(redis, words) => ready.then(() => redis.set(words))'],
])('names the line if a library sends the request %s', async (_how, code) => {
  const folder = join(dirname(realModule({ '.keep': '' })), 'app')
  mkdirSync(join(folder, 'node_modules/wrapper'), { recursive: true })
  writeFileSync(
    join(folder, 'node_modules/wrapper/index.js'),
    `const ready = Promise.resolve()\nexports.set = ${code}`,
  )
  writeFileSync(join(folder, 'mine.sim.mjs'), MODULE)
  const lines = await requestLines(join(folder, 'mine.sim.mjs'))
  // The requests before these open the connection.
  expect(lines.slice(-4)).toEqual([4, 5, 4, 5].map((line) => `mine.sim.mjs:${line}`))
})

it('names a one-line function of the application, and not the module that calls it', async () => {
  const module = realModule({
    'mine.sim.mjs': `import { take, drop } from './lock.mjs'
export const acquire = async (name) => (await take(name)) && name
export const release = async (name) => void (await drop(name))`,
    'lock.mjs': `import { Redis } from 'ioredis'
const redis = new Redis('redis://redis')
export const take = (name) => redis.set(name, 'mine', 'PX', 10_000, 'NX')
export const drop = (name) => redis.del(name)`,
  })
  expect((await requestLines(module)).slice(-2)).toEqual(['lock.mjs:3', 'lock.mjs:4'])
})
