/** Finds three bugs of a class as it is used in services. */

import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import type { TraceEvent } from '#sim'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import type { Counterexample } from '../../runs/explain/shrink/counterexample.ts'
import { loadAlgorithms } from '../../runs/user-code/load/load-locks.ts'
import { ONLY_DEFECTS } from './fixed-answer.ts'
import { answersOn } from './saved-answers.ts'

const folder = mkdtempSync(join(tmpdir(), 'locksim-service-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))
symlinkSync(
  join(import.meta.dirname, '../../node_modules'),
  join(folder, 'node_modules'),
  'junction',
)

const CLASS = readFileSync(join(import.meta.dirname, '../support/service/redis-lock.ts'), 'utf8')
const BLIND = CLASS.replace(
  /await this\.redis\.eval\(`\$\{IF_MINE\} return redis.call\('del'.*/,
  'await this.redis.del(this.key)',
)

const SHARED = `const lock = new RedisLock(redis, 'lock:x')
export const acquire = async () => {
  await lock.acquire()
  return lock
}`
const OWN = `export const acquire = async () => {
  const lock = new RedisLock(redis, 'lock:x')
  await lock.acquire()
  return lock
}`

/** The class in a service with one instance for all jobs, or with one for each. */
const service = async (name: string, source: string, acquire: string): Promise<AnyAlgorithm> => {
  writeFileSync(join(folder, `${name}.ts`), source)
  const path = join(folder, `${name}.sim.ts`)
  writeFileSync(
    path,
    `import { Redis } from 'ioredis'
import { RedisLock } from './${name}.ts'
const redis = new Redis('redis://redis')
${acquire}
export const release = (lock) => lock.release()`,
  )
  const [lock] = await loadAlgorithms([path])
  if (lock === undefined) throw new Error('nothing was loaded')
  return lock
}

const answerOf = answersOn('service', ONLY_DEFECTS)

const found = (lock: AnyAlgorithm): Counterexample | undefined =>
  answerOf(lock, { runs: 200, guarantee: 'ownership' }).result.found[0]?.counterexample

describe('a class that runs in services', () => {
  it('releases only its own hold if each job has its own instance', async () => {
    const counterexample = found(await service('own', CLASS, OWN))
    expect(counterexample).toBeUndefined()
  })

  it('releases the hold of another client if its release deletes without comparing', async () => {
    const counterexample = found(await service('blind', BLIND, OWN))
    expect(counterexample?.sentence).toMatch(/released the lock that client-\d held/)
  })

  it('releases the hold of another job if both share an instance, and so its token', async () => {
    const counterexample = found(await service('shared', CLASS, SHARED))
    expect(counterexample?.plan.workload?.clientsPerProcess).toBeGreaterThan(1)
    expect(counterexample?.sentence).toMatch(/released the lock that client-\d held/)
  })

  it('crashes its process if Redis is down while the lock is held', async () => {
    const lock = await service('away', CLASS, OWN)
    const events: TraceEvent[] = []
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: lock.name,
      clients: 1,
      workload: { workMs: 200_000 },
      faults: [
        {
          kind: 'crash',
          node: 'redis',
          at: { node: 'client-1', event: 'granted' },
          forMs: 150_000,
        },
      ],
    })
    run(plan, { algorithm: lock, record: (event) => events.push(event) })
    const died = events.find((event) => event.kind === 'crashed' && event.node === 'client-1')
    expect(died).toMatchObject({
      why: expect.stringContaining('MaxRetriesPerRequestError') as string,
    })
  })
})
