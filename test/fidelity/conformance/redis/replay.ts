/** Replays a recording on the model: the same requests at the same times, and the data that clients receive. */

import type { Reply } from '../../../../sim/kernel/reply.ts'
import { redis } from '../../../../sim/services/redis/redis.ts'
import type { RedisRequest } from '../../../../sim/services/redis/requests.ts'
import type { Entry, RedisOptions } from '../../../../sim/services/redis/state.ts'
import type { PeerMessage } from '../../../../sim/services/redis/stream.ts'
import type { Connection, Input, Outbox } from '../../../../sim/services/service.ts'
import { compareAnswers } from '../comparison.ts'
import type { Difference } from '../comparison.ts'
import { ALL_KEYS, heardIn, nameOfStep, RECOVERY_MS, SNAPSHOT_MS, SWEEP_MS } from './steps.ts'
import type { Found, Heard, Recording, Said, Step } from './steps.ts'
import { plainOf, withoutChance } from './wire.ts'

interface Message {
  readonly from: number
  readonly to: number
  readonly body: PeerMessage
}

/**
 * A real server counts whole ms only, and ends a wait of n ms when more than n have passed. Here each input comes a little earlier in its
 * ms than the one before it, which has the same effect.
 */
const EARLIER_MS = 1 / 4096

const foundIn = (key: string, { value, expiresAtMs }: Entry): Found => {
  const stamp = expiresAtMs === Infinity ? -1 : expiresAtMs
  if (typeof value === 'string') return [key, 'string', stamp, value]
  if (!('type' in value)) return [key, 'list', stamp, value]
  if (value.type === 'hash') {
    return [key, 'hash', stamp, value.fields.map(({ field, value: text }) => [field, text])]
  }
  if (value.type === 'set') return [key, 'set', stamp, value.members]
  if (value.type === 'stream')
    throw new Error('streams are compared byte by byte, in redis-protocol')
  return [key, 'zset', stamp, value.members.map(({ member, score }) => [member, score])]
}

/** The servers of the model, between which messages take no time. */
class ModelGroup {
  private ms: number
  private inputs = 0
  private readonly states
  private readonly views
  private readonly connections = new Map<string, Connection>()
  private underway: Message[] = []
  private readonly cutOff = new Map<number, 'holds' | 'breaks'>()
  private heard: Heard[] = []
  private step: Step = { passMs: 0 }
  private stepStartMs: number

  constructor(size: number, startMs: number, options: Partial<RedisOptions>) {
    this.ms = startMs
    this.stepStartMs = startMs
    this.states = Array.from({ length: size }, (_, index) =>
      redis.create({
        index,
        size,
        options: { ...redis.options, ...options },
        choice: { stream: () => ({ pick: () => 0 }) },
        wallMs: () => startMs,
      }),
    )
    this.views = this.states.map((state) => redis.view(state))
    this.states.forEach((_, index) => this.feed(index, { kind: 'tick' }))
    this.deliver()
  }

  take(step: Step): readonly Heard[] {
    this.heard = []
    this.step = step
    this.stepStartMs = this.ms
    if ('request' in step) this.ask(step.client, step.server, step.request)
    else if ('passMs' in step) this.pass(step.passMs)
    else if ('jumpMs' in step) {
      this.pass(SWEEP_MS)
      this.ms += step.jumpMs
      this.stepStartMs = this.ms
      this.tick()
      this.pass(SWEEP_MS)
    } else if ('leaves' in step) this.leave(step.leaves)
    else if ('cutOff' in step) this.cut(step.cutOff, step.how)
    else if ('heals' in step) {
      this.cutOff.delete(step.heals)
      this.deliver()
      this.pass(RECOVERY_MS)
    } else if ('promotes' in step) this.feed(step.promotes, { kind: 'promote' })
    else {
      this.feed(step.follows, { kind: 'demote', leader: step.leader })
      this.deliver()
      this.pass(RECOVERY_MS)
    }
    this.deliver()
    return this.heard
  }

  losePower(shutsDown: boolean): void {
    if (shutsDown) for (const state of this.states) redis.shutDown?.(state)
    this.feed(0, { kind: 'crash' })
    this.feed(0, { kind: 'restart' })
  }

  /** Removes the keys that have expired since they were found. */
  living(found: readonly (readonly Found[])[]): readonly (readonly Found[])[] {
    return found.map((keys) =>
      keys.filter(([, , expiresAtMs]) => expiresAtMs < 0 || expiresAtMs >= this.ms),
    )
  }

  /** All keys that the clients of each server can see. */
  found(): readonly (readonly Found[])[] {
    return this.views.map((view) =>
      ALL_KEYS.flatMap((key) => {
        const entry = view.peek(key)
        return entry === undefined || entry.expiresAtMs < this.ms ? [] : [foundIn(key, entry)]
      }),
    )
  }

  private feed(server: number, input: Input<RedisRequest, PeerMessage>): void {
    const state = this.states[server]
    if (state === undefined) throw new Error(`there is no server ${server}`)
    const nowMs = this.ms + 1 - ++this.inputs * EARLIER_MS
    redis.step(state, input, nowMs, this.outboxOf(server))
  }

  private outboxOf(server: number): Outbox {
    const hear = ({ client, number }: Connection, said: Said): void => {
      if (this.connections.get(`${client} ${server}`)?.number !== number) return
      const afterMs = this.ms - this.stepStartMs
      this.heard.push(heardIn(this.step, Number(client), server, afterMs, said))
    }
    return {
      reply: ({ connection, body }, reply: Reply<unknown>) => {
        const answer = plainOf(reply)
        hear(connection, { answer: withoutChance(body as RedisRequest, answer) })
      },
      push: (connection, channel, message) =>
        hear(connection, { channel, message: String(message) }),
      peer: (to, body) => this.underway.push({ from: server, to, body: body as PeerMessage }),
      close: (connection) => {
        hear(connection, { closed: true })
        this.connections.delete(`${connection.client} ${server}`)
      },
      changed: () => undefined,
      fact: () => undefined,
    }
  }

