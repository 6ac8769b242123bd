/** Searches keep large packages, and still find the races that state in these would hide. */

import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { SharedStateError } from '../../runs/engine/runner/kept-packages.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { runTrial } from '../../runs/engine/runner/trial.ts'
import { loadRealLock } from '../../runs/real-code/adapter/load-real-lock.ts'
import { commandIn } from '../support/helpers/command-in.ts'
import { noShortcutsInFile } from '../support/runner/shortcuts/shortcuts.ts'

noShortcutsInFile()

const LARGE = `\n// ${'x'.repeat(120_000)}`
const SLEEP = "const { setTimeout: sleep } = require('node:timers/promises')\n"

/** An operation whose jobs each add one to a number, with the package `kit`. */
const project = (kit: string, job: string, { settings = '{}', size = LARGE } = {}) =>
  commandIn({
    'app/node_modules/kit/index.js': SLEEP + kit + size,
    'app/node_modules/tiny/index.js':
      'let pool = []; exports.id = () => pool.pop() ?? (pool = [1, 2, 3, 4].map(Math.random)).pop()',
    'app/count.sim.cjs': `exports.locksim = ${settings}
${SLEEP}const assert = require('node:assert')
const kit = require('kit')
const redis = new (require('ioredis'))({ maxRetriesPerRequest: 0 }).on('error', () => {})
const read = async () => Number(await redis.get('count'))
const add = async () => redis.set('count', (await read()) + 1)
exports.setup = async () => kit.reset?.()
exports.job = ${job}
exports.invariant = async (jobs) => {
  const done = jobs.filter(({ outcome }) => outcome === 'ok').length
  assert.ok((await read()) + (await redis.scard('ids')) >= done, 'a job was lost')
}`,
  })

const load = (...given: Parameters<typeof project>) =>
  loadRealLock('count', join(project(...given).folder, 'app/count.sim.cjs')).lock

const FLAG = `let isBusy = false
exports.reset = () => { isBusy = false }
exports.exclusive = async (work) => {
  while (isBusy) await sleep(500)
  isBusy = true
  try { return await work() } finally { isBusy = false }
}`

/** Each is correct within one process. `setup` resets the state, so that a run alone repeats itself. */
const RACES = {
  'a flag': [FLAG, '() => kit.exclusive(add)'],
  'a cache': [
    `const cache = new Map()
exports.reset = () => cache.clear()
exports.next = async (key, read) => {
  const stored = await read()
  return cache.set(key, (cache.get(key) ?? stored) + 1).get(key)
}`,
    "async () => redis.sadd('ids', await kit.next('ids', () => redis.scard('ids')))",
  ],
  'a counter': [
    'let last = 0; exports.reset = () => { last = 0 }; exports.id = () => ++last',
    "() => redis.sadd('ids', kit.id())",
  ],
  'a pool': [
    `let free = 1, waiting = []
exports.reset = () => { free = 1; waiting = [] }
exports.use = async (work) => {
  if (free-- <= 0) await new Promise((resolve) => waiting.push(resolve))
  try { return await work() } finally { free++; waiting.shift()?.() }
}`,
    '() => kit.use(add)',
  ],
  'a flag that only an error path sets': [
    `let isRecovering = false
exports.reset = () => { isRecovering = false }
exports.resilient = async (work, recover) => {
  if (isRecovering) throw new Error('try again later')
  return work().catch(async () => {
    if (isRecovering) throw new Error('try again later')
    isRecovering = true
    await recover()
  })
}`,
    `(n) => sleep(n * 5_000).then(() => kit.resilient(() => redis.incr('count'), async () => {
  const count = await read()
  await sleep(20_000)
  await redis.set('count', count + 1)
}))`,
  ],
} as const

const AGAIN =
  'locksim: count: state in kit affects its runs; starting again with isolated processes, which takes two to four times as long. If the code does not need that package, replace it in `mocks`; otherwise `isolate: true` saves the first attempt\n'

