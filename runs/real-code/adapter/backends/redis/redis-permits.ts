/** The ways in which a key of Redis may show the permits of a semaphore. */

import type { Permit } from '#algorithms'
import { EPOCH_MS } from '../../../node/node-process.ts'
import { counterSources } from '../../permits/permit-source.ts'
import type { PermitSource } from '../../permits/permit-source.ts'
import type { BackendViews } from '../backend.ts'
import { fieldsOf, isOfKind } from './redis-places.ts'
import type { RedisEntry } from './redis-places.ts'

type Data = BackendViews['redis'][number]['data']

/** A key while one client has a permit. */
export interface HeldKey {
  readonly name: string
  readonly entry: RedisEntry
  readonly leaseMs: number
  readonly grantedMs: number
}

const onServers = <Found>({ redis }: BackendViews, read: (data: Data) => readonly Found[]) =>
  redis.flatMap(({ up, data }) => (up ? read(data) : []))

/** The elements of a key, each with its score or value. */
const elementsOf = (
  entry: RedisEntry | undefined,
): readonly (readonly [string, (string | number)?])[] => {
  const { value = '' } = entry ?? {}
  if (typeof value === 'string') return []
  if (!('type' in value))
    return value.map((one, index) => [`${one} ${entry?.origins?.[index]?.hold}`])
  if (value.type === 'zset') return value.members.map(({ member, score }) => [member, score])
  if (value.type === 'hash') return value.fields.map((one) => [one.field, one.value])
  return value.type === 'set' ? value.members.map((member) => [member]) : []
}

const YEAR_MS = 366 * 86_400_000

/** Reads when a lease began from a date in ms, seconds or µs. A client may have computed it long before the server got it. */
const dateReader = ({ entry, grantedMs }: HeldKey) => {
  const first = Number(elementsOf(entry)[0]?.[1])
  const unitMs = [1, 1_000, 0.001].find((unit) => Math.abs(first * unit - EPOCH_MS) < YEAR_MS)
  return (date: unknown): number | undefined => {
    const sinceMs = (Number(date) - first) * (unitMs ?? NaN) + grantedMs
    return Number.isNaN(sinceMs) ? undefined : sinceMs
  }
}

const isTaken = ({ writer }: Permit): boolean => writer.activity !== 'releasing'

const elementPermits = (key: HeldKey) => {
  const sinceMsOf = dateReader(key)
  return (data: Data): readonly Permit[] => {
    const entry = data.granted(key.name)
    return elementsOf(entry).flatMap(([id, value], index): Permit | readonly Permit[] => {
      const writer = entry?.origins?.[index]
      const endMs = entry && fieldsOf(entry)[index]?.expiresAtMs
      if (writer && endMs !== undefined) return { id, writer, stamp: String(endMs) }
      return writer ? { id, writer, stamp: String(value), sinceMs: sinceMsOf(value) } : []
    })
  }
}

const keyPermits =
  (isPermit: (name: string) => boolean) =>
  (data: Data): readonly Permit[] =>
    data
      .names()
      .filter(isPermit)
      .map((name) => {
        const { origin, value, expiresAtMs } = data.granted(name) as RedisEntry
        const text = JSON.stringify(value)
        return { id: `${name} ${text}`, writer: origin, stamp: String(expiresAtMs) }
      })

/** Those that name the holders come first. */
export const redisPermitSources = (keys: readonly HeldKey[]): readonly PermitSource[] => {
  const wordsOf = ({ name, leaseMs }: HeldKey, text: string) =>
    ({ service: 'redis', name, text, ttlMs: leaseMs }) as const
  const named = (
    key: HeldKey,
    text: string,
    isPooled: boolean,
    read: (data: Data) => readonly Permit[],
  ): PermitSource => ({
    ...wordsOf(key, text),
    isPooled,
    inUse: (views) => onServers(views, read).filter(isTaken),
  })
  const counted = (key: HeldKey, text: string, read: (entry: RedisEntry | undefined) => unknown) =>
    counterSources(wordsOf(key, text), read(key.entry), (views) =>
      onServers(views, (data) => [read(data.granted(key.name))]),
    )
  const ofNames = (key: HeldKey): readonly PermitSource[] => {
    const { name } = key
    const prefixes = [...name.matchAll(/[:/._-]/g)].map(({ index }) => name.slice(0, index + 1))
    const others = keys.filter((one) => one !== key).map((one) => one.name)
    return [
      named(
        key,
        `a key like ${name}`,
        false,
        keyPermits((other) => isOfKind(other, name)),
      ),
      ...prefixes.map((prefix) =>
        named(
          key,
          `a key that begins with ${prefix}`,
          false,
          keyPermits((other) => other.startsWith(prefix) && !others.includes(other)),
        ),
      ),
    ]
  }
  const ofNumbers = (key: HeldKey): readonly PermitSource[] => [
    ...counted(key, `the counter ${key.name}`, (entry) =>
      typeof entry?.value === 'string' ? entry.value : undefined,
    ),
    ...elementsOf(key.entry).flatMap(([field]) =>
      counted(
        key,
        `the counter ${field} in ${key.name}`,
        (entry) => elementsOf(entry).find(([id]) => id === field)?.[1],
      ),
    ),
  ]
  return [
    ...keys.map((key) =>
      named(key, `an element of the key "${key.name}"`, true, elementPermits(key)),
    ),
    ...keys.map((key) =>
      named(key, `an element that is taken from the list ${key.name}`, true, (data) =>
        data.taken(key.name).map((writer) => ({ id: writer.hold, writer })),
      ),
    ),
    ...keys.flatMap(ofNames),
    ...keys.flatMap(ofNumbers),
  ]
}