  private connectionTo(client: number, server: number): Connection {
    const name = `${client} ${server}`
    const known = this.connections.get(name)
    if (known !== undefined) return known
    const connection = { client: `${client}`, number: this.inputs }
    // Client libraries send a command when they connect.
    this.send(connection, server, { op: 'exists', keys: [] })
    this.connections.set(name, connection)
    return connection
  }

  private ask(client: number, server: number, body: RedisRequest): void {
    this.send(this.connectionTo(client, server), server, body)
  }

  private send(connection: Connection, server: number, body: RedisRequest): void {
    const { client } = connection
    const origin = { client, hold: `${client}#1`, activity: 'acquiring' } as const
    this.feed(server, { kind: 'request', connection, body, origin })
  }

  private leave(client: number): void {
    for (const [name, connection] of this.connections) {
      if (connection.client !== `${client}`) continue
      this.connections.delete(name)
      this.feed(Number(name.split(' ')[1]), { kind: 'closed', connection })
    }
  }

  private cut(server: number, how: 'holds' | 'breaks'): void {
    this.cutOff.set(server, how)
    if (how === 'holds') return
    this.states.forEach((_, other) => {
      if (other === server) return
      this.feed(other, { kind: 'peer-closed', from: server })
      this.feed(server, { kind: 'peer-closed', from: other })
    })
  }

  /** Delivers the messages that were sent so far; the answers to them are delivered next time. */
  private deliver(): void {
    const held: Message[] = []
    for (let next = this.underway.shift(); next !== undefined; next = this.underway.shift()) {
      const conditions = [this.cutOff.get(next.from), this.cutOff.get(next.to)]
      if (conditions.includes('breaks')) continue
      if (conditions.includes('holds')) held.push(next)
      else this.feed(next.to, { kind: 'peer', from: next.from, body: next.body })
    }
    this.underway = held
  }

  private tick(): void {
    this.states.forEach((_, index) => this.feed(index, { kind: 'tick' }))
    this.deliver()
  }

  private pass(ms: number): void {
    const untilMs = this.ms + ms
    for (;;) {
      const wakeMs = Math.min(...this.states.map((state) => redis.wakeAtMs(state)))
      if (Math.ceil(wakeMs) > untilMs) break
      this.ms = Math.max(Math.ceil(wakeMs), this.ms)
      this.tick()
    }
    this.ms = untilMs
  }
}

/** The received data by connection, each in its order. The order between connections is not compared. */
const byConnection = (heard: readonly Heard[]): ReadonlyMap<string, readonly Heard[]> => {
  const all = new Map<string, Heard[]>()
  for (const each of heard) {
    const where = String(each.on)
    const known = all.get(where)
    if (known === undefined) all.set(where, [each])
    else known.push(each)
  }
  return all
}

const answerIn = (heard: Heard | undefined): unknown =>
  heard !== undefined && 'answer' in heard && heard.afterMs === undefined ? heard.answer : heard

/** The first difference between the data that clients received from the real servers and from the model. */
const compareHeard = (
  index: number,
  name: string,
  real: readonly Heard[],
  model: readonly Heard[],
): Difference | undefined => {
  const [theirs, ours] = [byConnection(real), byConnection(model)]
  for (const where of new Set([...theirs.keys(), ...ours.keys()])) {
    const [expected, given] = [theirs.get(where) ?? [], ours.get(where) ?? []]
    for (let at = 0; at < Math.max(expected.length, given.length); at++) {
      const difference = compareAnswers(index, name, answerIn(expected[at]), answerIn(given[at]))
      if (difference !== undefined) return difference
    }
  }
  return undefined
}

/**
 * Compares the data after a power cut. With `everysec` the model has the worst case: it may have lost more of the last writes than the real
 * server, but not fewer.
 */
const replayPowerCut = ({ startMs, steps, found, persistence, shutsDown = false }: Recording) => {
  const group = new ModelGroup(1, startMs, {
    persistence: persistence ?? 'always',
    snapshotMs: SNAPSHOT_MS,
  })
  const history = [group.found()]
  for (const step of steps) {
    group.take(step)
    history.push(group.found())
  }
  group.losePower(shutsDown)
  const [real, model] = [found, group.found()].map((each) => JSON.stringify(each))
  const known = history.map((each) => JSON.stringify(group.living(each)))
  const first = known.indexOf(String(model))
  if (
    persistence === 'everysec' &&
    !shutsDown &&
    first >= 0 &&
    first <= known.lastIndexOf(String(real))
  ) {
    return undefined
  }
  return compareAnswers(steps.length - 1, 'keys after a power cut', found, group.found())
}

/** The first difference between a recording and the model. */
export const replay = (recording: Recording): Difference | undefined => {
  const { servers, startMs, steps, found, persistence } = recording
  if (persistence !== undefined) return replayPowerCut(recording)
  const group = new ModelGroup(servers, startMs, {
    replication: servers > 1 ? 'asynchronous' : 'none',
  })
  for (const [index, step] of steps.entries()) {
    const difference = compareHeard(index, nameOfStep(step), step.heard ?? [], group.take(step))
    if (difference !== undefined) return difference
  }
  const ours = group.found()
  for (const [server, theirs] of found.entries()) {
    const name = `keys of server ${server}`
    const difference = compareAnswers(steps.length - 1, name, theirs, ours[server])
    if (difference !== undefined) return difference
  }
  return undefined
}
