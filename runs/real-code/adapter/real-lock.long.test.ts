/** Real code as a lock: separate processes, crashes, and what is observed. */

import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import type { FactEvent, TraceEvent } from '#sim'
import { simulate } from '../../../test/support/helpers/program.ts'
import { keyLock, realModule } from '../../../test/support/helpers/real-module.ts'
import { drawPlan } from '../../plans/random/draw.ts'
import { PACKAGE_FOLDER } from '../../files/version.ts'
import { faultClasses } from '../../plans/random/classes/index.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import '../../user-code/load/node-host.ts'
import { loadRealLock } from './load-real-lock.ts'

const lockOf = (files: Readonly<Record<string, string>>): AnyLock => {
  const file = realModule(files)
  return loadRealLock(file, file).lock
}

const play = (algorithm: AnyLock, input: Partial<PlanInput> = {}) => {
  const facts: FactEvent[] = []
  const plan = parsePlan({ format: 'locksim-plan/1', algorithm: algorithm.name, ...input })
  const result = run(plan, { algorithm, fact: (event) => facts.push(event) })
  const verdictOf = (guarantee: string): string | undefined =>
    result.verdicts.find((each) => each.guarantee === guarantee)?.verdict
  return { ...result, facts, verdictOf }
}

const notesOf = (facts: readonly FactEvent[]): readonly string[] =>
  facts.flatMap((fact) => (fact.kind === 'note' ? [`${fact.node}: ${fact.text}`] : []))

