/** Plays a sequence on real servers, and records what each client receives. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { Party } from './batches.ts'
import { Connection, Sessions } from './connection.ts'
import type { Session } from './connection.ts'
import { parseRequest } from './requests.ts'
import type { Ensemble } from './servers.ts'
import { certain, CLIENTS, FUTILE, isInTouch, TICK_MS } from './steps.ts'
import type { Fault, RecordedStep, Step } from './steps.ts'
import { Watched } from './watched.ts'

/** How often clients send pings while something takes time. */
const PING_EVERY_MS = 100
/** Time limit for a refusal by a follower that is behind. It refuses a client at once, or only after it has caught up. */
const TURNED_AWAY_WITHIN_MS = 100
/** How soon a server notices that a client has closed its connection. */
const SERVER_NOTICES_WITHIN_MS = 3
const FOLLOWER_BEHIND_MS = 3
/** After the timeout, the leader needs at most one more tick. */
const EXPIRED_AFTER_TICKS = 2.5
/** How long the leader takes to delete empty containers. */
const CONTAINER_CHECK_TAKES_MS = 50

interface Client {
  readonly number: number
  connection: Connection | undefined
  /** The index of its server. */
  server: number
  session: Session | undefined
  lastZxid: bigint
  watched: Watched
  heard: unknown[]
}

type ClientStep = Extract<Step, { readonly client: number }>

const isRead = (text: string): boolean => /^(stat|get|ls) /.test(text)

const untilAfter = async (checkMs: number): Promise<void> =>
  sleep(checkMs + CONTAINER_CHECK_TAKES_MS - performance.now())

export class Play {
  private readonly recording: RecordedStep[] = []
  private startMs = 0
  private readonly sessions = new Sessions()
  private readonly clients: readonly Client[]
  private syncsMs: number[] = []
  private fault: Fault | 'none' = 'none'
  /** Clients whose changes wait on a server that cannot reach its leader. */
  private readonly waiting = new Map<number, Client>()
  private readonly ensemble: Ensemble
  private readonly party: Party
  private readonly base: string
  private readonly timeoutMs: number

  constructor(ensemble: Ensemble, party: Party, base: string, timeoutMs: number) {
    this.ensemble = ensemble
    this.party = party
    this.base = base
    this.timeoutMs = timeoutMs
    this.clients = Array.from({ length: CLIENTS }, (_, number) => ({
      number,
      connection: undefined,
      server: 0,
      session: undefined,
      lastZxid: 0n,
      watched: new Watched(),
      heard: [],
    }))
  }

  async run(sequence: readonly Step[]): Promise<readonly RecordedStep[]> {
    try {
      for (const client of this.clients) await this.attach(client, client.number)
      await this.clients[0]?.connection?.ask(parseRequest('create /', this.base), false)
      this.startMs = performance.now()
      if (sequence.some((step) => 'passes' in step)) {
        this.startMs = this.ensemble.nextContainerCheckMs()
        await this.whileWaiting(untilAfter(this.startMs))
      }
      await this.sync()
      for (const client of this.clients) client.heard = []
      for (const step of sequence) {
        if ('client' in step) {
          await this.takeOf(this.clients[step.client] as Client, step)
        } else if ('passes' in step) {
          await this.record(step, async () =>
            this.whileWaiting(untilAfter(this.ensemble.nextContainerCheckMs())),
          )
        } else await this.takeFault(step)
      }
      return numbered(this.recording, this.base)
    } finally {
      for (const { connection } of this.clients) {
        if (connection?.isOpen === true) void connection.ask({ op: 'close' }, false)
      }
    }
  }

  /** Performs a step, and waits until all clients have received its effects. `act` may return its time. */
  private async record(step: Step, act: () => Promise<unknown>): Promise<void> {
    const beganMs = performance.now()
    this.syncsMs = []
    const happenedMs = await act()
    await this.sync('does' in step && step.does === 'long silence' ? step.client : undefined)
    const heard: Record<number, readonly unknown[]> = {}
    for (const client of this.clients) {
      if (client.connection?.isOpen === false) {
        client.heard.push('closed')
        this.forget(client)
      }
      if (client.heard.length > 0) heard[client.number] = certain(step, client.heard)
      client.heard = []
    }
    const atMs = Math.round((typeof happenedMs === 'number' ? happenedMs : beganMs) - this.startMs)
    this.recording.push({ ...step, atMs, syncsMs: this.syncsMs, heard })
  }

  private async takeOf(client: Client, step: ClientStep): Promise<void> {
    const { connection } = client
    if ('asks' in step) {
      if (connection === undefined || !(step.asks.every(isRead) || this.mayChange(client))) return
      await this.record(step, async () => this.ask(client, step.asks))
      return
    }
    const isConnected = connection !== undefined
    // Time also passes for a client without a connection.
    if (step.does === 'attach' ? isConnected : !isConnected && !step.does.endsWith('silence'))
      return
    // Only requests are useful while there is no leader, or this client's server does not know it.
    const canConnect = isInTouch(this.fault, client.server) || step.does === 'drop'
    if (this.fault === 'leader is cut off' || !canConnect) return
    await this.record(step, async () => {
      switch (step.does) {
        case 'drop':
          this.forget(client)
          await connection?.close()
          return sleep(SERVER_NOTICES_WITHIN_MS)
        case 'close':
          await connection?.ask({ op: 'close' }, false)
          await connection?.ended
          client.session = undefined
          client.watched = new Watched()
          return undefined
        case 'attach':
          return this.attach(client, step.to ?? 0)
        case 'move': {
          this.forget(client)
          await this.attach(client, step.to ?? 0)
          if (step.late !== undefined) {
            const answer = await connection?.ask(parseRequest(step.late, this.base), false)
            client.heard.push(['late', answer ?? 'closed'])
          }
          return connection?.close()
        }
        default: {
          const isShort = step.does === 'silence'
          const forMs = isShort
            ? this.timeoutMs / 3
            : this.timeoutMs + EXPIRED_AFTER_TICKS * TICK_MS
          return this.whileWaiting(sleep(forMs), client.number)
        }
      }
    })
  }

