/** A real MariaDB with InnoDB. */

import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import mysql from 'mysql2'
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

/** The minimum of innodb_lock_wait_timeout. */
const SHORTEST_LOCK_WAIT_MS = 1_000
const DUPLICATE = 1062

const startServer = async (): Promise<{ port: number; end: () => Promise<void> }> => {
  const folder = temporaryFolder(true)
  const user = asOrdinaryUser(folder)
  const data = join(folder, 'data')
  execFileSync(
    'mariadb-install-db',
    ['--no-defaults', `--datadir=${data}`, '--auth-root-authentication-method=normal'],
    { ...user, cwd: folder, stdio: 'ignore' },
  )
  const port = await freePort()
  const settings = {
    datadir: data,
    'bind-address': '127.0.0.1',
    port,
    socket: join(folder, 'socket'),
    'pid-file': join(folder, 'pid'),
    'max-connections': 400,
    'innodb-flush-log-at-trx-commit': 0,
    'innodb-doublewrite': 0,
    'innodb-flush-method': 'nosync',
    'innodb-buffer-pool-size': '64M',
  }
  const words = Object.entries(settings).map(([name, value]) => `--${name}=${value}`)
  const program = startProgram('mariadbd', ['--no-defaults', ...words], { ...user, cwd: folder })
  return { port, end: () => endProgram(program) }
}

const connected = async (port: number, database?: string): Promise<mysql.Connection> => {
  const client = mysql.createConnection({
    host: '127.0.0.1',
    port,
    user: 'root',
    multipleStatements: true,
    ...(database === undefined ? {} : { database }),
  })
  client.on('error', () => undefined)
  await client.promise().query('select 1')
  return client
}

const connectionOf = (client: mysql.Connection): Connection => {
  const promised = client.promise()
  return {
    id: client.threadId as number,
    cut: () => client.destroy(),
    async ask(text, last) {
      try {
        const [results] = await promised.query(text)
        // Several statements return one result each. For a single one, rows are a list too.
        const isSeveral = Array.isArray(results) && text.includes(';')
        const result: unknown = isSeveral ? results.at(-1) : results
        if (Array.isArray(result)) return answerOfRows(result as readonly object[])
        const writes = last === 'insert' || last === 'update' || last === 'delete'
        return writes ? (result as mysql.ResultSetHeader).affectedRows : 'ok'
      } catch (error) {
        const { errno } = error as { readonly errno?: number }
        return errno === DUPLICATE ? 'ER_DUP_ENTRY' : String(errno ?? error)
      }
    },
  }
}

interface Processes {
  readonly Id: number
  readonly State: string | null
}

/** Starts MariaDB. */
export const mariadbDatabase = async (): Promise<Database> => {
  const { port, end } = await startServer()
  const first = await until(() => connected(port))
  await first.promise().query('create database if not exists test')
  first.destroy()
  const admin = (await connected(port, 'test')).promise()
  return {
    flavour: 'innodb',
    deadlockTimeoutMs: 0,
    passMs: SHORTEST_LOCK_WAIT_MS + 300,
    quietLooks: 2,
    async connect() {
      return connectionOf(await connected(port, 'test'))
    },
    // The status of the engine is always current; information_schema.innodb_trx is refreshed ten times a second.
    quiet: quietBy(
      shared(async () => {
        const [[processes, status]] = (await admin.query(
          'show processlist; show engine innodb status',
        )) as unknown as [[readonly Processes[], readonly [{ readonly Status: string }]]]
        const waiting = new Set<number>()
        for (const { Id, State } of processes) if (State === 'User lock') waiting.add(Id)
        for (const transaction of status[0].Status.split('---TRANSACTION ').slice(1)) {
          const id = /thread id (\d+)/.exec(transaction)?.[1]
          if (id !== undefined && /^LOCK WAIT/m.test(transaction)) waiting.add(Number(id))
        }
        return { alive: new Set(processes.map(({ Id }) => Id)), waiting }
      }),
    ),
    resetSession: ({ isolation, lockWaitMs }) =>
      `rollback; set autocommit = 1; do release_all_locks(); set innodb_lock_wait_timeout = ${lockWaitMs / 1_000};
       set session transaction isolation level ${isolation}`,
    resetTable: (table, setting) =>
      `create table if not exists ${table} (k varchar(9) primary key, owner varchar(9)) engine=innodb;
       truncate ${table}${setting.rows.length === 0 ? '' : `; insert into ${table} values ${valuesOf(setting)}`}`,
    end,
  }
}