describe('real code', () => {
  it('is a lock like any other: its servers, its key and its lease were observed', () => {
    const lock = lockOf({ 'mine.sim.ts': keyLock() })
    expect(lock).toMatchObject({ name: 'mine', needs: { redis: 1 }, scales: 'redis' })
    expect(lock.leaseMs({} as never)).toBe(10_000)
    expect(lock.holdMaxMs).toBeUndefined()
    const { verdictOf } = play(lock, { clients: 3, rounds: 2 })
    for (const guarantee of ['exclusion/service', 'exclusion/effect', 'ownership', 'lost-update']) {
      expect([guarantee, verdictOf(guarantee)]).toEqual([guarantee, 'held'])
    }
  })

  it('is on the servers that have its key, whatever other servers the service uses', () => {
    const cache = "await cache.set('seen', '1')"
    const source = keyLock()
      .replace('const redis', "const cache = new Redis('redis://cache')\nconst redis")
      .replace('const token =', `${cache}\n  const token =`)
    const lock = lockOf({ 'mine.sim.ts': source })
    expect(lock).toMatchObject({ needs: { redis: 2 } })
    const { verdictOf } = play(lock, { clients: 3, rounds: 2 })
    for (const guarantee of ['exclusion/service', 'ownership']) {
      expect([guarantee, verdictOf(guarantee)]).toEqual([guarantee, 'held'])
    }
  })

  it('is on all servers that get its key, also after a majority has granted it', () => {
    const lock = lockOf({
      'quorum.sim.ts': `import { Redis } from 'ioredis'
const [first, second, third] = ['a', 'b', 'c'].map((host) => new Redis({ host }))
export const acquire = async (name) => {
  setTimeout(() => third.set(name, '1', 'PX', 10_000, 'NX'), 30)
  const votes = [first, second].map((redis) => redis.set(name, '1', 'PX', 10_000, 'NX'))
  return (await Promise.all(votes)).every((vote) => vote === 'OK') && name
}
export const release = (name) => Promise.all([first, second, third].map((redis) => redis.del(name)))`,
    })
    expect(lock.steps?.join(' ')).toContain('The lock is the key "lock", which expires')
  })

  it.each([
    [
      'a queue of its own',
      keyLock(`const waiting = []
let isBusy = false
const next = () => {
  const job = waiting.shift()
  isBusy = job !== undefined
  job?.()
}
const inTurn = (job) => new Promise((done) => {
  waiting.push(() => job().then(done).finally(next))
  if (!isBusy) next()
})`)
        .replace('await redis.set(name, token,', 'await inTurn(() => redis.set(name, token,')
        .replace("'NX'))", "'NX')))")
        .replace(
          'redis.eval(SCRIPT, 1, name, token)',
          'inTurn(() => redis.eval(SCRIPT, 1, name, token))',
        ),
    ],
    [
      'a pool of one connection',
      keyLock()
        .replace("import { Redis } from 'ioredis'", "import { createClientPool } from 'redis'")
        .replace(
          "new Redis('redis://redis')",
          "createClientPool({ url: 'redis://redis' }, { minimum: 1, maximum: 1 })\nconst ready = redis.connect()",
        )
        .replace('const token =', 'await ready\n  const token =')
        .replace("'PX', 10_000, 'NX'", '{ PX: 10_000, NX: true }')
        .replace('SCRIPT, 1, name, token', 'SCRIPT, { keys: [name], arguments: [token] }'),
    ],
  ])('has a process for each client where requests go through %s', (_, source) => {
    const lock = lockOf({ 'mine.sim.ts': source })
    expect(lock.sharesProcess).toBe(false)
    for (let seed = 0; seed < 20; seed++) {
      const workload = { clientsPerProcess: 3, workMs: 3, retryMs: 3 }
      const { verdictOf } = play(lock, { clients: 3, rounds: 3, seed, workload })
      expect([seed, verdictOf('ownership')]).toEqual([seed, 'held'])
    }
  })

  it('keeps a shared process where requests go through automatic pipelines', () => {
    const source = keyLock().replace(
      "'redis://redis'",
      "{ host: 'redis', enableAutoPipelining: true }",
    )
    const lock = lockOf({ 'mine.sim.ts': source })
    expect(lock.sharesProcess).toBe(true)
    for (let seed = 0; seed < 20; seed++) {
      const workload = { clientsPerProcess: 3, workMs: 3, retryMs: 3 }
      const { verdictOf } = play(lock, { clients: 3, rounds: 3, seed, workload })
      expect([seed, verdictOf('ownership')]).toEqual([seed, 'held'])
    }
  })

  it('keeps a shared process in which two clients get the lock at once', () => {
    const lock = lockOf({
      'mine.sim.ts': `import { Redis } from 'ioredis'
const redis = new Redis('redis://redis')
let holders = 0
export const acquire = async (name) => {
  if (holders === 0 && (await redis.set(name, '1', 'PX', 10_000, 'NX')) !== 'OK') return false
  return (holders += 1)
}
export const release = async () => {
  if (--holders === 0) await redis.del('lock')
}`,
    })
    const { verdictOf } = play(lock, { clients: 3, rounds: 2, workload: { clientsPerProcess: 3 } })
    expect(verdictOf('exclusion/effect')).toBe('violated')
  })

  it.each([
    [
      'in a hash that counts attempts first',
      "redis.call('hincrby', KEYS[1], 'tries', 1) return redis.call('hsetnx', KEYS[1], 'owner', ARGV[1])",
      "if redis.call('hget', KEYS[1], 'owner') == ARGV[1] then return redis.call('hdel', KEYS[1], 'owner') end return 0",
      "export const locksim = { key: 'lock', field: 'owner' }",
    ],
    [
      'in a set to which failed attempts are added for a moment',
      "redis.call('sadd', KEYS[1], ARGV[1]) if redis.call('scard', KEYS[1]) == 1 then return 1 end redis.call('srem', KEYS[1], ARGV[1]) return 0",
      "return redis.call('srem', KEYS[1], ARGV[1])",
      '',
    ],
  ])('is its own to release %s', (_, take, free, more) => {
    const source = `import { Redis } from 'ioredis'
import { randomUUID } from 'node:crypto'
const redis = new Redis('redis://redis')
export const acquire = async (name) => {
  const id = randomUUID()
  return (await redis.eval(\`${take}\`, 1, name, id)) === 1 && { name, id }
}
export const release = ({ name, id }) => redis.eval(\`${free}\`, 1, name, id)
${more}`
    const { verdictOf } = play(lockOf({ 'mine.sim.ts': source }), { clients: 3, rounds: 2 })
    expect(verdictOf('ownership')).toBe('held')
  })

  it('is granted by a majority, whatever its key holds and is called', () => {
    const source = `import { Redis } from 'ioredis'
import { randomUUID } from 'node:crypto'
const servers = ['a', 'b', 'c'].map((host) => new Redis({ host }))
const TAKE = "if redis.call('exists', KEYS[1]) == 1 then return 0 end redis.call('hset', KEYS[1], 'owner', ARGV[1]) redis.call('pexpire', KEYS[1], 10000) return 1"
const FREE = "if redis.call('hget', KEYS[1], 'owner') == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"
const keyOf = (name) => \`\${name}:\${new Date().toISOString().slice(0, 10)}\`
export const acquire = async (name) => {
  const held = { key: keyOf(name), id: randomUUID() }
  const votes = await Promise.all(servers.map((redis) => redis.eval(TAKE, 1, held.key, held.id)))
  if (votes.filter((vote) => vote === 1).length >= 2) return held
  await release(held)
  return false
}
export const release = ({ key, id }) => Promise.all(servers.map((redis) => redis.eval(FREE, 1, key, id)))`
    const lock = lockOf({ 'mine.sim.ts': source })
    for (let seed = 0; seed < 10; seed++) {
      const { verdictOf } = play(lock, { clients: 3, rounds: 2, seed })
      expect([seed, verdictOf('exclusion/service')]).toEqual([seed, 'held'])
    }
  })

  it('lets clients share a process by default, or if its module says so', () => {
    expect(lockOf({ 'mine.sim.ts': keyLock() }).sharesProcess).toBe(true)
    const source = keyLock('export const locksim = { sharesProcess: false }')
    expect(lockOf({ 'mine.sim.ts': source }).sharesProcess).toBe(false)
  })

  it.each([
    [
      'SETNX and EXPIRE',
      '(await redis.setnx(name, token)) === 1 && (await redis.pexpire(name, 10_000)) === 1',
    ],
    [
      'a second attempt',
      "Date.now() % 60_000 > 21_000 && (await redis.set(name, token, 'PX', 10_000, 'NX')) === 'OK'",
    ],
  ])('has the lease that it is given, also with %s', (_, taken) => {
    const source = keyLock().replace(
      "(await redis.set(name, token, 'PX', 10_000, 'NX')) === 'OK'",
      taken,
    )
    expect(lockOf({ 'mine.sim.ts': source }).leaseMs({} as never)).toBe(10_000)
  })

  it('is taken from its holder by a client that writes the same value over it', () => {
    const source = `import { Redis } from 'ioredis'
const redis = new Redis('redis://redis')
export const acquire = async (name) => {
  if (await redis.exists(name)) return false
  return (await redis.set(name, '1', 'PX', 10_000)) && name
}
export const release = (name) => redis.del(name)`
    expect(play(lockOf({ 'mine.sim.ts': source }), { clients: 2 }).verdictOf('ownership')).toBe(
      'violated',
    )
  })

  it('is found under changing keys that contain the time', () => {
    const source = `import { Redis } from 'ioredis'
const redis = new Redis('redis://redis')
const keyOf = (name) => \`cron:\${name}:\${Math.floor(Date.now() / 10_000)}\`
export const acquire = async (name) => (await redis.set(keyOf(name), '1', 'PX', 8_000, 'NX')) && name
export const release = (name) => redis.del(keyOf(name))`
    const lock = lockOf({ 'mine.sim.ts': source })
    const { verdictOf } = play(lock, { clients: 2, rounds: 3, workload: { workMs: 6_000 } })
    expect(verdictOf('ownership')).toBe('violated')
  })

  it('gets a function to report a lost lock only if it declares one', () => {
    const source = keyLock().replace('async (name: string)', 'async (name: string, shared = false)')
    const lock = lockOf({
      'mine.sim.ts': source.replace(
        'const token',
        'if (shared !== false) throw new Error()\n  const token',
      ),
    })
    expect(play(lock).verdictOf('exclusion/effect')).toBe('held')
  })

  it('belongs to its holder while failed attempts write to the same key', () => {
    const source = `import { Redis } from 'ioredis'
import { randomUUID } from 'node:crypto'
const redis = new Redis('redis://redis')
const TAKE = \`if redis.call('hexists', KEYS[1], 'owner') == 1 then redis.call('hincrby', KEYS[1], 'missed', 1) return 0 end
redis.call('hset', KEYS[1], 'owner', ARGV[1]) redis.call('pexpire', KEYS[1], 10000) return 1\`
const FREE = "if redis.call('hget', KEYS[1], 'owner') == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"
export const acquire = async (name) => {
  const id = randomUUID()
  return (await redis.eval(TAKE, 1, name, id)) === 1 && { name, id }
}
export const release = ({ name, id }) => redis.eval(FREE, 1, name, id)`
    const { verdictOf } = play(lockOf({ 'mine.sim.ts': source }), { clients: 3, rounds: 2 })
    for (const guarantee of ['exclusion/service', 'ownership']) {
      expect([guarantee, verdictOf(guarantee)]).toEqual([guarantee, 'held'])
    }
  })

  it('can be one of several exports of a module', () => {
    const file = realModule({
      'mine.sim.ts': `${keyLock()
        .replace('export const acquire', 'const acquire')
        .replace('export const release', 'const release')}
export const locksim = { name: 'ours' }
export const good = { acquire, release }
export const bad = { acquire, release: ({ name }) => redis.del(name) }
export const half = { acquire }`,
    })
    const verdictOf = (name: string) => {
      const { lock } = loadRealLock('./mine.sim.ts', file, name)
      expect(lock.name).toBe('ours')
      return play(lock, { workload: { workMs: 11_000 } }).verdictOf('ownership')
    }
    expect([verdictOf('good'), verdictOf('bad')]).toEqual(['held', 'violated'])
    expect(() => loadRealLock('./mine.sim.ts', file)).toThrow(
      'choose one: ./mine.sim.ts#bad, ./mine.sim.ts#good',
    )
    expect(() => loadRealLock('./mine.sim.ts', file, 'god')).toThrow('(did you mean good?)')
    expect(() => loadRealLock('./mine.sim.ts', file, 'half')).toThrow('no function "release"')
  })

  it('is not affected by patches of another module', () => {
    lockOf({ 'mine.sim.ts': keyLock('Reflect.set(Array.prototype, "count", 1)') })
    const lock = lockOf({
      'other.sim.ts': keyLock(
        'if (Reflect.has(Array.prototype, "count")) throw new Error("patched")',
      ),
    })
    expect(lock.name).toBe('other')
  })

  it('keeps its own patches while a module of Node is created', () => {
    lockOf({ 'mine.sim.ts': keyLock("import 'reflect-metadata'") })
    const file = realModule({
      'program.cjs': `require('reflect-metadata')
require('node:zlib')
const found = typeof Reflect.getOwnMetadata
exports.acquire = () => console.log(found)
exports.release = () => undefined`,
    })
    expect(simulate(file).lines).toEqual(['function'])
  })

  it('prints without colours', () => {
    const file = realModule({
      'program.cjs': `exports.acquire = () => console.log('\\u001b[32m[Nest]\\u001b[39m taken')
exports.release = () => undefined`,
    })
    expect(simulate(file).lines).toEqual(['[Nest] taken'])
  })

  it('is observed to renew its lease', () => {
    const renewal = `setInterval(async () => { if (held) await redis.pexpire('lock', 10_000) }, 3_000)
let held = false
`
    const source = keyLock(renewal)
      .replace("=== 'OK' && {", "=== 'OK' && (held = true) && {")
      .replace('  redis.eval(', '  (held = false) || redis.eval(')
    const lock = lockOf({ 'renewing.sim.ts': source })
    expect(lock.holdMaxMs?.({} as never)).toBe(Infinity)
  })

  it('has the same run each time, whether or not it is traced, under all faults', () => {
    const lock = lockOf({ 'mine.sim.ts': keyLock() })
    for (const { name } of faultClasses) {
      const plan = drawPlan(lock, 7, { under: name })
      if ('skip' in plan) continue
      const { hash } = run(plan, { algorithm: lock })
      expect([name, run(plan, { algorithm: lock, record: () => undefined }).hash]).toEqual([
        name,
        hash,
      ])
    }
  })

  it('shows the line of its own that sent each request, also of those that waited for the connection', () => {
    const lock = lockOf({ 'mine.sim.ts': keyLock() })
    const lines: TraceEvent[] = []
    const plan = parsePlan({ format: 'locksim-plan/1', algorithm: 'mine', clients: 1 })
    run(plan, { algorithm: lock, record: (event) => lines.push(event) })
    const sources = lines.flatMap((event) =>
      event.kind === 'request-sent' && event.source !== undefined ? [event.source] : [],
    )
    expect(sources.filter((line) => line !== 'mine.sim.ts:4')).toEqual([
      'mine.sim.ts:9',
      'mine.sim.ts:12',
    ])
  })

  it('shows until when the server grants it', () => {
    const lock = lockOf({ 'mine.sim.ts': keyLock() })
    const lines: TraceEvent[] = []
    const plan = parsePlan({ format: 'locksim-plan/1', algorithm: 'mine', clients: 1, rounds: 1 })
    run(plan, { algorithm: lock, record: (event) => lines.push(event) })
    const [granted, ...others] = lines.filter(({ kind }) => kind === 'server-granted')
    // The key expires in the ms after its TTL of 10 s.
    const untilMs = Math.floor(granted?.atMs ?? 0) + 10_001
    expect(granted).toMatchObject({ node: 'redis', hold: 'client-1#1', untilMs })
    expect(others).toEqual([])
  })
})

