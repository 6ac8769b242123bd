/** Something on the servers that may show the permits of a semaphore. */

import type { PermitsInUse } from '#algorithms'
import type { BackendViews, LockPlace } from '../backends/backend.ts'

export interface PermitSource extends Pick<LockPlace, 'service' | 'name' | 'text' | 'options'> {
  /** Whether all permits are in one key or row. */
  readonly isPooled: boolean
  /** The lease, if it is known. Otherwise it is measured, up to the TTL of the key. */
  readonly leaseMs?: number
  readonly ttlMs?: number
  readonly expired?: NonNullable<LockPlace['expired']>
  readonly inUse: (views: BackendViews) => PermitsInUse
}

/** A greater difference is no number of permits. */
const COUNT_MAX = 1_000

/**
 * A number as the permits in use, and as those that are left.
 *
 * @param withOne its value with one holder
 * @param valuesIn its value on each server that has it
 */
export const counterSources = (
  source: Omit<PermitSource, 'inUse' | 'isPooled'>,
  withOne: unknown,
  valuesIn: (views: BackendViews) => readonly unknown[],
): readonly PermitSource[] =>
  (Number.isInteger(Number(withOne)) ? [1, -1] : []).map((step) => ({
    ...source,
    isPooled: true,
    inUse: (views) =>
      valuesIn(views)
        .map((value) => 1 + step * (Number(value) - Number(withOne)))
        .filter((count) => Number.isInteger(count) && Math.abs(count) <= COUNT_MAX)
        .reduce((sum, count) => sum + count, 0),
  }))

/** The source as the place of a lock. A counter names no holders. */
export const placeOfSource = ({ inUse, ...words }: PermitSource): LockPlace => {
  const holders = (views: BackendViews) => {
    const permits = inUse(views)
    return typeof permits === 'number' ? [] : permits.map(({ writer }) => writer)
  }
  const exists = (views: BackendViews): boolean => {
    const permits = inUse(views)
    return (typeof permits === 'number' ? permits : permits.length) > 0
  }
  return { ...words, holders, writers: holders, exists }
}
