/** PostgreSQL for real code: all endpoints are one database, and the lock is an advisory lock, a locked table or a row. */

import type { Origin, ServiceViews } from '#sim'
import { EPOCH_MS } from '../../../node/node-process.ts'
import type { LockPlace, Backend, BackendViews } from '../backend.ts'

/** The data of one server. */
export type Database = ServiceViews['sql']

/** Its own port and the next one, PgBouncer's, and Supavisor's; or its Unix socket. */
const ENDPOINT = /:(?:5432|5433|6432|6543)$|\.s\.PGSQL\./

/** Whether an endpoint such as `db:5432` is PostgreSQL's, whatever is sent to it. */
export const isPostgresEndpoint = (endpoint: string): boolean => ENDPOINT.test(endpoint)

/** The high half of the number after the length: version 3 of the protocol, or a request for TLS. */
const GREETINGS = [3, 1234]

/** Whether these first bytes of a connection are in its protocol. Those of Redis never begin with 0. */
export const isPostgresGreeting = (bytes: Buffer): boolean =>
  bytes.length >= 8 && bytes[0] === 0 && GREETINGS.includes(bytes.readUInt16BE(4))

/** Every host leads to the current primary, as a virtual address does. */
export const postgresStore: Backend = {
  serversFor: () => 1,
  options: (tables) => ({ flavour: 'postgres', epochMs: EPOCH_MS, tables }),
  serverAt: (machine) => machine.leaderOf('sql'),
}

/** A place in the database. `holdersOn` reads one primary. */
export const databasePlace = (
  words: Pick<LockPlace, 'name' | 'text' | 'options' | 'widened'>,
  holdersOn: (data: Database) => readonly Origin[],
): LockPlace => {
  const holders = ({ sql }: BackendViews): readonly Origin[] => {
    const all: Origin[] = []
    for (const { up, data } of sql) {
      if (!up || data.role !== 'primary') continue
      for (const origin of holdersOn(data)) {
        if (!all.some(({ hold }) => hold === origin.hold)) all.push(origin)
      }
    }
    return all
  }
  const exists = (views: BackendViews): boolean => holders(views).length > 0
  return { service: 'sql', ...words, holders, writers: holders, exists }
}

const anyAdvisoryPlace = (name: string): LockPlace =>
  databasePlace({ name, text: 'an advisory lock whose number changes' }, (data) =>
    data.advisoryNames().flatMap((one) => data.advisoryHolders(one)),
  )

/** The advisory lock with this number, or these two numbers. */
export const advisoryPlace = (number: string): LockPlace => {
  const name = `advisory lock ${number}`
  return databasePlace(
    { name, text: `the ${name}`, widened: () => anyAdvisoryPlace(name) },
    (data) => data.advisoryHolders(number),
  )
}

/** A table that is locked with LOCK TABLE. */
export const tablePlace = (table: string): LockPlace =>
  databasePlace(
    { name: `table ${table}`, text: `a transaction's lock on the table ${table}` },
    (data) => data.tableHolders(table),
  )