describe('a race that state in a large package would hide', () => {
  it.each(Object.entries(RACES))('is found with the default options: %s', async (_, [kit, job]) => {
    const { code, text, err } = await project(kit, job).locksim('fuzz ./app/count.sim.cjs')
    expect([code, err]).toEqual([1, AGAIN])
    expect(text).toContain('a job was lost')
  })

  it('gets the same answer from several threads as with --isolate, which says nothing', async () => {
    const { locksim } = project(...RACES['a flag'])
    const line = 'fuzz ./app/count.sim.cjs --runs 201 --faults pause --json'
    const [kept, isolated] = [
      await locksim(`${line} --workers 2`),
      await locksim(`${line} --isolate`),
    ]
    expect([kept.err, isolated.err]).toEqual([AGAIN, ''])
    expect(JSON.parse(kept.out)).toEqual(JSON.parse(isolated.out))
  })

  it('is recorded by check', async () => {
    const { locksim } = project(...RACES['a counter'])
    const { text, err } = await locksim('check app --update --only ./app/count.sim.cjs --runs 5')
    expect(err).toBe(AGAIN)
    expect(text).toContain('race')
  })
})

const INCR = "() => redis.incr('count')"
const twoRuns = (lock: ReturnType<typeof load>) => () =>
  [1, 2].map((seed) => runTrial(new Runner(lock, { keeping: 'audited' }), { seed, clients: 2 }, {}))

describe('a kept package', () => {
  it('is given up if only the bytes that are sent differ', () => {
    const lock = load(
      'let n = 0; exports.key = () => `k${++n % 10}`',
      `() => redis.get(kit.key()).then(${INCR})`,
    )
    expect(twoRuns(lock)).toThrow(SharedStateError)
  })

  it('gives each process its own pool of random ids, also if it takes one while it loads', () => {
    const lock = load(
      "exports.id = require('tiny').id; exports.id()",
      `() => redis.set(kit.id(), Math.random()).then(${INCR})`,
    )
    expect(twoRuns(lock)).not.toThrow()
  })

  it('has the environment, the random numbers and the globals of each process, and hides its own from fresh ones', () => {
    const lock = load(
      `const key = process.env.KEY
if (globalThis.polyfill) throw new Error('loaded twice')
Math.random()
globalThis.polyfill = () => key + process.env.JOB + require('process').env.JOB`,
      `(n) => redis.set((process.env.JOB = n, polyfill()), Math.random()).then(${INCR})`,
      { settings: "{ env: { KEY: 'k' } }" },
    )
    expect(lock.realCode?.hooks.largePackages?.names).toEqual(['kit'])
    expect(twoRuns(lock)).not.toThrow()
  })
})

describe('an application of NestJS', () => {
  it('keeps its packages, although their loggers have static fields', () => {
    const { folder } = commandIn({
      'app.sim.cjs': `const { Logger, Module } = require('@nestjs/common')
const { NestFactory } = require('@nestjs/core')
const redis = new (require('ioredis'))()
class App {}
Module({})(App)
exports.job = async () => {
  const app = await NestFactory.createApplicationContext(App)
  new Logger('job', { timestamp: true }).log(await redis.incr('count'))
  app.useLogger(false)
}
exports.invariant = async () => void (await redis.get('count'))`,
    })
    const { lock } = loadRealLock('app', join(folder, 'app.sim.cjs'))
    expect(lock.realCode?.hooks.largePackages?.names).toContain('@nestjs/core')
    expect(twoRuns(lock)).not.toThrow()
  })
})

describe('each process evaluates a package', () => {
  const TAKES = `() => kit.take(redis).then(${INCR})`
  it.each<[string, ...Parameters<typeof project>]>([
    ['that is small', '', INCR, { size: '' }],
    ['that sets a timer while it loads', 'setTimeout(() => {}, 1)', INCR],
    ['that adds a listener while it loads', "process.on('SIGTERM', () => {})", INCR],
    ['that sets a variable while it loads', "process.env.MODE = 'fast'", INCR],
    ['that imports a mock', "require('tiny')", INCR, { settings: "{ mocks: { tiny: 'stub' } }" }],
    ['that takes the lock', "exports.take = (redis) => redis.set('a', 1, 'PX', 900, 'NX')", TAKES],
    [
      'that has its script',
      `exports.take = (redis) => redis.eval("return redis.call('get', 'a')", 0)`,
      TAKES,
    ],
    ['if its module says so', '', INCR, { settings: '{ isolate: true }' }],
  ])('%s', (_, ...given) => {
    expect(load(...given).realCode?.hooks.largePackages).toBeUndefined()
  })
})
