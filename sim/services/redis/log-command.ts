/** Reports to the log of a run what a command does to each of its keys. */

import type { Reply } from '../../kernel/reply.ts'
import type { StoredValue } from '../server-log.ts'
import type { Entry, RedisState, Value } from './state.ts'

const valuesIn = (value: Value): StoredValue['values'] => {
  if (typeof value === 'string') return { value }
  if ('fields' in value)
    return Object.fromEntries(value.fields.map((one) => [one.field, one.value]))
  const items = 'members' in value ? value.members : 'type' in value ? [] : value
  const members = items.map((one) => (typeof one === 'string' ? one : one.member))
  return Object.fromEntries(members.entries())
}

const storedIn = (entry: Entry | undefined): StoredValue | undefined =>
  entry && { values: valuesIn(entry.value), writer: entry.origin }

/** The keys that a request names. */
export const redisKeysOf = (request: object): readonly string[] => {
  const {
    pairs,
    words,
    requests,
    key = words?.[0],
    keys = pairs?.map(([name]) => name),
  } = request as {
    readonly key?: string
    readonly keys?: readonly string[]
    readonly pairs?: readonly (readonly [string, string])[]
    readonly words?: readonly string[]
    readonly requests?: readonly object[]
  }
  return keys ?? (key === undefined ? [...new Set(requests?.flatMap(redisKeysOf))] : [key])
}

/** Called before a command; the function that it returns takes the reply. */
export const logCommand = (state: RedisState, command: object) => {
  const entries = redisKeysOf(command).map((key) => [key, state.keys.get(key)] as const)
  return (reply: Reply<unknown>): void => {
    for (const [key, old] of entries) {
      const entry = state.keys.get(key)
      const [before, after] = [storedIn(old), storedIn(entry)]
      const access = { key, command, reply, before, after, hasWritten: entry !== old }
      state.serverLog?.accessed(state.current?.number, access)
    }
  }
}
