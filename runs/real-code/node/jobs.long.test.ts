/** Several jobs in one process: each request and each grant belongs to the job that made it, however the jobs wait. */

import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import type { TraceEvent } from '#sim'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { PACKAGE_FOLDER } from '../../files/version.ts'
import { parsePlan } from '../../engine/plan/plan.ts'
import type { PlanInput } from '../../engine/plan/plan.ts'
import { run } from '../../engine/runner/runner.ts'
import '../../user-code/load/node-host.ts'
import { loadRealLock } from '../adapter/load-real-lock.ts'

/**
 * A lock with the token `job-1` for the first call of acquire, and so on. `waiting` defines `wait(again)`, which a refused
 * job calls, and `wake()`, which each release and a timer call. The twin deletes without comparing.
 */
const sourceOf = (waiting: string, options = '{}'): string => `const { Redis } = require('ioredis')
const { EventEmitter } = require('node:events')
const redis = new Redis('redis://redis', ${options})
const FREE = "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"
let send = (...given) => redis.eval(...given)
${waiting}
setInterval(() => wake(), 400)
let jobs = 0
const lockWith = (script) => ({
  acquire: () => new Promise((resolve) => {
    const token = 'job-' + ++jobs
    const again = () => redis.set('lock', token, 'PX', 1000, 'NX', (_, ok) => (ok ? resolve(token) : wait(again)))
    again()
  }),
  release: async (token) => {
    await send(script, 1, 'lock', token)
    wake()
  },
})
exports.sound = lockWith(FREE)
exports.twin = lockWith("return redis.call('del', KEYS[1])")
exports.locksim = { sharesProcess: true, renews: false }`

const EMITTER = `const bus = new EventEmitter()
const wait = (again) => bus.on('free', function listener() { bus.off('free', listener); again() })`

/** Ways to wait in which each request can be followed. */
const FOLLOWED = {
  'callbacks of a client library': `const { createClient } = require('redfour/node_modules/redis')
let blocked = createClient('redis://redis')
const wait = (again) => blocked.blpop('never', 0, again)
const wake = () => { const old = blocked; blocked = createClient('redis://redis'); old.end(true) }`,
  'events of an emitter': `${EMITTER}
const wake = () => bus.emit('free')`,
  promises: `let open, free = new Promise((resolve) => (open = resolve))
const wait = (again) => free.then(again)
const wake = () => { open(); free = new Promise((resolve) => (open = resolve)) }`,
  timers: `const wait = (again) => setTimeout(again, 400)
const wake = () => undefined`,
  'events of an EventTarget': `const bus = new EventTarget()
const wait = (again) => bus.addEventListener('free', { handleEvent() { bus.removeEventListener('free', this); again() } })
const wake = () => bus.dispatchEvent(new Event('free'))`,
  'abort signals': `let free = new AbortController()
const wait = (again) => free.signal.addEventListener('abort', again, { once: true })
const wake = () => { const old = free; free = new AbortController(); old.abort() }`,
  'messages of a subscriber of ioredis': `const subscriber = redis.duplicate()
subscriber.subscribe('free')
const wait = (again) => subscriber.once('message', again)
const wake = () => redis.publish('free', '')`,
  'listeners of a subscriber of node-redis': `const subscriber = require('redis').createClient({ url: 'redis://redis' })
const ready = subscriber.connect().then(() => subscriber.subscribe('free', () => undefined))
const wait = (again) => ready.then(() => {
  const listener = () => { subscriber.unsubscribe('free', listener); again() }
  subscriber.subscribe('free', listener)
})
const wake = () => redis.publish('free', '')`,
  'a subscriber that the first job has opened': `${EMITTER}
let subscriber
const wake = () => redis.publish('free', '')
bus.on('newListener', () => {
  if (subscriber !== undefined) return
  subscriber = redis.duplicate().on('message', () => bus.emit('free'))
  subscriber.subscribe('free')
})`,
}

/** The newest job is called first, so that the oldest one is a wrong guess. */
const LIST = `const waiting = []
const wait = (again) => waiting.unshift(again)
const callAll = () => waiting.splice(0).forEach((again) => again())`

/** Ways to wait in which a job's callback runs in code of another job, or of none. */
const LISTS = {
  'a release or a timer': `${LIST}
const wake = callAll`,
  'a subscriber': `${LIST}
redis.duplicate().on('message', callAll).subscribe('free')
const wake = () => redis.publish('free', '')`,
}

/** The work takes longer than the lease. */
const OVERDUE = { workMs: 1_500 }

const play = (algorithm: AnyLock, input: Partial<PlanInput>) => {
  const events: TraceEvent[] = []
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: algorithm.name,
    clients: 3,
    rounds: 1,
    ...input,
    workload: { clientsPerProcess: 3, startMs: [0, 20, 40], ...input.workload },
  })
  const { verdicts } = run(plan, { algorithm, record: (event) => events.push(event) })
  const nodesOf = (kind: string): readonly string[] =>
    events.filter((event) => event.kind === kind).map(({ node }) => node)
  const jobs = nodesOf('acquiring')
  /** For each request with a token: the client that it is attributed to, and the one whose token it has. */
  const requests = events.flatMap((event) => {
    if (event.kind !== 'request-sent') return []
    const [, job] = /job-(\d+)/.exec(JSON.stringify(event.body)) ?? []
    return job === undefined ? [] : [{ sender: event.node, owner: jobs[Number(job) - 1] }]
  })
  const ownership = verdicts.find(({ guarantee }) => guarantee === 'ownership')
  return { events, requests, ownership, holders: nodesOf('granted') }
}

