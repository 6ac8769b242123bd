/** CONCURRENTLY: the command waits for other transactions, and blocks no reads or writes (manual, sql-createindex). */

import type { Session } from '../../../../services/sql/memory.ts'
import { waitForEndOf } from '../../../../services/sql/postgres.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import { backendIn } from '../backend.ts'
import type { Running } from '../backend.ts'
import { raise, unmodelled } from '../errors.ts'
import type { TableDefinition } from '../storage/catalog.ts'
import { turnOf } from '../storage/heap.ts'

/** A migration that has such a command is executed without a transaction in production. */
export const checkOutsideBlock = (
  { backend }: Running,
  command: string,
  isInBlock: boolean,
): void => {
  if (isInBlock && !backend.loading)
    raise('25001', `${command} CONCURRENTLY cannot run inside a transaction block`)
}

export const leaveInvalidIndex = (): never =>
  unmodelled('the invalid index that a failed command with CONCURRENTLY leaves')

export const holdsLock =
  ({ state }: Running, { id }: TableDefinition, leastMode: number) =>
  (session: Session): boolean =>
    session.grants.some(({ lock, mode }) => lock === state.tableLocks.get(id) && mode >= leastMode)

/** A statement has one while it waits, for example for an advisory lock. */
export const hasSnapshot = (session: Session): boolean =>
  session.snapshot !== undefined ||
  (session.wait !== undefined && backendIn(session)?.hasRead === true)

export const othersThat = (
  { state, session }: Running,
  isInTheWay: (other: Session) => boolean,
): readonly Session[] =>
  [...state.sessions.values()].filter((other) => other !== session && isInTheWay(other))

/** Waits for the end of the transactions that are in the way now. */
export function* outwait(
  running: Running,
  table: TableDefinition,
  isInTheWay: (other: Session) => boolean,
): Execution<void> {
  for (const other of othersThat(running, isInTheWay)) {
    if (isInTheWay(other) && (yield* waitForEndOf(other, turnOf(running, table), '')) !== 'granted')
      leaveInvalidIndex()
  }
}
