/** One direction of a TCP connection while messages on it may take longer than their latency. */

import type { Kernel, Target } from '../kernel/index.ts'
import type { ClientConnection } from './connection.ts'
import type { Link } from './network.ts'

/** A message that has not arrived yet. */
interface Segment {
  readonly target: Target
  readonly tag: number
  readonly payload: unknown
}

/** How long Linux waits for an acknowledgement at first (TCP_RTO_MIN); the wait doubles each time … */
const FIRST_RESEND_MS = 200
/** … the same while the connection is being opened (TCP_TIMEOUT_INIT) … */
const FIRST_SYN_MS = 1_000
/** … up to this (TCP_RTO_MAX). */
export const RESEND_MAX_MS = 120_000
/** After this time without an acknowledgement the connection is given up (tcp_retries2 = 15) … */
const GIVE_UP_MS = 924_600
/** … while it is being opened (tcp_syn_retries = 6) … */
const CONNECT_MS = 127_000
/** … and when its process has closed it or died (tcp_orphan_retries = 8). */
const ORPHAN_MS = 102_200

/**
 * Keeps messages in order and retransmits what the network lost. So a request is late rather than lost, and may arrive long after its
 * caller has given up.
 */
export class Stream implements Target {
  private readonly kernel: Kernel
  private readonly connection: ClientConnection
  private readonly link: Link
  private readonly onGivenUp: () => void
  private waiting: Segment[] = []
  /** How many of the waiting messages were already under way when the link was cut: they were sent before the others. */
  private underWay = 0
  private sinceMs = 0
  private resendAfterMs = 0
  /** The arrival time of a delayed message; later messages do not arrive before it. */
  private lateUntilMs = 0

  constructor(kernel: Kernel, connection: ClientConnection, link: Link, onGivenUp: () => void) {
    this.kernel = kernel
    this.connection = connection
    this.link = link
    this.onGivenUp = onGivenUp
  }

  /** Whether a message waits for retransmission, and all later ones with it. */
  get isWaiting(): boolean {
    return this.waiting.length > 0
  }

  /** Whether a message that is sent now needs more than its latency. */
  get isBusy(): boolean {
    return this.isWaiting || this.lateUntilMs > this.kernel.nowMs
  }

  /** When a message that is sent now arrives, `byMs` later than usual and after all earlier ones. */
  arrivalMs(byMs: number): number {
    const { kernel, link } = this
    if (byMs === 0) return Math.max(link.arrivalMs(kernel.nowMs), this.lateUntilMs)
    this.lateUntilMs = Math.max(kernel.nowMs + byMs, this.lateUntilMs)
    return this.lateUntilMs
  }

  /** Keeps a message that cannot get through now. `wasUnderWay`: it was sent before the link was cut. */
  keep(target: Target, tag: number, payload: unknown, wasUnderWay: boolean): void {
    const { connection, kernel, waiting } = this
    if (waiting.length === 0) {
      this.sinceMs = kernel.nowMs
      this.resendAfterMs = connection.isEstablished ? FIRST_RESEND_MS : FIRST_SYN_MS
      this.resendLater()
    }
    const segment = { target, tag, payload }
    if (wasUnderWay) waiting.splice(this.underWay++, 0, segment)
    else waiting.push(segment)
    connection.isTroubled = true
  }

  /** Retransmits the messages. */
  fire(): void {
    const { kernel, waiting } = this
    if (waiting.length === 0) return
    if (kernel.nowMs - this.sinceMs >= this.patienceMs()) this.onGivenUp()
    else if (!this.getsThrough()) {
      this.resendAfterMs = Math.min(this.resendAfterMs * 2, RESEND_MAX_MS)
      this.resendLater()
      return
    }
    this.waiting = []
    this.underWay = 0
    for (const { target, tag, payload } of waiting) {
      kernel.at(this.arrivalMs(0), target, tag, payload)
    }
  }

  private resendLater(): void {
    const { kernel, resendAfterMs, sinceMs, userTimeoutMs = Infinity } = this
    kernel.at(Math.min(kernel.nowMs + resendAfterMs, sinceMs + userTimeoutMs), this, 0, undefined)
  }

  /** TCP_USER_TIMEOUT of the sender. */
  private get userTimeoutMs(): number | undefined {
    return this.link === this.connection.homeward ? this.connection.serverGivesUpMs : undefined
  }

  private patienceMs(): number {
    const { connection, userTimeoutMs } = this
    if (userTimeoutMs !== undefined) return userTimeoutMs
    if (connection.isLeft) return ORPHAN_MS
    return connection.isEstablished ? GIVE_UP_MS : CONNECT_MS
  }

  private getsThrough(): boolean {
    return this.link.to.powered && !this.connection.isCut(this.link)
  }
}