type Played = ReturnType<typeof play>

const locksOf = (source: string) => {
  const file = realModule({ 'waits.sim.cjs': source })
  return (name: 'sound' | 'twin'): AnyLock => loadRealLock(file, file, name).lock
}

const expectOwnRequests = ({ requests }: Played): void => {
  expect(new Set(requests.map(({ owner }) => owner)).size).toBe(3)
  expect(requests.map(({ sender }) => sender)).toEqual(requests.map(({ owner }) => owner))
}

/** Runs the lock and its twin with work that outlasts the lease, and checks their verdicts. */
const expectVerdicts = (source: string): readonly Played[] => {
  const lockOf = locksOf(source)
  const sound = play(lockOf('sound'), { workload: OVERDUE })
  const twin = play(lockOf('twin'), { workload: OVERDUE })
  expect([sound.ownership?.verdict, twin.ownership?.verdict]).toEqual(['held', 'violated'])
  const [first, second] = twin.holders
  expect(JSON.stringify(twin.ownership)).toContain(`${first} released the lock that ${second} held`)
  return [sound, twin]
}

describe('a request of one of several jobs in a process', () => {
  it.each(Object.entries(FOLLOWED))('is its own if it waits with %s', (_how, waiting) => {
    for (const played of expectVerdicts(sourceOf(waiting))) expectOwnRequests(played)
  })

  it('is its own in an automatic pipeline with those of other jobs', () => {
    const source = sourceOf(FOLLOWED['events of an emitter'], '{ enableAutoPipelining: true }')
    for (const played of expectVerdicts(source)) expectOwnRequests(played)
  })

  it.each([
    ['the module', 'listen()'],
    [
      'a job that is still waiting',
      'redis.set = ((set) => (...given) => { if (jobs === 1) listen(); return set(...given) })(redis.set.bind(redis))',
    ],
  ])('is its own if it is sent by a listener for all jobs, which %s has added', (_, setUp) => {
    const lockOf = locksOf(
      sourceOf(`const bus = new EventEmitter()
const listen = () => bus.listenerCount('send') > 0 || bus.on('send', (given, done) => redis.eval(...given).then(done))
send = (...given) => new Promise((done) => bus.emit('send', given, done))
const wait = (again) => setTimeout(again, 400)
const wake = () => undefined
${setUp}`),
    )
    // The client in the other process has the lock first, so the first job of the shared one has to wait.
    const workload = { clientsPerProcess: 2, startMs: [20, 110, 0], workMs: 100 }
    const { ownership, holders } = play(lockOf('sound'), { workload })
    expect(holders).toEqual(['client-3', 'client-2', 'client-1'])
    expect(ownership?.verdict).toBe('held')
  })

  it('is its own in redfour, whose jobs wait for one subscriber', () => {
    const path = 'test/packages/redfour.sim.ts'
    const { lock } = loadRealLock(path, join(PACKAGE_FOLDER, path))
    const at = { node: 'client-1', event: 'read-returned' } as const
    const { ownership } = play(lock, {
      workload: { clientsPerProcess: 2, startMs: [0, 0, 0] },
      faults: [{ kind: 'clock', node: 'redis', at, jumpMs: 9_900 }],
    })
    expect(lock.sharesProcess).toBe(true)
    expect(ownership?.verdict).toBe('held')
  })
})

describe('a listener of a job', () => {
  it('sees the AsyncLocalStorage of the emitter, and can change it, as in Node', () => {
    const lockOf = locksOf(
      sourceOf(`const storage = new (require('node:async_hooks').AsyncLocalStorage)()
const bus = new EventEmitter()
const wait = (again) => storage.run('job', () => bus.once('free', () => {
  console.log('listener sees', storage.getStore())
  storage.enterWith('listener')
  again()
}))
const wake = () => storage.run('emitter', () => bus.emit('free') && console.log('emitter sees', storage.getStore()))`),
    )
    const played = play(lockOf('sound'), { workload: { workMs: 100 } })
    const notes = played.events.flatMap((event) => (event.kind === 'note' ? [event.text] : []))
    expect(notes.slice(0, 3)).toEqual([
      'listener sees emitter',
      'listener sees listener',
      'emitter sees listener',
    ])
    expectOwnRequests(played)
  })
})

describe('a grant for a callback in a list', () => {
  it.each(Object.entries(LISTS))(
    'belongs to the job whose acquire returns it, if %s calls the list',
    (_who, waiting) => {
      expectVerdicts(sourceOf(waiting))
    },
  )

  it('is not taken from its job by another one that returns it too', () => {
    const source = sourceOf(`let shared
redis.set = ((set) => (...given) => {
  const done = given.pop()
  shared ??= set(...given).finally(() => setTimeout(() => (shared = undefined), 50))
  shared.then((ok) => done(null, ok))
})(redis.set.bind(redis))
${FOLLOWED.timers}`)
    const workload = { startMs: [1, 0], workMs: 100 }
    const { events } = play(locksOf(source)('twin'), { clients: 2, workload })
    const grants = events.flatMap((event) => (event.kind === 'service-granted' ? [event.hold] : []))
    expect(grants).toEqual(['client-2#1'])
  })
})
