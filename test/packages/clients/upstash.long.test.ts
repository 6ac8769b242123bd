/** The REST API of Upstash in front of the simulated Redis, with the unmodified clients. */

import { describe, expect, it } from 'vitest'
import { warningsOn } from '../../../runs/engine/run/unjudged-work.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { runJobs } from '../../support/helpers/jobs-in-a-process.ts'
import { realModule } from '../../support/helpers/real-module.ts'
import { moduleOf } from './client-modules.ts'

/** A lock that runs `first` before its SET. */
const lockWith = (first: string, more = ''): string =>
  realModule({
    'rest.sim.mjs': `import { Redis } from '@upstash/redis'
const url = 'https://eu1-cat-1.upstash.io'
const redis = new Redis({ url, token: 'any' })
const encoded = new Redis({ url, token: 'any', responseEncoding: 'base64', enableAutoPipelining: false })
const http = (path, options) => fetch(url + path, options).then(async (one) => [one.status, await one.json()])
const show = (promise) => promise.then(JSON.stringify, (error) => error.message.split(',')[0]).then(console.log)
let jobs = 0
export const locksim = { key: 'lock' }
export const acquire = async (name) => {
  const owner = 'job-' + ++jobs
  ${first}
  return (await redis.set(name, owner, { nx: true, px: 1000 })) && name
}
export const release = (name) => redis.del(name)
${more}`,
  })

const shown = (calls: readonly string[], more?: string): readonly string[] =>
  runJobs(lockWith(calls.map((call) => `await show(${call})`).join('\n'), more), undefined, {
    clients: 1,
    workload: { clientsPerProcess: 1, startMs: [0] },
  }).notes

const ANSWERS = {
  "encoded.set('a', 'é\\r\\n')": '"OK"',
  "encoded.mget('a', 'none')": '["é\\r\\n",null]',
  'encoded.ping()': '"PONG"',
  "encoded.incr('a')": 'ERR value is not an integer or out of range',
  "redis.incr('a')": 'Command failed: ERR value is not an integer or out of range',
  "encoded.pipeline().hset('h', { f: 1 }).hgetall('h').exec()": '[1,{"f":1}]',
  "redis.multi().incr('a').incr('n').exec({ keepErrors: true })":
    '[{"error":"ERR value is not an integer or out of range"},{"result":1}]',
  "redis.createScript('return {1, ARGV[1]}').exec([], ['x'])": '[1,"x"]',
  "http('/set/b%2Fc?NX&EX=9&_token=any', { method: 'POST', body: 'v' })": '[200,{"result":"OK"}]',
  "redis.multi().get('b/c').ttl('b/c').exec()": '["v",9]',
  [`http('/multi-exec?_token=any', { method: 'POST', body: '[["del","n"],["get"]]' })`]: `[400,{"error":"ERR wrong number of arguments for 'get' command"}]`,
  "http('/get/n?_token=any')": '[200,{"result":"1"}]',
  "http('/get/n')": '[401,{"error":"Unauthorized"}]',
  "http('/?_token=any', { method: 'POST', body: '{' })":
    '[400,{"error":"ERR failed to parse command"}]',
}

describe('the REST API of Upstash', () => {
  it('answers commands, pipelines and transactions', () => {
    expect(shown(Object.keys(ANSWERS))).toEqual(Object.values(ANSWERS))
  })

  it('leaves a host to the service of the module', () => {
    const services = "export const services = { 'own.upstash.io': () => ({ body: 'mine' }) }"
    const call = "fetch('https://own.upstash.io/ping').then((one) => one.text())"
    expect(shown([call], services)).toEqual(['"mine"'])
  })

  it('names what is not modelled', () => {
    expect(() => shown(["http('/subscribe/a?_token=any')"])).toThrow('SUBSCRIBE over the REST API')
  })

  it('warns of stale reads if an operation has its data there, but not for a lock', async () => {
    const operation = realModule({
      'count.sim.mjs': `import { Redis } from '@upstash/redis'
const redis = new Redis({ url: 'https://eu1-cat-1.upstash.io', token: 'any' })
export const job = () => redis.incr('n')
export const invariant = async (jobs) => (await redis.get('n')) <= jobs.length`,
    })
    const loaded = await loadAlgorithms([operation, lockWith('')])
    expect(loaded.map((one) => warningsOn(one).join().includes('from a replica'))).toEqual([
      true,
      false,
    ])
  })

  it('attributes each command of an automatic pipeline, also when it is sent again', () => {
    const file = lockWith('await gate', 'const gate = new Promise((open) => setTimeout(open, 50))')
    const { areOwn, notes, writers } = runJobs(file, undefined, {
      faults: [{ kind: 'crash', node: 'redis', at: 10, forMs: 100 }],
    })
    expect([new Set(areOwn), notes, writers.length]).toEqual([new Set([true]), [], 3])
  })

  it.each([
    ['correct', 'held'],
    ['onVercel', 'held'],
    ['withFetch', 'held'],
    ['ofPackage', 'held'],
    ['deletesAnyLock', 'violated'],
  ])('judges the late release of %s as %s', (name, verdict) => {
    const workload = { workMs: 12_000, startMs: [0, 11_000, 30_000] }
    expect(runJobs(moduleOf('upstash'), name, { workload }).verdicts['ownership']).toBe(verdict)
  })
})
