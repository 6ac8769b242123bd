/** What a job sees of its requests, and what the story shows of them. */

import { expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { loadAlgorithms } from '../../user-code/load/load-locks.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { runTrial } from '../../engine/runner/trial.ts'

/** The notes and requests of one job. */
const textsOf = async (body: string, faults: PlanInput['faults'] = []) => {
  const source = `import { AsyncLocalStorage } from 'node:async_hooks'
import { Redis } from 'ioredis'
import pg from 'pg'
const redis = new Redis('redis://redis')
export const services = { pay: () => ({}) }
export const job = async () => { await redis.incr('n'); ${body} }
export const invariant = async () => (await redis.get('n')) !== 'x'`
  const [lock] = (await loadAlgorithms([realModule({ 'a.sim.mjs': source })])) as [AnyAlgorithm]
  const texts: string[] = []
  runTrial(
    new Runner(lock),
    { clients: 1, rounds: 1, horizonMs: 900_000, faults },
    { fact: (fact) => void ('text' in fact && texts.push(fact.text)) },
  )
  return texts
}

it.each([
  ['UND_ERR_HEADERS_TIMEOUT 300', { kind: 'pause' }],
  ['UND_ERR_CONNECT_TIMEOUT 10', { kind: 'crash', silent: true }],
] as const)('fetch gives up with %s s', async (expected, fault) => {
  const body =
    "await fetch('http://pay').catch(({ cause }) => console.log(cause.code, Math.round(process.uptime())))"
  expect(await textsOf(body, [{ ...fault, node: 'store', at: 0, forMs: 600_000 }])).toContain(
    expected,
  )
})

it('a callback of pg has the AsyncLocalStorage of connect(), and a promise that of its caller', async () => {
  const texts =
    await textsOf(`const [storage, client] = [new AsyncLocalStorage(), new pg.Client('postgres://app@postgres/app')]
await storage.run('connect', () => client.connect())
await storage.run('query', async () => console.log(await new Promise((done) => client.query('SELECT 1', () => done(storage.getStore()))), storage.getStore()))
await client.end()`)
  expect(texts).toContain('connect query')
})

it('a key keeps the letters that are not ASCII', async () => {
  expect(await textsOf("await redis.set('Zoë', '日本')")).toContain('SET Zoë 日本')
})
