/** A real PostgreSQL. */

import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import {
  asOrdinaryUser,
  endProgram,
  freePort,
  startProgram,
  temporaryFolder,
  until,
} from '../servers.ts'
import { answerOfRows, quietBy, shared, valuesOf } from './database.ts'
import type { Connection, Database } from './database.ts'

/** Debian and Ubuntu have one folder for each version. */
export const POSTGRES_FOLDER = '/usr/lib/postgresql'

export const DEADLOCK_TIMEOUT_MS = 250

const newestPrograms = (): string => {
  const versions = readdirSync(POSTGRES_FOLDER).toSorted(
    (one, other) => Number(other) - Number(one),
  )
  const newest = versions.find((version) =>
    existsSync(join(POSTGRES_FOLDER, version, 'bin/initdb')),
  )
  if (newest === undefined) throw new Error(`no PostgreSQL server in ${POSTGRES_FOLDER}`)
  return join(POSTGRES_FOLDER, newest, 'bin')
}

/** Starts a server from a folder of programs; with `primaryPort`, as a standby. Returns its port and a function that ends it. */
export const startPostgres = async (
  programs = newestPrograms(),
  primaryPort?: number,
): Promise<{ port: number; end: () => Promise<void> }> => {
  const folder = temporaryFolder(true)
  const user = asOrdinaryUser(folder)
  const data = join(folder, 'data')
  const create = (program: string, ...words: readonly string[]): void =>
    void execFileSync(
      join(programs, program),
      ['-D', data, '-U', 'postgres', '--no-sync', ...words],
      { ...user, cwd: folder, stdio: 'ignore' },
    )
  if (primaryPort === undefined) create('initdb', '-A', 'trust', '--locale=C', '-E', 'UTF8')
  else create('pg_basebackup', '-h', '127.0.0.1', '-p', String(primaryPort), '-R', '-c', 'fast')
  const port = await freePort()
  const settings = {
    listen_addresses: '127.0.0.1',
    port,
    unix_socket_directories: '',
    fsync: 'off',
    synchronous_commit: 'off',
    full_page_writes: 'off',
    autovacuum: 'off',
    max_connections: 400,
    deadlock_timeout: DEADLOCK_TIMEOUT_MS,
  }
  const words = Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`])
  const program = startProgram(join(programs, 'postgres'), ['-D', data, ...words], {
    ...user,
    cwd: folder,
  })
  return { port, end: () => endProgram(program) }
}

/** Connects a client. */
export const connected = async (
  port: number,
  database = 'postgres',
  name = 'conformance',
): Promise<pg.Client> => {
  const address = { host: '127.0.0.1', port, user: 'postgres', database }
  const client = new pg.Client({ ...address, application_name: name })
  // Errors of cut connections are expected.
  client.on('error', () => undefined)
  await client.connect()
  return client
}

const WRITES = new Set(['INSERT', 'UPDATE', 'DELETE'])

/** Sends statements and returns the answer of the last. */
export const connectionOf = (client: pg.Client): Connection => ({
  id: (client as unknown as { readonly processID: number }).processID,
  cut: () => client.connection.stream.destroy(),
  async ask(text, last) {
    try {
      const results: pg.QueryResult | pg.QueryResult[] = await client.query(text)
      const result = Array.isArray(results) ? results.at(-1) : results
      const { command, rowCount, rows } = result as pg.QueryResult<object>
      // A COMMIT that was a rollback: node-postgres does not report it, JDBC throws.
      if (last === 'commit' && command === 'ROLLBACK') return '25P02'
      if (WRITES.has(command)) return rowCount
      return command === 'SELECT' ? answerOfRows(rows) : 'ok'
    } catch (error) {
      return (error as { readonly code?: string }).code ?? String(error)
    }
  },
})

/** Sessions of PostgreSQL. `pg_locks` is exact: a session that got a lock no longer waits in it. */
export const postgresDatabase = async (port: number): Promise<Omit<Database, 'end'>> => {
  const admin = await until(() => connected(port))
  return {
    flavour: 'postgres',
    deadlockTimeoutMs: DEADLOCK_TIMEOUT_MS,
    passMs: 2.5 * DEADLOCK_TIMEOUT_MS,
    quietLooks: 1,
    async connect() {
      return connectionOf(await connected(port))
    },
    // First all sessions, then those that wait, so that a waiting session is never taken for one that is about to end.
    quiet: quietBy(
      shared(async () => {
        const [alive, waiting] = (await admin.query(
          'select pid from pg_stat_get_activity(null); select pid from pg_locks where not granted',
        )) as unknown as readonly pg.QueryResult<{ readonly pid: number }>[]
        return {
          alive: new Set(alive?.rows.map(({ pid }) => pid)),
          waiting: new Set(waiting?.rows.map(({ pid }) => pid)),
        }
      }),
    ),
    resetSession: ({ isolation, lockWaitMs }) =>
      `rollback; select pg_advisory_unlock_all(); set lock_timeout = ${lockWaitMs};
       set default_transaction_isolation = '${isolation}'`,
    resetTable: (table, setting) =>
      `create table if not exists ${table} (k varchar(9) primary key, owner varchar(9));
       truncate ${table}${setting.rows.length === 0 ? '' : `; insert into ${table} values ${valuesOf(setting)}`}`,
  }
}
