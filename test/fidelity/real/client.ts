/** A separate Node process. It runs the unmodified module of a lock, and its clients use it like simulated ones. */

import { setTimeout as sleep } from 'node:timers/promises'
import { createJiti } from 'jiti'
import type { Fact } from '#sim'
import { splitReference } from '../../../runs/engine/plan/reference.ts'
import type { Answer, Job, Saying } from './job.ts'
import { answerLookups, redirectConnections } from './redirect.ts'

/** The exports of the module. */
interface LockModule {
  acquire(name: string, lost: (why?: unknown) => void): unknown
  release(held: unknown): unknown
  token?(held: unknown): number
  validUntil?(held: unknown): number
}

/** The same for a job queue. */
interface QueueModule {
  add(name: string): unknown
  register(handler: () => Promise<void>): unknown
}

const job = JSON.parse(process.argv[2] ?? '') as Job

/** Shifts `Date.now`, but not `new Date()`: the clock of the machine is shared with all other processes. */
const shiftClock = (offsetMs: number): void => {
  const { now } = Date
  Date.now = () => now() + offsetMs
}

const waiting = new Map<number, (value: number) => void>()
let lastNumber = 0

/** Sends a message and waits for the answer, so that all processes see everything in the same order. */
const say = (client: string, saying: Saying): Promise<number> =>
  new Promise((resolve) => {
    const number = ++lastNumber
    waiting.set(number, resolve)
    process.send?.({ ...saying, client, number })
  })

const grantedFact = (lock: LockModule, hold: string, held: unknown): Fact => ({
  kind: 'granted',
  hold,
  ...(lock.token === undefined ? {} : { token: lock.token(held) }),
})

/** Takes the lock, works and releases it. Returns whether it got the lock. */
const takeTurn = async (lock: LockModule, client: string, hold: string): Promise<boolean> => {
  const state = (fact: Fact): Promise<number> => say(client, { fact })
  await state({ kind: 'acquiring', hold })
  const lost = (why?: unknown): void => void state({ kind: 'lost', hold, why: String(why) })
  const held = await (async () => lock.acquire(job.lock, lost))().catch(() => undefined)
  if (!held) {
    await state({ kind: 'denied', hold })
    return false
  }
  await state(grantedFact(lock, hold, held))
  const expire = (): void => void state({ kind: 'validity-ended', hold })
  const validity = lock.validUntil && setTimeout(expire, lock.validUntil(held) - Date.now())
  const value = await say(client, { read: hold })
  await sleep(job.workload.workMs)
  await say(client, { write: hold, value: value + 1 })
  clearTimeout(validity)
  await state({ kind: 'releasing', hold })
  const outcome = await (async () => lock.release(held))().then(
    () => 'ok' as const,
    () => 'unknown' as const,
  )
  await state({ kind: 'released', hold, outcome })
  return true
}

const runClient = async (lock: LockModule, client: string, startMs: number): Promise<void> => {
  await sleep(startMs)
  for (let round = 0, attempt = 1; round < job.rounds; attempt++) {
    if (await takeTurn(lock, client, `${client}#${attempt}`)) {
      round++
      await sleep(job.workload.thinkMs)
    } else await sleep(job.workload.retryMs)
  }
  await say(client, { fact: { kind: 'finished' } })
}

const ADD_EVERY_MS = 300

/** The worker that starts last is the producer, too. It goes on until the run is ended from outside. */
const runWorker = async (queue: QueueModule, client: string, startMs: number): Promise<void> => {
  let attempts = 0
  const handler = async (): Promise<void> => {
    const hold = `${client}#${++attempts}`
    await say(client, { fact: { kind: 'granted', hold } })
    await sleep(job.workload.workMs)
    await say(client, { fact: { kind: 'releasing', hold } })
  }
  setTimeout(() => queue.register(handler), startMs)
  if (startMs !== job.workload.startMs.at(-1)) return
  for (;;) {
    await queue.add(job.lock)
    await sleep(ADD_EVERY_MS)
  }
}

answerLookups(job.hosts)
redirectConnections(job.hosts)
process.on('message', ({ number, value }: Answer) => {
  waiting.get(number)?.(value)
  waiting.delete(number)
})
const { path, exportName } = splitReference(job.file)
const exports = await createJiti(import.meta.url).import<Record<string, unknown>>(path)
const lock = (exportName === undefined ? exports : exports[exportName]) as LockModule | QueueModule
await Promise.all(job.clients.map(({ name }) => say(name, { ready: true })))
// Only now, so that the wait for other processes, which a simulated run does not have, has no effect on the lock.
shiftClock(job.offsetMs)
await Promise.all(
  job.clients.map(({ name, startMs }) =>
    'acquire' in lock ? runClient(lock, name, startMs) : runWorker(lock, name, startMs),
  ),
)
