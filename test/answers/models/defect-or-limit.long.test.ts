/** Single runs that are easily taken for a defect although the lock is correct, or for a known limitation although it is not. */

import { describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { sleep } from '#sim'
import { changedLock } from '../../../runs/engine/plan/changed-lock.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { diagnose } from '../../../runs/explain/diagnosis/diagnose.ts'
import { lockNamed } from '../answer-of.ts'

const endingOf = async (named: string | AnyLock, guarantee: GuaranteeName, fields: object) => {
  const lock = typeof named === 'string' ? await lockNamed(named) : named
  const plan = parsePlan({ format: 'locksim-plan/1', algorithm: lock.name, ...fields })
  return diagnose({ runner: new Runner(lock), guarantee }, plan)?.ending
}

describe('a holder that stops before its lease expires', () => {
  const lost = { kind: 'message', from: 'redis', to: 'client-1', action: 'lose' }

  it.each([
    ['three faults', [2_000, 4_000, 7_000].map((at) => ({ ...lost, at }))],
    ['one fault', [{ ...lost, at: 2_000, count: 3 }]],
  ])('may give up after it has lost three replies by %s', async (_title, faults) => {
    const workload = { scripts: [[{ workMs: 30_000 }], [{ atMs: 100 }]] }
    expect(
      await endingOf('counted-failures.mjs#correct', 'exclusion/effect', { workload, faults }),
    ).toMatchObject({ name: 'cut-off' })
  })
})

it('a lock is not to blame if its caller waits long after each attempt on a dead connection', async () => {
  const at = { node: 'client-1', event: 'read-returned' }
  const ending = await endingOf('redisson-read-write.mjs#repaired', 'deadlock-freedom', {
    workload: { retryMs: 27_000 },
    faults: [{ kind: 'crash', node: 'redis', at, forMs: 0, silent: true }],
    progressWithinMs: 90_000,
  })
  expect(ending).toMatchObject({ name: 'late', way: 'slow-takeover' })
})

describe('readers that share one lease', () => {
  const lock = 'redisson-read-write.mjs#published'

  it('may prolong it for each other', async () => {
    const fields = { clients: 3, workload: { readers: [1, 2, 3] } }
    expect(await endingOf(lock, 'ownership', fields)).toBeUndefined()
  })

  it('get no advice to renew it if another reader has shortened it', async () => {
    const scripts = [[{ workMs: 30_000 }], [{ atMs: 60, workMs: 1_000 }], [{ atMs: 100 }]]
    const ending = await endingOf(lock, 'exclusion/effect', {
      clients: 3,
      workload: { readers: [1, 2], scripts },
      faults: [{ kind: 'crash', node: 'client-2', at: 100 }],
    })
    expect(ending?.breach?.text).toMatch(/after 6\.1 s, long before its lease of 30 s is over/)
    expect(ending?.breach?.hint).toBeUndefined()
  })
})

describe('the promotion of a server that the user has written', () => {
  const workload = { startMs: [0, 1_000], workMs: 2_000 }
  const faults = [
    { kind: 'crash', node: 'client-1', at: 500 },
    { kind: 'crash', node: 'member-1', at: 2_000 },
    { kind: 'failover', to: 'member-2', at: 2_500 },
  ]

  it.each([
    ['invariant', 'breaks-invariant'],
    ['deadlock-freedom', 'never-expires'],
  ] as const)('does not excuse a violation of %s, which is %s', async (guarantee, name) => {
    expect(
      await endingOf('hazelcast-backup.mjs#published', guarantee, { workload, faults }),
    ).toMatchObject({ name })
  })
})

it('an acquire that keeps its grant for long and then gives it back has left nothing behind', async () => {
  const base = (await lockNamed('zk-read-write')) as AnyLock
  const lock = changedLock(base, {
    *acquire(me, parameters) {
      const held = yield* base.acquire(me, parameters)
      if (me.name !== 'client-1' || held === undefined) return held
      yield* sleep(100_000)
      yield* base.release(me, held, parameters)
      return undefined
    },
  })
  const ending = await endingOf(lock, 'deadlock-freedom', {
    workload: { startMs: [0, 1_000] },
    progressWithinMs: 90_000,
  })
  expect(ending?.breach?.text).toMatch(/but its acquire keeps waiting, and then fails/)
  expect(ending?.breach?.hint).toBeUndefined()
})

describe('a server that drops its vote while the other votes of a quorum are on their way', () => {
  const crash = { kind: 'crash', forMs: 0, losesDisk: true }
  const jump = { kind: 'clock', jumpMs: 20_000 }

  it.each([
    // Its holder is told of the loss, and the next client gets in only after the lease.
    ['dsync.mjs#correct', 'cut-off', { ...crash, node: 'locker-2' }, {}],
    ['redlock', 'forgets', { ...crash, node: 'redis-2' }, { servers: 3 }],
    ['redlock', 'clock', { ...jump, node: 'redis-2' }, { servers: 3 }],
  ])('is no defect of %s, but the limitation %s', async (name, limit, fault, fields) => {
    const lock = (await lockNamed(name)) as AnyLock
    const endings = new Set<string | undefined>()
    for (let seed = 0; seed < 60; seed++) {
      const ending = await endingOf(lock, 'exclusion/effect', {
        ...fields,
        seed,
        workload: { workMs: name === 'redlock' ? 3_000 : 11_000 },
        network: { latencyMs: { minMs: 1, maxMs: 8 } },
        faults: [{ ...fault, at: 4 }],
      })
      endings.add(ending?.name)
    }
    expect(endings).toEqual(new Set([undefined, limit]))
  })
})