describe('the process of real code', () => {
  const counting = `
let calls = 0
export const work = async () => console.log('call', ++calls)
`

  it('has its own modules, and new ones after a crash', () => {
    const lock = lockOf({ 'counting.sim.ts': keyLock(counting) })
    const crash = { kind: 'crash' as const, node: 'client-1', at: 3_500, forMs: 1_000 }
    const { facts } = play(lock, { rounds: 3, workload: { thinkMs: 2_400 }, faults: [crash] })
    const notes = notesOf(facts).filter((note) => note.includes('call'))
    const of = (client: string) => notes.filter((note) => note.startsWith(client))
    expect(of('client-1')).toEqual(['client-1: call 1', 'client-1: call 2', 'client-1: call 1'])
    expect(of('client-2')).toEqual(['client-2: call 1', 'client-2: call 2', 'client-2: call 3'])
  })

  it('is shared by the clients in it', () => {
    const lock = lockOf({ 'counting.sim.ts': keyLock(counting) })
    const { facts } = play(lock, { workload: { clientsPerProcess: 2 } })
    const calls = notesOf(facts).map((note) => note.replace(/^.*: /, ''))
    expect(calls.toSorted()).toEqual(['call 1', 'call 2'])
  })

  it.each([
    ['a promise that nobody looks after', `Promise.reject(new Error('lost in space'))`],
    ['an exception in a timer', `setTimeout(() => { throw new Error('lost in space') }, 1)`],
    [
      'an async function that fails later',
      `(async () => { await 0; throw new Error('lost in space') })()`,
    ],
  ])('ends with %s, and is started again', (_what, failing) => {
    const lock = lockOf({
      'failing.sim.ts': keyLock(`let failed = false
export const work = async () => { if (failed) return; failed = true; ${failing}; await new Promise((done) => setTimeout(done, 50)) }`),
    })
    const { facts } = play(lock, { clients: 1, horizonMs: 500 })
    const kinds = facts.flatMap((fact) =>
      fact.kind === 'crashed'
        ? [`crashed: ${fact.why}`]
        : fact.kind === 'restarted'
          ? [fact.kind]
          : [],
    )
    expect(kinds.slice(0, 2)).toEqual(['crashed: Error: lost in space', 'restarted'])
  })

  it.each([
    ['caught at once', `Promise.reject(new Error('x')).catch(() => undefined)`],
    ['caught by await', `try { await (async () => { await 0; throw new Error('x') })() } catch {}`],
    ['collected', `await Promise.allSettled([Promise.reject(new Error('x'))])`],
  ])('continues after a rejection that is %s', (_what, failing) => {
    const lock = lockOf({
      'fine.sim.ts': keyLock(`export const work = async () => { ${failing} }`),
    })
    expect(play(lock).facts.some(({ kind }) => kind === 'crashed')).toBe(false)
  })
})

