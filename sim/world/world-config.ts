/** What a run gives its world: settings, and an observer for the events. */

import type {
  Choice,
  FactEvent,
  FactKind,
  Origin,
  Reply,
  RevokeCause,
  TraceEvent,
} from '../kernel/index.ts'
import type { Latency } from './network.ts'
import type { ClockConfig } from './node.ts'
import type { Server } from './server.ts'
import type { Connection, Input, RequestInput } from '../services/index.ts'
import type { Caller, ServerLog } from '../services/server-log.ts'

/** Receives the events of a run. */
export interface Observer {
  /** A fact was stated. The event may be kept. */
  fact(event: FactEvent): void
  /**
   * A server's data changed in a way that may change who holds the lock. `isStated`: its service says so; otherwise they only may have
   * changed.
   */
  changed(server: Server, cause: RevokeCause, by: Origin | undefined, isStated: boolean): void
  /** A server's data changed, and the same input goes on to change them. `changed` follows. No fact may be stated before that. */
  changing?(server: Server, cause: RevokeCause, by: Origin | undefined): void
  /** A client or a job sends a request. */
  requested?(by: Origin, connection: Connection, caller: Caller | undefined): void
  /** A server whose lease ends are compared is about to handle a request. The function that this returns is called afterwards. */
  handling?(server: Server, by: Origin): (() => void) | undefined
  /** A server sends a reply. `source` is the line that sent the request, if the run names lines. */
  readonly answered?:
    | ((
        request: RequestInput<unknown> & { readonly source?: string | undefined },
        reply: Reply<unknown>,
      ) => void)
    | undefined
  /** A server has handled an input. */
  stepped?(server: Server, input: Input<unknown, unknown>): void
  /** A request gave more time to data of other clients; `without` is the server's view without them. */
  prolonged?(server: Server, by: Origin, without: unknown): void
  /** While a full trace is recorded: a server has handled an input, or one of its clocks has changed. */
  handled?(server: Server, input?: Input<unknown, unknown>): void
  /** While a run is inspected: a further line that belongs to the next event, such as a caller of the one that sends a request. */
  readonly ranAt?: ((line: string) => void) | undefined
  /** The code of the lock has looked for SIGTERM, or handles it. */
  stopNoticed?(): void
  /** A process for which nobody waits has returned. Only called while traffic is recorded. */
  returned?(process: string, origin: Origin): void
  /** A server will end a session after this time, even if it is in use. */
  deadline?(afterMs: number): void
  /** One line of a full trace, facts included; only if given. */
  record?(event: TraceEvent): void
}

/** One more request of each client, which changes nothing. It shows what one more in the lock's code would do. */
export interface ExtraRequest {
  /** The next request after one of these facts waits until the extra one has been answered. */
  readonly after: readonly FactKind[]
  /** Its timeout; by default that of the request that waits. */
  readonly timeoutMs?: number
}

export interface WorldConfig {
  readonly choice: Choice
  readonly latency: Latency
  readonly observer: Observer
  /** Clocks that do not start with the true time. */
  clockOf(node: string): ClockConfig
  /** How long a server takes to notice that a silent client is gone (TCP keepalive), in ms. */
  readonly keepaliveMs: number
  /** Whether the events name lines of code. */
  readonly namesLines?: boolean
  /** The line of a model's code that is running, e.g. `my-lock.ts:12`. Called for each request. */
  readonly lineNow?: (() => string | undefined) | undefined
  /** While a run is inspected: that line and those of its callers. */
  readonly linesNow?: (() => readonly string[]) | undefined
  readonly serverLog?: ServerLog | undefined
  readonly extraRequest?: ExtraRequest | undefined
  /** Messages that a link loses stay lost, and messages can overtake each other: there are no TCP connections. */
  readonly datagrams?: boolean
}
