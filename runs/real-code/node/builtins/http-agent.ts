/** `http.Agent` and `https.Agent`: pools of connections. Packages extend them, so the methods and properties have Node's names. */

import { host } from './environment.ts'
import { callable } from './callable.ts'
import { EventEmitter } from './events.ts'
import { connect } from './net.ts'
import type { Socket } from './net.ts'
import { connectSecurely } from './tls.ts'

const { isIP } = host.builtin('net')

/** The options of an agent, and those of a request for its connection. */
export interface AgentOptions {
  readonly host?: string
  readonly port?: number | string
  readonly path?: string | null
  readonly socketPath?: string
  readonly localAddress?: string
  readonly family?: number
  readonly servername?: string
  readonly timeout?: number
  readonly noDelay?: boolean
  readonly keepAlive?: boolean
  readonly keepAliveMsecs?: number
  readonly maxSockets?: number
  readonly maxFreeSockets?: number
  readonly maxTotalSockets?: number
  readonly scheduling?: 'fifo' | 'lifo'
}

/** A request as its agent sees it. */
export interface PooledRequest {
  readonly timeout: number | undefined
  readonly shouldKeepAlive: boolean
  readonly res: { readonly headers: Readonly<Record<string, unknown>> } | null
  reusedSocket: boolean
  getHeader(name: string): unknown
  onSocket(socket: PooledSocket | undefined, error?: Error): void
  /** Runs a task in the context of the code that made the request. */
  inOwnContext(task: () => void): void
}

/** A socket with the request that uses it. */
export type PooledSocket = Socket & { _httpMessage?: PooledRequest | null }

/** Takes a new socket. */
export type Created = (error: Error | null | undefined, socket?: PooledSocket) => void

/** Lists by the name of their endpoint. An empty one is deleted. */
type Lists<Item> = Record<string, Item[] | undefined>

const put = <Item>(lists: Lists<Item>, name: string, item: Item): void =>
  void (lists[name] ??= []).push(item)

const drop = <Item>(lists: Lists<Item>, name: string, item: Item): void => {
  const list = lists[name] ?? []
  if (list.includes(item)) list.splice(list.indexOf(item), 1)
  if (list.length === 0) delete lists[name]
}

const countOf = <Item>(lists: Lists<Item>, name: string): number => lists[name]?.length ?? 0

const bare = <Thing extends object>(thing: Thing): Thing =>
  Object.assign(Object.create(null) as object, thing)

/** Calls a function that returns a socket or passes it to a callback, or does both. */
export const createWith = (create: (done: Created) => Socket | undefined, done: Created): void => {
  let isKnown = false
  const once: Created = (error, socket) => {
    if (isKnown) return
    isKnown = true
    done(error, socket)
  }
  const socket = create(once)
  if (socket) once(null, socket)
}

/** An agent closes an idle connection this long before its server says that it would. */
const MARGIN_MS = 1_000

/** The options of a request that waits in a queue. */
const WANTED = Symbol('options')

type QueuedRequest = PooledRequest & { [WANTED]?: AgentOptions }

function dropOnError(this: Socket): void {
  this.destroy()
  this.emit('agentRemove')
}

// The helpers are functions, because a subclass may use any name for methods of its own.

const optionsFor = (agent: Agent, request: PooledRequest, given: AgentOptions): AgentOptions => {
  const options = { ...given, ...agent.options }
  const named = (request.getHeader('host') as string | undefined) ?? options.host ?? ''
  const name = /^\[(.*)\]/.exec(named)?.[1] ?? named.replace(/:.*/, '')
  return bare({
    ...options,
    path: options.socketPath ?? null,
    servername: options.servername ?? (isIP(name) === 0 ? name : ''),
  })
}

const assign = (agent: Agent, request: PooledRequest, socket: Socket): void => {
  request.onSocket(socket)
  const { timeout } = request
  if (timeout !== undefined && timeout !== (agent.options.timeout ?? 0)) socket.setTimeout(timeout)
}

/** Gives a socket whose request is over to the next one, keeps it for later, or closes it. */
const release = (agent: Agent, socket: PooledSocket, options: AgentOptions): void => {
  const name = agent.getName(options)
  const next = agent.requests[name]?.[0]
  if (socket.writable && next !== undefined) {
    drop(agent.requests, name, next)
    next.inOwnContext(() => assign(agent, next, socket))
    return
  }
  const free = countOf(agent.freeSockets, name)
  const isWanted = socket.writable && agent.keepAlive && socket._httpMessage?.shouldKeepAlive
  const hasRoom =
    free < agent.maxFreeSockets &&
    free + countOf(agent.sockets, name) <= agent.maxSockets &&
    agent.totalSocketCount <= agent.maxTotalSockets
  if (isWanted !== true || !hasRoom || !agent.keepSocketAlive(socket)) {
    socket.destroy()
    return
  }
  socket._httpMessage = null
  agent.removeSocket(socket, options)
  socket.once('error', dropOnError)
  put(agent.freeSockets, name, socket)
}

/** Counts a new socket as part of the pool until it is closed or taken out. */
const adopt = (agent: Agent, socket: Socket, options: AgentOptions): void => {
  const name = agent.getName(options)
  const forget = (): void => {
    for (const [event, listener] of listeners) socket.off(event, listener)
    agent.totalSocketCount--
    agent.removeSocket(socket, options)
  }
  const listeners = Object.entries<() => void>({
    free: () => void agent.emit('free', socket, options),
    close: forget,
    timeout: () => void (agent.freeSockets[name]?.includes(socket) && socket.destroy()),
    agentRemove: forget,
  })
  put(agent.sockets, name, socket)
  agent.totalSocketCount++
  for (const [event, listener] of listeners) socket.on(event, listener)
}

