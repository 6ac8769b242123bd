/** The views that show sessions and their advisory locks (manual, view-pg-locks, monitoring-stats). */

import type { Session, SqlState } from '../../../../services/sql/memory.ts'
import { MODE } from '../../../../services/sql/named-locks.ts'
import type { LockGrant } from '../../../../services/sql/named-locks.ts'
import type { Wait } from '../../../../services/sql/waits.ts'
import { backendOf, databaseOf } from '../backend.ts'
import type { Running } from '../backend.ts'
import { timeAt } from '../server-clock.ts'
import { settingOf } from '../settings.ts'
import type { Datum } from '../values/types.ts'
import type { SystemView } from './system-views.ts'

/** A missing column is NULL. */
export type ViewRow = Readonly<Record<string, Datum>>

export const viewOf = (
  columns: SystemView['columns'],
  rowsOf: (running: Running) => readonly ViewRow[],
): SystemView => ({
  columns,
  rows: (running) =>
    rowsOf(running).map((row) => Object.keys(columns).map((name) => row[name] ?? null)),
})

/** The first OID for objects of users. */
const DATABASE_OID = 16_384

/** The two halves of the key of an advisory lock, and whether it is one number or two. */
const keyColumns = (name: string): ViewRow => {
  const parts = name.split(', ').map(BigInt)
  const [first = 0n, second] = parts
  return {
    classid: Number(BigInt.asUintN(32, second === undefined ? first >> 32n : first)),
    objid: Number(BigInt.asUintN(32, second ?? first)),
    objsubid: parts.length,
  }
}

/** The date at a past time of the monotonic clock. */
const dateAt = (state: SqlState, ms: number): Datum =>
  timeAt(state, state.wallMs() - (state.nowMs - ms))

const lockRow = (state: SqlState, { lock, session, mode }: LockGrant, wait?: Wait): ViewRow => {
  const { pid, transactions } = backendOf(state, session)
  return {
    locktype: 'advisory',
    database: DATABASE_OID,
    ...keyColumns(lock.name),
    virtualtransaction: `${pid}/${session.transaction === 'open' ? transactions + 1 : 0}`,
    pid,
    mode: mode === MODE.share ? 'ShareLock' : 'ExclusiveLock',
    granted: Number(wait === undefined),
    fastpath: 0,
    waitstart: wait === undefined ? null : dateAt(state, wait.sinceMs),
  }
}

/** A session that has taken a lock several times in one mode has one row. */
const isFirstOfMode = (grant: LockGrant): boolean =>
  grant ===
  grant.lock.grants.find(({ session, mode }) => session === grant.session && mode === grant.mode)

const lockRows = ({ state }: Running): readonly ViewRow[] =>
  [...state.advisory.values()].flatMap(({ grants, waiters }) => [
    ...grants.filter(isFirstOfMode).map((grant) => lockRow(state, grant)),
    ...waiters.map(({ grant, wait }) => lockRow(state, grant, wait)),
  ])

const IDLE_STATES = {
  none: 'idle',
  open: 'idle in transaction',
  failed: 'idle in transaction (aborted)',
}

const activityOf = (running: Running, session: Session): ViewRow => {
  const { state } = running
  const { execution, transaction } = session
  const backend = backendOf(state, session)
  const queryStart = backend.query === '' ? null : timeAt(state, backend.statementAtMs)
  const hasTransaction = transaction === 'open' || backend.savepoints.length > 0
  return {
    datid: DATABASE_OID,
    datname: databaseOf(state),
    pid: backend.pid,
    usename: state.userName ?? 'postgres',
    application_name: settingOf({ ...running, session, backend }, 'application_name'),
    backend_start: timeAt(state, backend.connectedAtMs),
    xact_start: hasTransaction ? timeAt(state, session.nowMs) : null,
    query_start: queryStart,
    state_change: execution === undefined ? dateAt(state, session.lastActiveMs) : queryStart,
    state: execution === undefined ? IDLE_STATES[transaction] : 'active',
    query: backend.query,
    backend_type: 'client backend',
  }
}

const waitEventOf = (state: SqlState, session: Session): readonly string[] => {
  const { execution, wait } = session
  if (state.standbys.waiting.some((commit) => commit.session === session)) return ['IPC', 'SyncRep']
  if (execution === undefined) return ['Client', 'ClientRead']
  if (wait === undefined || wait.ending !== undefined) return []
  const { table, key, obstacle } = wait
  if (table !== undefined) return ['Lock', obstacle.waits === undefined ? 'transactionid' : 'tuple']
  if (obstacle === state.advisory.get(key)) return ['Lock', 'advisory']
  if (obstacle === state.tableLocks.get(key)) return ['Lock', 'relation']
  return ['Timeout', 'PgSleep']
}

/** A transaction keeps the rows that it has seen first. Only what a session waits for is always current. */
const activityRows = (running: Running): readonly ViewRow[] => {
  const { state, backend } = running
  backend.seenActivity ??= new Map(
    [...state.sessions.values()].map((session) => [session, activityOf(running, session)]),
  )
  return [...backend.seenActivity].map(([session, row]) => {
    if (!state.sessions.has(session.connection)) return row
    const [type = null, event = null] = waitEventOf(state, session)
    return { ...row, wait_event_type: type, wait_event: event }
  })
}

export const SESSION_VIEWS: Readonly<Record<string, SystemView>> = {
  'pg_catalog.pg_locks': viewOf(
    {
      locktype: 'text',
      database: 'oid',
      relation: 'oid',
      page: 'int4',
      tuple: 'int2',
      virtualxid: 'text',
      transactionid: 'xid',
      classid: 'oid',
      objid: 'oid',
      objsubid: 'int2',
      virtualtransaction: 'text',
      pid: 'int4',
      mode: 'text',
      granted: 'bool',
      fastpath: 'bool',
      waitstart: 'timestamptz',
    },
    lockRows,
  ),
  'pg_catalog.pg_stat_activity': viewOf(
    {
      datid: 'oid',
      datname: 'name',
      pid: 'int4',
      leader_pid: 'int4',
      usename: 'name',
      application_name: 'text',
      // These two are NULL, as for a Unix socket: simulated machines have no addresses.
      client_addr: 'inet',
      client_hostname: 'text',
      backend_start: 'timestamptz',
      xact_start: 'timestamptz',
      query_start: 'timestamptz',
      state_change: 'timestamptz',
      wait_event_type: 'text',
      wait_event: 'text',
      state: 'text',
      query: 'text',
      backend_type: 'text',
    },
    activityRows,
  ),
  'pg_catalog.pg_database': viewOf(
    { oid: 'oid', datname: 'name', datistemplate: 'bool', datallowconn: 'bool' },
    ({ state }) => [
      { oid: DATABASE_OID, datname: databaseOf(state), datistemplate: 0, datallowconn: 1 },
    ],
  ),
}
