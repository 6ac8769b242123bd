/** Follows the invariant while it runs: whether it waits or writes, and when to give up on it. */

import type { FactOf, World } from '#sim'

const HOUR_MS = 3_600_000

/** Sleeping costs nothing, so it may outlast any timer of Node. */
const SLEEP_MAX_MS = 30 * 24 * HOUR_MS
/** Polling takes real time. It may outlast a lease of an hour. */
const POLLING = { requests: 1_000, maxMs: 2 * HOUR_MS }
/** Enough for an hour with ten requests in a second. */
export const INVARIANT_EVENTS_MAX = 300_000

/** A call has waited if it has taken this much longer than its requests need. */
const WAIT = { minMs: 1_000, perRequestMs: 20 }

const WRITES =
  /^(?:with .*\b)?(?:insert|update|delete)\b|^(?:post|put|patch|set\w*|eval\w*|del|\w*(?:pop|move|push|rem|claim)\w*) /i

export class InvariantWatch {
  /** Its latest request. */
  last: FactOf<'job-asks'> | undefined
  private readonly kernel: World['kernel']
  private readonly began: { readonly atMs: number; readonly events: number }
  private requests = 0
  private call = { atMs: 0, requests: 0, hasWritten: false }

  constructor({ kernel }: World) {
    this.kernel = kernel
    this.began = { atMs: kernel.nowMs, events: kernel.events }
  }

  see(request: FactOf<'job-asks'>): void {
    this.last = request
    this.requests++
    this.call.requests++
    this.call.hasWritten ||= WRITES.test(request.text)
  }

  beginCall(): void {
    this.call = { atMs: this.kernel.nowMs, requests: 0, hasWritten: false }
  }

  /** Whether the latest call has sent a request. */
  hasAsked(): boolean {
    return this.call.requests > 0
  }

  /** The present time if that call has waited or tried to write. */
  actedUntilMs(): number | undefined {
    const { atMs, requests, hasWritten } = this.call
    const { nowMs } = this.kernel
    return hasWritten || nowMs - atMs >= WAIT.minMs + WAIT.perRequestMs * requests
      ? nowMs
      : undefined
  }

  waitedMs(): number {
    return this.kernel.nowMs - this.began.atMs
  }

  /** For how long it may go on before the next look; 0 if its time is up. */
  nextLookMs(): number {
    if (this.kernel.events - this.began.events > INVARIANT_EVENTS_MAX) return 0
    const maxMs = this.requests > POLLING.requests ? POLLING.maxMs : SLEEP_MAX_MS
    const waitedMs = this.waitedMs()
    const leftMs = (waitedMs < POLLING.maxMs ? POLLING.maxMs : maxMs) - waitedMs
    return Math.max(0, Math.min(leftMs, Math.max(10_000, waitedMs / 4)))
  }
}
