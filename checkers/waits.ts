/** Waits for a free lock: periods in which a client asks for the lock, and no live client is in its critical section. */

import type { FactEvent } from '#sim'
import { keepByClient } from './by-client.ts'

/** One such period. While it lasts, `to` and `toMs` are those of its first event. */
export interface Wait {
  readonly fromMs: number
  toMs: number
  /** How many events had been seen when it began and when it ended. */
  readonly from: number
  to: number
}

/** Collects such periods. */
export interface WaitWatch {
  /** Takes an event of one of `WAIT_KINDS`. */
  see(event: FactEvent): void
  /** Ends the current period, if there is one, and returns it. */
  end(atMs: number): Wait | undefined
  readonly waits: readonly Wait[]
  /** When the current period began. */
  lastingFromMs(): number | undefined
  /** Whether no live client is in its critical section. */
  isFree(): boolean
}

/** The facts that begin and end such periods. */
export const WAIT_KINDS = [
  'acquiring',
  'granted',
  'releasing',
  'finished',
  'withdrew',
  'crashed',
] as const

/**
 * A client asks from `acquiring` on, through denials, until it gets the lock, crashes, withdraws or finishes. A client that was told that it has
 * lost the lock may still be in its critical section, and may block the others until it leaves it. If work is due at certain times, one grant
 * serves all clients, and no other is expected for that due time. A semaphore is free while it has fewer holders than permits.
 */
export const watchWaits = (facts: readonly FactEvent[], permits = 1): WaitWatch => {
  const waits: Wait[] = []
  const asking = new Set<string>()
  const inside = new Set<string>()
  const entered = keepByClient<string>()
  /** Due times whose work has begun. */
  const begun = new Set<number>()
  let wait: Wait | undefined

  const update = (event: FactEvent, waiting = asking.size > 0 && inside.size < permits): void => {
    if (waiting && wait === undefined) {
      wait = { fromMs: event.atMs, toMs: event.atMs, from: facts.length, to: facts.length }
    } else if (!waiting && wait !== undefined) {
      wait.toMs = event.atMs
      wait.to = facts.length
      waits.push(wait)
      wait = undefined
    }
  }

  return {
    waits,
    lastingFromMs: () => wait?.fromMs,
    isFree: () => inside.size < permits,
    see(event) {
      switch (event.kind) {
        case 'acquiring':
          if (event.dueMs === undefined || !begun.has(event.dueMs)) asking.add(event.node)
          break
        case 'granted':
          asking.delete(event.node)
          if (event.dueMs !== undefined) {
            begun.add(event.dueMs)
            asking.clear()
          }
          // Each grant ends a wait, even if a further permit is free.
          update(event, false)
          inside.add(event.hold)
          entered.add(event.node, event.hold)
          break
        case 'releasing':
          inside.delete(event.hold)
          break
        case 'withdrew':
          asking.delete(event.node)
          break
        case 'finished':
        case 'crashed':
          asking.delete(event.node)
          for (const hold of entered.take(event.node)) inside.delete(hold)
          break
        default:
      }
      update(event)
    },
    end(atMs) {
      if (wait === undefined) return undefined
      wait.toMs = atMs
      wait.to = facts.length
      waits.push(wait)
      return wait
    },
  }
}