const setUp = (agent: Agent, options?: AgentOptions | null): void => {
  Object.assign(agent, {
    defaultPort: 80,
    protocol: 'http:',
    options: bare({ ...options, noDelay: options?.noDelay ?? true, path: null }),
    requests: bare({}),
    sockets: bare({}),
    freeSockets: bare({}),
    keepAliveMsecs: options?.keepAliveMsecs || 1_000,
    keepAlive: options?.keepAlive || false,
    maxSockets: options?.maxSockets || Agent.defaultMaxSockets,
    maxFreeSockets: options?.maxFreeSockets || 256,
    scheduling: options?.scheduling ?? 'lifo',
    maxTotalSockets: options?.maxTotalSockets ?? Infinity,
    totalSocketCount: 0,
  })
  agent.on('free', (socket: Socket, own: AgentOptions) => release(agent, socket, own))
}

export class Agent extends EventEmitter {
  static defaultMaxSockets = Infinity
  declare defaultPort: number
  declare protocol: string
  declare readonly options: AgentOptions
  declare readonly requests: Lists<QueuedRequest>
  /** The sockets that are in use. */
  declare readonly sockets: Lists<Socket>
  declare readonly freeSockets: Lists<Socket>
  declare readonly keepAliveMsecs: number
  declare readonly keepAlive: boolean
  declare readonly maxSockets: number
  declare readonly maxFreeSockets: number
  declare readonly scheduling: 'fifo' | 'lifo'
  declare readonly maxTotalSockets: number
  declare totalSocketCount: number

  constructor(options?: AgentOptions) {
    super()
    setUp(this, options)
  }

  createConnection(...given: readonly unknown[]): Socket | undefined {
    return connect(...given)
  }

  getName({ host, port, localAddress, family, socketPath }: AgentOptions = {}): string {
    const more = [family === 4 || family === 6 ? family : undefined, socketPath].filter(Boolean)
    return [host || 'localhost', port || '', localAddress, ...more].join(':')
  }

  addRequest(request: QueuedRequest, given: AgentOptions): void {
    const options = optionsFor(this, request, given)
    const name = this.getName(options)
    const usable = (this.freeSockets[name] ?? []).filter(({ destroyed }) => !destroyed)
    const free = usable.at(this.scheduling === 'fifo' ? 0 : -1)
    const hasRoom =
      countOf(this.sockets, name) < this.maxSockets && this.totalSocketCount < this.maxTotalSockets
    if (free !== undefined) {
      drop(this.freeSockets, name, free)
      this.reuseSocket(free, request)
      assign(this, request, free)
      put(this.sockets, name, free)
    } else if (hasRoom) {
      this.createSocket(request, options, (error, socket) =>
        error ? request.onSocket(socket, error) : assign(this, request, socket as Socket),
      )
    } else {
      request[WANTED] = options
      put(this.requests, name, request)
    }
  }

  createSocket(request: PooledRequest, given: AgentOptions, done: Created): void {
    const options = optionsFor(this, request, given)
    Object.assign(options, { _agentKey: this.getName(options), encoding: null })
    createWith(
      (created) => this.createConnection(options, created),
      (error, socket) => {
        if (!error) adopt(this, socket as Socket, options)
        done(error, socket)
      },
    )
  }

  /** Takes a socket out of use, and opens another one if a request waits for it. */
  removeSocket(socket: Socket, options: AgentOptions): void {
    const name = this.getName(options)
    drop(this.sockets, name, socket)
    if (!socket.writable) drop(this.freeSockets, name, socket)
    // A request to another endpoint waits for `maxTotalSockets`, unless it has sockets of its own to wait for.
    const other = Object.keys(this.requests).find((each) => countOf(this.sockets, each) === 0)
    const next = (this.requests[name] ?? this.requests[other ?? name])?.[0]
    next?.inOwnContext(() =>
      this.createSocket(next, next[WANTED] ?? options, (error, made) =>
        error ? next.onSocket(made, error) : made?.emit('free'),
      ),
    )
  }

  /** Prepares a socket for being idle. Returns false if its server closes it too soon. */
  keepSocketAlive(socket: PooledSocket): boolean {
    const hint = /^timeout=(\d+)/.exec(String(socket._httpMessage?.res?.headers['keep-alive']))
    const limitMs = hint === null ? Infinity : Math.max(Number(hint[1]) * 1_000 - MARGIN_MS, 0)
    const timeout = Math.min(this.options.timeout ?? 0, limitMs)
    if (socket.timeout !== timeout) socket.setTimeout(timeout)
    return limitMs > 0
  }

  reuseSocket(socket: Socket, request: PooledRequest): void {
    socket.off('error', dropOnError)
    request.reusedSocket = true
  }

  destroy(): void {
    for (const lists of [this.freeSockets, this.sockets]) {
      for (const socket of Object.values(lists).flat()) socket?.destroy()
    }
  }
}

const makeSecure = (agent: Agent): void =>
  void Object.assign(agent, { defaultPort: 443, protocol: 'https:', maxCachedSessions: 100 })

class SecureAgent extends Agent {
  constructor(options?: AgentOptions) {
    super(options)
    makeSecure(this)
  }

  override createConnection(...given: readonly unknown[]): Socket {
    return connectSecurely(...given.filter((each) => typeof each !== 'function'))
  }
}

const setUpOldStyle = (agent: Agent, options?: AgentOptions): void => {
  Reflect.apply(EventEmitter, agent, [])
  setUp(agent, options)
}

/** `http.Agent`. */
export const HttpAgent = callable(Agent, setUpOldStyle)

/** `https.Agent`. */
export const HttpsAgent = callable(SecureAgent, (agent, options?: AgentOptions) => {
  setUpOldStyle(agent, options)
  makeSecure(agent)
})
