/** For the checkers: keys of other clients to which a request has given more time. */

import type { Origin } from '../../kernel/trace.ts'
import type { Outbox } from '../service.ts'
import { KeySpace } from './key-space.ts'
import type { Entry, RedisState } from './state.ts'
import { View } from './view.ts'

/** A client that has an element in a key renews its own lease. */
const isWrittenBy = ({ origin, origins = [] }: Entry, { client }: Origin): boolean =>
  origin.client === client || origins.some((each) => each.client === client)

/** The scores of a sorted set are the leases of its members. Its TTL only removes it when nobody uses it. */
const isSortedSet = ({ value }: Entry): boolean =>
  typeof value === 'object' && 'type' in value && value.type === 'zset'

/** States which of the keys that a request has prolonged belong to others. */
export const stateProlonged = (state: RedisState, by: Origin, out: Outbox): void => {
  for (const key of new Set(state.prolonged.splice(0))) {
    const entry = state.keys.get(key)
    if (entry === undefined || isWrittenBy(entry, by) || isSortedSet(entry)) continue
    const keys = KeySpace.of(state.keys)
    keys.delete(key)
    out.prolonged?.(by, new View({ ...state, keys }))
  }
}