  /**
   * Changes that wait for the leader must arrive in a certain order. The order is not certain for two clients of one
   * server, nor for two followers, because either may reach the leader first.
   */
  private mayChange(client: Client): boolean {
    const { server } = client
    if (isInTouch(this.fault, server)) return true
    if (this.fault === 'leader is cut off' && server === 1) return false
    const first = this.waiting.get(server) ?? client
    this.waiting.set(server, first)
    return first === client
  }

  private async takeFault(step: Extract<Step, { readonly fault: unknown }>): Promise<void> {
    await this.record(step, async () => {
      // First wait for the others, then stop sending, because a pending `sync` might never be answered.
      await this.whileWaiting(this.party.meet(async () => undefined))
      const sinceMs = await this.party.meet(async () => this.ensemble.suffer(step.fault))
      this.fault = step.fault
      this.waiting.clear()
      await (step.fault === 'none' ? this.sync() : this.failToChange())
      return sinceMs
    })
    // Client libraries do the same.
    for (const client of this.clients) {
      if (client.connection !== undefined || client.session === undefined) continue
      await this.takeOf(client, { client: client.number, does: 'attach', to: client.number % 2 })
    }
  }

  /** Makes sure that all clients have seen a newer state than a server that is cut off. */
  private async failToChange(): Promise<void> {
    const request = parseRequest(FUTILE, this.base)
    for (const { connection, server } of this.clients) {
      if (isInTouch(this.fault, server)) await connection?.ask(request, false)
    }
  }

  /** Sends pings while something takes time. */
  private async whileWaiting<Value>(what: Promise<Value>, silent?: number): Promise<Value> {
    let isOver = false
    const end = (): void => void (isOver = true)
    what.then(end, end)
    for (;;) {
      await Promise.race([what, sleep(PING_EVERY_MS)])
      if (isOver) return what
      await this.sync(silent)
    }
  }

  /** When a `sync` is answered, its client has received all earlier events. */
  private async sync(silent?: number): Promise<void> {
    this.syncsMs.push(Math.round(performance.now() - this.startMs))
    await Promise.all(
      this.clients.map(async ({ number, server, connection }) => {
        if (number === silent || !isInTouch(this.fault, server)) return
        await connection?.ask({ op: 'sync' }, false)
      }),
    )
  }

  /** Sends requests together, and waits for the answers that are possible. */
  private async ask(client: Client, asks: readonly string[]): Promise<void> {
    const { connection, watched, server } = client
    const answers: Promise<unknown>[] = []
    let isAnswered = !watched.isWaiting
    for (const text of asks) {
      const request = parseRequest(text, this.base)
      watched.ask(request)
      isAnswered &&= 'watch' in request || isInTouch(this.fault, server)
      const answer = connection?.ask(request)
      if (isAnswered && answer !== undefined) answers.push(answer)
    }
    await Promise.all(answers)
  }

  private forget(client: Client): void {
    client.lastZxid = client.connection?.lastZxid ?? client.lastZxid
    client.connection = undefined
    client.watched.disconnect()
  }

  /** Connects and begins a session, or resumes the last one. */
  private async attach(client: Client, server: number): Promise<void> {
    const place = server % this.ensemble.size
    const port = this.ensemble.portOf(place)
    const connection = new Connection(port, this.sessions, client.lastZxid, (item) => {
      if (client.connection !== connection) return
      client.heard.push(item)
      client.watched.hear(item)
    })
    const attaching = connection.attach(this.timeoutMs, client.session)
    const answer = isInTouch(this.fault, place)
      ? await attaching
      : await Promise.race([attaching, sleep(TURNED_AWAY_WITHIN_MS, 'no answer' as const)])
    if (answer === undefined && isInTouch(this.fault, place)) {
      // Followers are always slightly behind, and refuse clients that have seen newer data.
      await sleep(FOLLOWER_BEHIND_MS)
      return this.attach(client, server)
    }
    if (answer === undefined || answer === 'no answer' || answer.id === 0n) {
      client.heard.push(
        answer === undefined ? 'turned away' : answer === 'no answer' ? answer : 'expired',
      )
      if (typeof answer === 'object') {
        client.session = undefined
        client.watched = new Watched()
        client.lastZxid = 0n
      }
      return connection.close()
    }
    const isNew = client.session === undefined
    this.sessions.numberOf(answer.id)
    client.heard.push(`attached ${answer.timeoutMs}`)
    client.session = answer
    client.connection = connection
    client.server = place
    if (!isNew) await connection.setWatches(client.watched.paths)
    return undefined
  }
}

/** Numbers transactions by their order, and removes the base from paths. */
const numbered = (recording: readonly RecordedStep[], base: string): readonly RecordedStep[] => {
  const transactions = new Set<bigint>()
  const collect = (item: unknown): void => {
    if (typeof item === 'bigint') transactions.add(item)
    else if (Array.isArray(item)) item.forEach(collect)
  }
  for (const { heard } of recording) Object.values(heard).forEach(collect)
  const order = [...transactions].sort((one, other) => (one < other ? -1 : 1))
  const text = JSON.stringify(recording, (_name, value: unknown) =>
    typeof value === 'bigint' ? order.indexOf(value) + 1 : value,
  )
  return JSON.parse(text.replaceAll(base, '')) as readonly RecordedStep[]
}
