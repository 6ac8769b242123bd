/** A write without the lock that did no harm, because no other client used the data at that time: lucky, not safe. */

import type { TraceEvent } from '#sim'
import type { RunSetup } from '../../engine/run/setup.ts'
import type { Row } from './rows.ts'
import { holdsOf } from './picture/holds.ts'
import { operationsOf } from './picture/operations.ts'

/** The write. */
export interface NearMiss {
  readonly client: string
  readonly atMs: number
}

/** What to say about it. */
export const nearMissText = ({ client }: NearMiss): string =>
  `${client} wrote without the lock; no harm was done, by luck`

/** The first write of a client that did not have the lock. A store that checks tokens would have refused it. */
export const nearMissOf = (
  { fencing }: RunSetup,
  events: readonly TraceEvent[],
): NearMiss | undefined => {
  if (fencing !== 'off') return undefined
  const { grants } = holdsOf(events, Infinity, null)
  const write = operationsOf(events, grants).find(
    ({ kind, isUnheld }) => kind === 'written' && isUnheld,
  )
  return write && { client: write.client, atMs: write.atMs }
}

/** The rows that show it, by their events: the grant of that client, the end of that grant, and the write. */
export const nearMissEvents = (
  rows: readonly Row[],
  { client, atMs }: NearMiss,
): readonly number[] =>
  (['granted', 'service-revoked', 'store-written'] as const).flatMap(
    (kind) =>
      rows
        .findLast(
          (row) => row.kind === kind && row.atMs <= atMs && (row.client ?? row.actor) === client,
        )
        ?.events.slice(0, 1) ?? [],
  )
