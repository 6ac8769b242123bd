/** Recognises a lock in a hash field with a TTL, in a run without faults. */

import { fieldsOf } from './redis-places.ts'
import type { RedisEntry } from './redis-places.ts'

/** The field of a hash that is its lock. */
interface ExpiringField {
  readonly leaseMs: number
  /** Whether it was still there after the release. */
  readonly isLeft: boolean
  /** The fields that are not the lock, such as a counter. The name of the lock's own may differ in each hold. */
  readonly otherFields: readonly string[]
}

export const watchFields = (declared: string | undefined) => {
  /** The TTL with which each expiry was set. */
  const leases = new Map<string, number>()
  return {
    look(key: string, entry: RedisEntry, nowMs: number): void {
      for (const { field, expiresAtMs } of fieldsOf(entry)) {
        const id = `${key} ${field} ${expiresAtMs}`
        if (expiresAtMs !== undefined && !leases.has(id))
          leases.set(id, expiresAtMs - Math.floor(nowMs))
      }
    },
    /** Compares a key at the grant with what the servers had of it after the release. */
    lockIn(key: string, held: RedisEntry, left: readonly RedisEntry[]): ExpiringField | undefined {
      const staying = new Set(left.flatMap(fieldsOf).map(({ field }) => field))
      const possible = fieldsOf(held).filter(({ field }) => field === (declared ?? field))
      const freed = possible.filter(({ field }) => !staying.has(field))
      const lock = (freed.length > 0 ? freed : possible).find(
        ({ expiresAtMs }) => expiresAtMs !== undefined,
      )
      if (lock === undefined) return undefined
      const names = [...fieldsOf(held).map(({ field }) => field), ...staying]
      return {
        leaseMs: leases.get(`${key} ${lock.field} ${lock.expiresAtMs}`) ?? Infinity,
        isLeft: staying.has(lock.field),
        otherFields: names.filter((name) => name !== lock.field),
      }
    },
  }
}
