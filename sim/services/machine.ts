/** The interface of a machine for real code that implements a protocol itself: byte streams to servers, alarms, and a way to exit. */

import type { Effect, Mailbox, Origin, Process, Reply, Waiter } from '../kernel/index.ts'
import type { ServerLog } from './server-log.ts'

/** One TCP connection, for the process that opened it. It is not reopened after it breaks. */
export interface Socket {
  /** Name of the server node, e.g. `redis-3`. */
  readonly server: string
  /** Opens the connection: `connection refused` if no process listens there. */
  open(waiter: Waiter): Effect<void>
  /**
   * Sends a request without waiting. Replies come in the order of the requests. `source`: the line of code that sends it, for a full trace.
   */
  send(body: unknown, origin: Origin, waiter: Waiter, source?: string): Effect<void>
  close(): Effect<void>
  /**
   * Turns TCP keepalive of the open connection on or off, as libuv does. `failed` gets a timeout if the probes are not answered, and a
   * reset if the server's machine no longer knows the connection. It is not an effect, so it does not count as a step.
   */
  keepAlive(isOn: boolean, idleSeconds: number, failed: Waiter): void
  /** The mailbox that receives what the server pushes to `channel` on this connection. */
  channel<Message>(channel: string): Mailbox<Message>
}

/** A one-shot alarm on the monotonic clock of a node. */
export interface MachineAlarm {
  /** Sets or moves it; Infinity turns it off. */
  set(monotonicMs: number): void
}

/** The servers of a service, as one client knows them. */
export interface Directory {
  /** Their names, in order. */
  readonly servers: readonly string[]
  readonly leader: number
  /** The previous leader. */
  readonly formerLeader: number
}

/**
 * Data of one process, by the symbol of the module that stores it. A WeakMap by process would keep all runs in memory until
 * the next full garbage collection.
 */
export type Memory = Map<symbol, unknown>

/** The event loop of real code, as far as signals concern it. */
export interface Runtime {
  /** Delivers SIGTERM, and calls `handled` if the code has a handler for it. */
  terminate(isPid1: boolean, handled: () => void): void
  /** Whether nothing keeps the process alive: no timer and no connection. */
  readonly isIdle: boolean
  /** Ends the process in its own way, because it is idle. */
  runOut(why: string): void
}

/** The machine on which a client's process runs. */
export interface Machine {
  /** Data of the process: shared by all clients in it, and empty after each start. */
  readonly memory: Memory
  /** Whether the run is recorded in a full trace with lines of code. */
  readonly isTraced: boolean
  /** @internal Set while a run is explained. */
  readonly serverLog?: ServerLog | undefined
  /** A new connection to a server of this service, not open yet. `ended` is called when the server has closed it or crashed. */
  socket(service: string, server: number, ended: () => void): Socket
  /** Index of the service's leader as this client knows it. */
  leaderOf(service: string): number
  directory(service: string): Directory
  /** Calls `told` each time that this client is notified of a new leader. */
  onNewLeader(service: string, told: (directory: Directory) => void): void
  mailbox<Message>(): Mailbox<Message>
  alarm(ring: () => void): MachineAlarm
  /** Ends the process, as an uncaught exception does. A supervisor restarts it, each time after a longer delay, unless it was asked to end. */
  exit(why: string, inBackground?: boolean): Effect<void>
  /** Whether the process knows that it has got SIGTERM. */
  readonly isStopping: boolean
  /** Calls `told` when it does. */
  onStop(told: () => void): void
  /** Starts a background process from a callback. Unlike `spawn`, it is no step of the client. */
  start(name: string, body: Process<unknown>, origin: Origin): void
  /** Lets an event loop decide what SIGTERM does. It calls the function that this returns whenever it may have become idle. */
  runs(runtime: Runtime): () => void
}

/** The server's end of a connection, for the code that translates a protocol. */
export interface Line {
  /** Of the client's process. */
  readonly memory: Memory
  /** The host and port that the client has connected to. */
  readonly endpoint?: string
  /** Sends a request to the model. Replies come in the order of the requests. `words` are the command as the client wrote it. */
  ask(body: unknown, done: (reply: Reply<unknown>) => void, words?: readonly string[]): void
  /** Sends bytes to the client, one character each. */
  say(bytes: string): void
  /** Calls `heard` with everything that the server pushes to this channel from now on. */
  hear(channel: string, heard: (message: unknown) => void): void
  /** Closes the connection from the server's side, after all replies. */
  hangUp(): void
  /** Reports the number by which the client library knows this connection. */
  identify?(session: number): void
  /** Ends the run with an error: the client uses a feature of the real server that locksim does not model. */
  giveUp(why: string): void
}

/** The protocol that client libraries speak to a service. */
export interface Wire {
  /**
   * Whether the protocol is that of the directory that knows the leader, such as Sentinel, and not that of a server. Requests are then
   * answered with a `Directory`, and every channel gets one whenever the leader has changed.
   */
  readonly toDirectory: boolean
  /** Starts a connection; returns the function that takes the client's bytes, one character each. */
  open(line: Line): (bytes: string) => void
}
