/** A real PgBouncer in front of PostgreSQL. Each lane has its own pool. */

import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  asOrdinaryUser,
  endProgram,
  freePort,
  startProgram,
  temporaryFolder,
  until,
} from '../servers.ts'
import { shared } from './database.ts'
import type { Connection, Database } from './database.ts'
import { connected, connectionOf, postgresDatabase, startPostgres } from './postgres.ts'

/** Fewer than the number of clients. */
export const BACKENDS = 2

/** A pool in the output of `show pools`. */
interface PoolRow {
  readonly database: string
  readonly cl_active: string
  readonly cl_waiting: string
  readonly sv_login: string
}

/** A connection to PostgreSQL in the output of `show servers`. */
interface ServerRow {
  readonly database: string
  readonly remote_pid: number
}

/** The same connection as PostgreSQL sees it. */
interface BackendRow {
  readonly pid: number
  readonly lane: string
  readonly idle: boolean
  readonly waits: boolean
}

const poolOf = (lane: number): string => `lane${lane}`

const startPooler = async (serverPort: number, lanes: number) => {
  const folder = temporaryFolder()
  const user = asOrdinaryUser(folder)
  const port = await freePort()
  const pools = Array.from(
    { length: lanes },
    (_, lane) =>
      `${poolOf(lane)} = host=127.0.0.1 port=${serverPort} dbname=postgres user=postgres`,
  )
  const settings = {
    listen_addr: '127.0.0.1',
    listen_port: port,
    unix_socket_dir: '',
    auth_type: 'any',
    admin_users: 'postgres',
    pool_mode: 'transaction',
    default_pool_size: BACKENDS,
    max_client_conn: 1_000,
  }
  const lines = Object.entries(settings).map(([name, value]) => `${name} = ${value}`)
  const file = join(folder, 'pgbouncer.ini')
  writeFileSync(file, ['[databases]', ...pools, '[pgbouncer]', ...lines, ''].join('\n'))
  const program = startProgram('pgbouncer', ['-q', file], { ...user, cwd: folder })
  return { port, end: () => endProgram(program) }
}

/** Starts PostgreSQL and PgBouncer. */
export const pgbouncerDatabase = async (lanes: number): Promise<Database> => {
  const server = await startPostgres()
  const pooler = await startPooler(server.port, lanes)
  const direct = await postgresDatabase(server.port)
  const admin = await connected(server.port)
  const status = await until(() => connected(pooler.port, 'pgbouncer'))
  /** The number of connected clients, by lane. */
  const clients = new Map<number, number>()
  const look = shared(async () => {
    const pools = await status.query<PoolRow>('show pools')
    const servers = await status.query<ServerRow>('show servers')
    const backends = await admin.query<BackendRow>(
      `select pid, application_name as lane, state like 'idle%' as idle,
         exists (select from pg_locks l where l.pid = a.pid and not granted) as waits
       from pg_stat_activity a where application_name like 'lane%'`,
    )
    return { pools: pools.rows, servers: servers.rows, backends: backends.rows }
  })
  return {
    ...direct,
    quietLooks: 2,
    async connect(lane) {
      const connection = connectionOf(await connected(pooler.port, poolOf(lane), poolOf(lane)))
      clients.set(lane, (clients.get(lane) ?? 0) + 1)
      return {
        ...connection,
        cut() {
          connection.cut()
          clients.set(lane, (clients.get(lane) ?? 0) - 1)
        },
      }
    },
    /** Clients without an answer wait for a lock, or for a backend. */
    async quiet(lane, open, cut) {
      const seen = await look()
      const pool = seen.pools.find(({ database }) => database === poolOf(lane))
      if (pool === undefined || Number(pool.sv_login) > 0) return undefined
      const [active, waiting] = [Number(pool.cl_active), Number(pool.cl_waiting)]
      // PgBouncer notices a closed client when it reads from it, but it does not read from clients that wait for a backend.
      const dead = active + waiting - (clients.get(lane) ?? 0)
      const own = seen.servers.filter(({ database }) => database === poolOf(lane))
      const isOwn = ({ pid }: BackendRow): boolean => own.some((each) => each.remote_pid === pid)
      const backends = seen.backends.filter((each) => each.lane === poolOf(lane))
      const waits = backends.filter((each) => isOwn(each) && each.waits).length
      // A backend whose client disconnected while it waited ends when it gets the lock.
      const isSettled = backends.every((each) => each.waits || (each.idle && isOwn(each)))
      return isSettled && waits + waiting === open.length + dead ? cut.slice(0, dead) : undefined
    },
    // A setting would affect the next client of the backend.
    resetSession: undefined,
    async cleanBackends(connections) {
      const some = connections.slice(0, BACKENDS)
      const all = async (text: string): Promise<void> => {
        await Promise.all(some.map((each: Connection) => each.ask(text, 'select')))
      }
      await all('begin')
      await all('select pg_advisory_unlock_all()')
      await all('commit')
    },
    async end() {
      await pooler.end()
      await server.end()
    },
  }
}
