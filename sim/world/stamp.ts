/** Makes an event from a fact: adds its time and node. */

import type { Fact, FactEvent } from '../kernel/index.ts'

/** The event of a fact. The frequent kinds are built field by field, which costs a tenth of a spread. */
export const stampedFact = (fact: Fact, atMs: number, node: string): FactEvent => {
  switch (fact.kind) {
    case 'acquiring':
      return fact.dueMs === undefined
        ? { atMs, node, kind: 'acquiring', hold: fact.hold }
        : { atMs, node, ...fact }
    case 'denied':
    case 'releasing':
      return { atMs, node, kind: fact.kind, hold: fact.hold }
    case 'granted': {
      const { hold, validUntilMs, validityClock } = fact
      const isPlain = fact.token === undefined && fact.dueMs === undefined
      return isPlain && validUntilMs !== undefined && validityClock !== undefined
        ? { atMs, node, kind: 'granted', hold, validUntilMs, validityClock }
        : { atMs, node, ...fact }
    }
    case 'released':
      return { atMs, node, kind: 'released', hold: fact.hold, outcome: fact.outcome }
    case 'read-returned':
    case 'write-sent':
    case 'write-acknowledged':
      return { atMs, node, kind: fact.kind, hold: fact.hold, value: fact.value }
    case 'service-granted':
      return { atMs, node, kind: 'service-granted', client: fact.client, hold: fact.hold }
    case 'service-revoked': {
      const { client, hold, cause, by } = fact
      return by === undefined
        ? { atMs, node, kind: 'service-revoked', client, hold, cause }
        : { atMs, node, kind: 'service-revoked', client, hold, cause, by }
    }
    case 'store-read': {
      const { client, hold, value, token } = fact
      return token === undefined
        ? { atMs, node, kind: 'store-read', client, hold, value }
        : { atMs, node, kind: 'store-read', client, hold, token, value }
    }
    case 'store-written': {
      const { client, hold, value, token, before } = fact
      return token === undefined
        ? { atMs, node, kind: 'store-written', client, hold, value, before }
        : { atMs, node, kind: 'store-written', client, hold, token, value, before }
    }
    default:
      return { atMs, node, ...fact }
  }
}
