/** Commands on hash fields with a time to live (Redis 7.4 and 8.0, Valkey 9), and the rarer commands on hashes. */

import { toBytes } from '../../../services/utf8.ts'
import {
  endFieldAt,
  fieldEndMs,
  hdel,
  hget,
  hlen,
  hscan,
  putField,
} from '../../../services/redis/hashes.ts'
import { permits } from '../../../services/redis/key-commands.ts'
import type { ExpireCondition } from '../../../services/redis/requests.ts'
import { call } from '../../../services/redis/script.ts'
import { pairs, refuse, scan } from '../forms/words.ts'
import {
  argumentsIn,
  fieldsIn,
  instantIn,
  OF_HEXPIRE,
  OF_HGETEX,
  OF_HSETEX,
} from './field-words.ts'
import { longDoubleIn, sumText } from './long-double.ts'
import { changing, growing, reading } from './word-command.ts'
import type { Execution, RunWords } from './word-command.ts'

/** The answers for one field. */
const [MISSING, ENDLESS, UNMET, CHANGED, DELETED] = [-2, -1, 0, 1, 2]

/** Redis checks the type of the key before it reads the other words. */
const onHash =
  (run: (execution: Execution, key: string, words: readonly string[]) => unknown): RunWords =>
  (execution, [key = '', ...words]) => {
    call(hlen(execution.state, key))
    return run(execution, key, words)
  }

const announceEnd = ({ state, announce }: Execution, atMs: number): void =>
  announce(['h', atMs === Infinity ? 'hpersist' : atMs > state.nowMs ? 'hexpire' : 'hdel'])

const expiring = (unit: string) =>
  changing(
    onHash((execution, key, [time = '', ...words]) => {
      const { state } = execution
      const atMs = instantIn(execution, unit, time)
      const { fields, options } = argumentsIn(execution, OF_HEXPIRE, words)
      if (new Set(options).size > 1) refuse('ERR Multiple condition flags specified')
      const answers = fields.map((field) => {
        const oldMs = fieldEndMs(state, key, field)
        if (oldMs === undefined) return MISSING
        if (!permits(options[0] as ExpireCondition | undefined, oldMs, atMs)) return UNMET
        endFieldAt(state, key, field, atMs)
        return atMs > state.nowMs ? CHANGED : DELETED
      })
      announceEnd(execution, atMs)
      return answers
    }),
  )

const timeOfFields = (unitMs: number, kind: 'left' | 'date') =>
  reading(
    onHash(({ state }, key, words) =>
      fieldsIn(words).map((field) => {
        const atMs = fieldEndMs(state, key, field)
        // In its last ms a field still has its value, but no time.
        if (atMs === undefined || atMs === state.nowMs) return MISSING
        const ms = kind === 'left' ? atMs - state.nowMs : atMs + state.options.epochMs
        return atMs === Infinity ? ENDLESS : Math.ceil(ms / unitMs)
      }),
    ),
  )

/** Reads fields, and gives each a new end if there is one. */
const readAndEnd = (
  execution: Execution,
  key: string,
  fields: readonly string[],
  atMs?: number,
) => {
  const values = fields.map((field) => {
    const value = call(hget(execution.state, key, field))
    if (atMs !== undefined) endFieldAt(execution.state, key, field, atMs)
    return value
  })
  if (atMs !== undefined) announceEnd(execution, atMs)
  return values
}

export const fieldCommands = {
  hexpire: expiring('EX'),
  hpexpire: expiring('PX'),
  hexpireat: expiring('EXAT'),
  hpexpireat: expiring('PXAT'),
  httl: timeOfFields(1_000, 'left'),
  hpttl: timeOfFields(1, 'left'),
  hexpiretime: timeOfFields(1_000, 'date'),
  hpexpiretime: timeOfFields(1, 'date'),
  hpersist: changing(
    onHash((execution, key, words) => {
      const answers = fieldsIn(words).map((field) => {
        const oldMs = fieldEndMs(execution.state, key, field)
        endFieldAt(execution.state, key, field, Infinity)
        return oldMs === undefined ? MISSING : oldMs === Infinity ? ENDLESS : CHANGED
      })
      announceEnd(execution, Infinity)
      return answers
    }),
  ),
  hgetdel: changing(
    onHash((execution, key, words) => readAndEnd(execution, key, fieldsIn(words), -Infinity)),
  ),
  hgetex: changing(
    onHash((execution, key, words) => {
      const { fields, options, atMs } = argumentsIn(execution, OF_HGETEX, words)
      return readAndEnd(execution, key, fields, options.includes('PERSIST') ? Infinity : atMs)
    }),
  ),
  hsetex: growing((execution, [key = '', ...words]) => {
    const { name, state, origin, announce } = execution
    const { fields, options, atMs } = argumentsIn(execution, OF_HSETEX, words)
    const all = pairs(name, fields)
    if (options.includes(call(hlen(state, key)) === 0 ? 'XX' : 'NX')) return 0
    const isNew = (field: string): boolean => fieldEndMs(state, key, field) === undefined
    if (all.some(([field]) => options.includes(isNew(field) ? 'FXX' : 'FNX'))) return 0
    const endMs = options.includes('KEEPTTL') ? 'kept' : (atMs ?? Infinity)
    const isOver = atMs !== undefined && atMs <= state.nowMs
    for (const [field, value] of all)
      putField(state, key, field, value, isOver ? Infinity : endMs, origin)
    if (isOver) for (const [field] of all) hdel(state, key, field)
    if (atMs === undefined) announce(['h', 'hset'])
    else announce(['h', 'hset'], ['h', isOver ? 'hdel' : 'hexpire'])
    return 1
  }),
  hincrbyfloat: growing(({ name, state, origin, announce }, [key = '', field = '', word = '']) => {
    const by = longDoubleIn(word)
    if (by === 'infinite') refuse('ERR value is NaN or Infinity')
    const old = longDoubleIn(call(hget(state, key, field)) ?? '0', 'ERR hash value is not a float')
    const sum = sumText(old, by)
    putField(state, key, field, sum, 'kept', origin)
    announce(['h', name])
    return sum
  }),
  /** With NOVALUES. */
  hscan: reading(({ name, state }, [key = '', ...words]) => {
    const [cursor, found] = call(hscan(state, key, scan(name, words).pattern))
    return [cursor, found.filter((_, index) => index % 2 === 0)]
  }),
  hstrlen: reading(
    ({ state }, [key = '', field = '']) => toBytes(call(hget(state, key, field)) ?? '').length,
  ),
}
