/** The keys of a Redis server, for the state pane. */

import { roleAmong } from '../contents.ts'
import type { Content } from '../contents.ts'
import { fromBytes } from '../utf8.ts'
import { isMaster } from './keys.ts'
import type { RedisState, Value } from './state.ts'
import { View } from './view.ts'

const plainValue = (value: Value): unknown => {
  if (typeof value === 'string') return fromBytes(value)
  if (!('type' in value)) return value.map(fromBytes)
  switch (value.type) {
    case 'hash':
      return Object.fromEntries(value.fields.map((one) => [one.field, fromBytes(one.value)]))
    case 'zset':
      return value.members.map(({ member, score }) => [fromBytes(member), score])
    case 'set':
      return value.members.map(fromBytes)
    case 'stream':
      return { entries: value.size, lastId: value.lastId }
  }
}

export const redisContents = (state: RedisState): readonly Content[] => {
  const view = new View(state)
  const waitersOf = (key: string) => view.waiting(key).map(({ client }) => client)
  const awaited = new Set(state.blocked.flatMap(({ body }) => ('keys' in body ? body.keys : [])))
  return [
    ...(state.replication ? roleAmong(state.size, isMaster(state) ? 'master' : 'replica') : []),
    ...state.keys.all().map(([key, { value, expiresAtMs, origin }]) => ({
      name: `key ${fromBytes(key)}`,
      value: plainValue(value),
      expiresAtMs,
      owner: origin.client,
      waiters: waitersOf(key),
    })),
    ...[...awaited]
      .filter((key) => view.peek(key) === undefined)
      .map((key) => ({ name: `key ${fromBytes(key)}`, value: [], waiters: waitersOf(key) })),
    ...[...state.subscribers]
      .filter(([, connections]) => connections.length > 0)
      .map(([channel, connections]) => ({
        name: `channel ${fromBytes(channel)}`,
        value: '',
        waiters: connections.map(({ client }) => client),
      })),
  ]
}
