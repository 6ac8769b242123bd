/** Contention for the lock: without it, a run says nothing about exclusion. */

import type { FactEvent } from '#sim'
import type { Contention } from './checker.ts'

/** Finds the first request while another client was asking, held the lock, or had it granted by the servers. */
interface ContentionWatch extends Contention {
  see(event: FactEvent): void
}

/**
 * A client competes from `acquiring` until it is denied, has released the lock, learns that it has lost it, or crashes. A hold that
 * the servers have granted competes until they revoke it, even if its client has crashed.
 *
 * `between: 'holds'` also counts a client that competes with itself: after a crash and restart it asks while the servers still have the
 * lock granted to its old hold. For a semaphore, as many others must compete as it has permits.
 */
export const watchContention = (between: 'clients' | 'holds', permits = 1): ContentionWatch => {
  const clientOf = new Map<string, string>()
  const grantedTo = new Map<string, string>()
  let first: FactEvent | undefined
  let opponent: string | undefined
  const rivals = new Set<string>()

  const lookFor = (event: FactEvent, hold: string, engaged: ReadonlyMap<string, string>) => {
    for (const [otherHold, other] of engaged) {
      if (between === 'clients' ? other === event.node : otherHold === hold) continue
      if (permits > 1 && rivals.add(between === 'clients' ? other : otherHold).size < permits)
        continue
      first = event
      opponent = other
      return
    }
  }

  return {
    see(event) {
      if (first !== undefined) return
      switch (event.kind) {
        case 'job-began':
        case 'acquiring':
          if (permits > 1) rivals.clear()
          lookFor(event, event.hold, clientOf)
          if (first === undefined) lookFor(event, event.hold, grantedTo)
          clientOf.set(event.hold, event.node)
          break
        case 'job-ended':
        case 'denied':
        case 'released':
        case 'lost':
          clientOf.delete(event.hold)
          break
        case 'crashed':
          for (const [hold, client] of clientOf) if (client === event.node) clientOf.delete(hold)
          break
        case 'service-granted':
          grantedTo.set(event.hold, event.client)
          break
        case 'service-revoked':
          grantedTo.delete(event.hold)
          break
        default:
      }
    },
    began: () => first,
    against: () => opponent,
  }
}
