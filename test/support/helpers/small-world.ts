/** A small world for tests: clients, servers that follow orders, and everything that is observed. */

import { ok, randomChoice, refused } from '../../../sim/kernel/index.ts'
import type {
  Choice,
  FactEvent,
  Mailbox,
  Origin,
  Process,
  Reply,
  TraceEvent,
} from '../../../sim/kernel/index.ts'
import { defineService } from '../../../sim/services/service.ts'
import type {
  Connection,
  Input,
  Port,
  RequestInput,
  StubEnvironment,
} from '../../../sim/services/service.ts'
import type { Latency } from '../../../sim/world/network.ts'
import type { ClockConfig, Node } from '../../../sim/world/node.ts'
import type { ExtraRequest } from '../../../sim/world/world-config.ts'
import { World } from '../../../sim/world/world.ts'

/** Requests to such a server. */
export type Order =
  | { readonly op: 'echo'; readonly value: unknown }
  | { readonly op: 'refuse' }
  /** The reply comes when another request is `free`. */
  | { readonly op: 'hold' }
  | { readonly op: 'free' }
  /** Requests a tick at this time of the server's clock. */
  | { readonly op: 'wake'; readonly atMs: number }
  | { readonly op: 'push'; readonly channel: string; readonly value: unknown }
  | { readonly op: 'tell'; readonly peer: number; readonly value: unknown }
  | { readonly op: 'close' }
  | {
      readonly op: 'keepalive'
      readonly afterMs: number | undefined
      readonly unacknowledgedMs?: number
    }

interface State {
  readonly heard: string[]
  held: RequestInput<Order>[]
  wakeAtMs: number
}

/** A client: its ports, and the addresses of the servers. */
export interface SmallClient {
  readonly ports: readonly Port[]
  readonly first: Port
  readonly leader: () => number
  readonly mailbox: <Letter>() => Mailbox<Letter>
}

const nameOf = ({ client, number }: Connection): string =>
  number === 0 ? client : `${client}.${number}`

/** Records every input with the time of its own clock, and follows the orders. */
const obedient = (clock: 'wall' | 'monotonic' = 'wall') =>
  defineService({
    name: 'obedient',
    summary: 'follows the orders of a test',
    sources: [],
    nodeName: 'server',
    clock,
    options: {},
    optionWords: {},
    create: (): State => ({ heard: [], held: [], wakeAtMs: Infinity }),
    step(state, input: Input<Order, unknown>, nowMs, out) {
      switch (input.kind) {
        case 'request': {
          const { body, connection } = input
          state.heard.push(
            `${body.op}${'value' in body ? ` ${String(body.value)}` : ''} of ${nameOf(connection)} at ${nowMs}`,
          )
          if (body.op === 'hold') {
            state.held.push(input)
            return
          }
          if (body.op === 'close') {
            out.close(connection)
            return
          }
          if (body.op === 'wake') state.wakeAtMs = body.atMs
          if (body.op === 'push') out.push(connection, body.channel, body.value)
          if (body.op === 'keepalive')
            out.keepAlive?.(connection, body.afterMs, body.unacknowledgedMs)
          if (body.op === 'tell') out.peer(body.peer, body.value)
          if (body.op === 'free') {
            for (const held of state.held) out.reply(held, ok('freed'))
            state.held = []
          }
          out.reply(
            input,
            body.op === 'refuse' ? refused('NO') : ok(body.op === 'echo' ? body.value : true),
          )
          return
        }
        case 'closed':
          state.heard.push(`closed ${nameOf(input.connection)} at ${nowMs}`)
          return
        case 'peer':
          state.heard.push(`peer ${input.from} said ${String(input.body)} at ${nowMs}`)
          return
        case 'tick':
          state.wakeAtMs = Infinity
          state.heard.push(`tick at ${nowMs}`)
          return
        case 'crash':
          state.held = []
          state.heard.push(`crash at ${nowMs}`)
          return
        default:
          state.heard.push(`${input.kind} at ${nowMs}`)
      }
    },
    wakeAtMs: ({ wakeAtMs }) => wakeAtMs,
    client: (ports: readonly Port[], environment: StubEnvironment): SmallClient => ({
      ports,
      first: ports[0] as Port,
      leader: environment.leader,
      mailbox: environment.mailbox,
    }),
    view: ({ heard }) => heard,
  })

/** The options of a small world. The default latency is exactly 1 ms. */
export interface SmallWorldOptions {
  readonly clients?: number
  readonly servers?: number
  readonly latency?: Latency
  readonly clocks?: Readonly<Record<string, Partial<ClockConfig>>>
  readonly keepaliveMs?: number
  readonly datagrams?: boolean
  readonly serverClock?: 'wall' | 'monotonic'
  readonly choice?: Choice
  readonly record?: boolean
  readonly extraRequest?: ExtraRequest
}

const IDLE: Origin = { client: '', hold: '', activity: 'opening' }

/** Creates the world. */
export const smallWorld = (options: SmallWorldOptions = {}) => {
  const facts: FactEvent[] = []
  const lines: TraceEvent[] = []
  const world = new World({
    choice: options.choice ?? randomChoice(1),
    latency: options.latency ?? { minMs: 1, maxMs: 1 },
    keepaliveMs: options.keepaliveMs ?? 1_000,
    datagrams: options.datagrams ?? false,
    extraRequest: options.extraRequest,
    clockOf: (name) => ({ offsetMs: 0, driftPpm: 0, ...options.clocks?.[name] }),
    observer: {
      fact: (event) => facts.push(event),
      changed: () => undefined,
      ...(options.record === true ? { record: (event: TraceEvent) => lines.push(event) } : {}),
    },
  })
  const clients = Array.from({ length: options.clients ?? 1 }, (_, index) =>
    world.addNode(`client-${index + 1}`),
  )
  const service = obedient(options.serverClock)
  const servers = world.addServers(service, options.servers ?? 1, {})

  return {
    world,
    facts,
    lines,
    /** The first client, and the first server with its node. */
    client: clients[0] as Node,
    server: (servers[0] as (typeof servers)[number]).node,
    clients,
    servers,
    /** Starts a process on a client, by default the first. */
    start(
      body: (stub: SmallClient) => Process<unknown>,
      node = clients[0] as Node,
      name = 'client',
    ): void {
      const stub = world.clientOf(service, node) as SmallClient
      world.start(node, name, body(stub), IDLE)
    },
    /** Changes the world at a true time. */
    at: (atMs: number, act: () => void): void => world.when(atMs, act),
    /** Runs until nothing is left to happen, or the horizon is reached. */
    run: (horizonMs = 1_000_000, eventsMax = 1_000_000) => world.kernel.run(horizonMs, eventsMax),
    /** The inputs of a server, in order. */
    heard: (index = 0): readonly string[] => world.views(service.name)[index]?.data as string[],
    /** The kinds of facts, in order. */
    kinds: (): readonly string[] => facts.map(({ kind }) => kind),
  }
}

/** The value of a reply; throws if the call failed. */
export const valueOf = (reply: Reply<unknown>): unknown => {
  if (reply.ok) return reply.value
  throw new Error(`the call failed: ${reply.code}`)
}

/** A short form of a reply: its value, or the code. */
export const wordOf = (reply: Reply<unknown>): unknown =>
  reply.ok ? reply.value : `${reply.why}: ${reply.code}`