describe('a module can report', () => {
  it('that a lock is lost, so that its client stops', () => {
    const source = keyLock(`export const lose = 1`).replace(
      'async (name: string) => {',
      `async (name: string, lost: (why: string) => void) => { setTimeout(() => lost('a friend said so'), 40)`,
    )
    const { facts } = play(lockOf({ 'losing.sim.ts': source }), { clients: 1 })
    expect(facts.find(({ kind }) => kind === 'lost')).toMatchObject({
      hold: 'client-1#1',
      why: 'a friend said so',
    })
  })

  it('a fencing token and an end of validity', () => {
    const source = keyLock(`let count = 0
export const token = () => ++count
export const validUntil = () => Date.now() + 9_000`)
    const { facts } = play(lockOf({ 'telling.sim.ts': source }), { clients: 1, rounds: 2 })
    const grants = facts.filter((fact) => fact.kind === 'granted')
    expect(grants.map((grant) => grant.token)).toEqual([1, 2])
    for (const { atMs, validUntilMs } of grants) {
      expect(validUntilMs).toBe(Math.floor(atMs) + 9_000)
    }
  })

  it('how several clients in one process disturb each other', () => {
    const source = keyLock()
      .replace('const redis', 'let token = ""\nconst redis')
      .replace('const token = randomUUID()', 'token = randomUUID()')
      .replace('{ name, token }: { name: string; token: string }', '{ name }: { name: string }')
    const lock = lockOf({ 'sharing.sim.ts': source })
    const pause = { kind: 'pause' as const, node: 'client-1', at: 50, forMs: 10_000 }
    const plan = { workload: { clientsPerProcess: 2 }, faults: [pause] }
    expect(play(lock, plan).verdictOf('ownership')).toBe('violated')
    expect(play(lock, { faults: [pause] }).verdictOf('ownership')).toBe('held')
    expect(play(lockOf({ 'mine.sim.ts': keyLock() }), plan).verdictOf('ownership')).toBe('held')
  })
})

describe('a request of one of several clients in a process', () => {
  it.each(['redlock-4', 'redis-lock', 'redis-semaphore-mutex'])(
    'is known to be theirs, whatever queues the package %s has',
    (name) => {
      const path = `test/packages/${name}.sim.ts`
      const { lock } = loadRealLock(path, join(PACKAGE_FOLDER, path))
      const crash = { kind: 'crash' as const, node: 'redis-1', at: 300, forMs: 2_000 }
      for (let seed = 0; seed < 6; seed++) {
        const faults = seed % 2 === 0 || lock.needs.redis === 1 ? [] : [crash]
        const workload = { clientsPerProcess: 2, startMs: [0, 5, 9], workMs: 50, thinkMs: 0 }
        const { verdictOf } = play(lock, { seed, clients: 4, rounds: 3, workload, faults })
        expect(verdictOf('ownership')).toBe('held')
      }
    },
  )
})
