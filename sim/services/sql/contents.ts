/** The rows and locks of a relational server, for the state pane. */

import { roleAmong } from '../contents.ts'
import type { Content } from '../contents.ts'
import { rowExpiryMs } from './expiry.ts'
import type { Session, SqlState, Table } from './memory.ts'
import { View } from './view.ts'

const clientOf = ({ request, connection }: Session): string =>
  request?.origin.client ?? connection.client

const rowsIn = (state: SqlState, table: Table, name: string, hasKeys: boolean) => {
  const view = new View(state)
  const keys = new Set([...table.committed.keys(), ...table.pending.keys()])
  return [...keys].flatMap((key): readonly Content[] => {
    const [committed, pending] = [table.committed.get(key), table.pending.get(key)]
    const version = committed ?? pending?.version
    // A table that SQL text has created has keys without a meaning.
    const row = `row ${name} ${hasKeys ? key : `#${version?.row ?? key}`}`
    const holder = view.lockHolder(table.name, key)?.client
    const waiters = view.lockWaiters(table.name, key).map(({ client }) => client)
    return [
      committed && {
        name: row,
        value: committed.columns,
        expiresAtMs: rowExpiryMs(state, table.name, committed.columns),
        isWallTime: true,
        owner: committed.origin.client,
      },
      pending && {
        name: `uncommitted ${row}`,
        value: pending.version?.columns ?? 'deleted',
        owner: pending.version?.origin.client ?? clientOf(pending.session),
      },
      holder !== undefined || waiters.length > 0
        ? { name: `lock on ${row}`, value: 'held', owner: holder, waiters }
        : undefined,
    ].filter((one) => one !== undefined)
  })
}

const namedLocks = (kind: string, locks: SqlState['advisory']): readonly Content[] =>
  [...locks.values()].map(({ name, grants, waiters }) => ({
    name: `${kind} ${name}`,
    value: `held by ${[...new Set(grants.map(({ origin }) => origin.client))].join(', ')}`,
    owner: grants[0]?.origin.client,
    waiters: waiters.map(({ grant }) => grant.origin.client),
  }))

export const sqlContents = (state: SqlState): readonly Content[] => {
  const defined = new Set(new View(state).tables().map(({ name }) => name))
  // The catalog of SQL text is in tables, too.
  const tables = [...state.tables.values()].filter(
    ({ name }) => defined.size === 0 || defined.has(name),
  )
  // Every statement locks its tables, which matters only if another one has to wait.
  const contested = new Map([...state.tableLocks].filter(([, { waiters }]) => waiters.length > 0))
  return [
    ...roleAmong(state.size, state.role),
    ...tables.flatMap((table) => rowsIn(state, table, table.name, defined.size === 0)),
    ...namedLocks('advisory lock', state.advisory),
    ...namedLocks('lock on table', contested),
  ]
}
