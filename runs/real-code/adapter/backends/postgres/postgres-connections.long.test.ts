/** Connections of `pg` in a simulated process: keepalive at both ends, TLS, and messages that the server sends unasked. */

import { describe, expect, it } from 'vitest'
import { realModule } from '../../../../../test/support/helpers/real-module.ts'
import { parsePlan, PLAN_FORMAT } from '../../../../engine/plan/plan.ts'
import type { PlanInput } from '../../../../engine/plan/plan.ts'
import { run } from '../../../../engine/runner/runner.ts'
import '../../../../user-code/load/node-host.ts'
import { loadRealLock } from '../../load-real-lock.ts'

interface Code {
  /** The options of the client that takes the lock. */
  readonly options?: string
  /** Runs before that client asks for the lock. It may use `client` and `connect`. */
  readonly first?: string
}

/** What clients of an advisory lock print, each line with its second. A client that gets the lock keeps it for `workMs`. */
const linesOf = ({ options = '', first = '' }: Code, input: Partial<PlanInput>): string[] => {
  const file = realModule({
    'mine.sim.ts': `import pg from 'pg'
const connect = async (options) => {
  const client = new pg.Client({ host: 'db', ...options })
  await client.on('error', () => {}).connect()
  return client
}
const tell = (text) => console.log('told:', text)
export const acquire = async () => {
  const client = await connect({ ${options} })
  ${first}
  return client.query('SELECT pg_advisory_lock(1)').then(
    () => (tell('locked'), client),
    (error) => (tell(error.code), new Promise(() => {})),
  )
}
export const release = (client) => client.query('SELECT pg_advisory_unlock(1)')`,
  })
  const { lock: algorithm } = loadRealLock(file, file)
  const lines: string[] = []
  run(parsePlan({ format: PLAN_FORMAT, algorithm: algorithm.name, ...input }), {
    algorithm,
    fact(fact) {
      if (fact.kind !== 'note' || !fact.text.startsWith('told: ')) return
      lines.push(`${fact.text.slice('told: '.length)} at ${Math.floor(fact.atMs / 1_000)} s`)
    },
  })
  return lines
}

const HOUR_MS = 3_600_000
const LOCKED = 'locked at 0 s'
const KEEPALIVE = 'keepAlive: true, keepAliveInitialDelayMillis: 5_000'

/** One client holds the lock and one waits for it, when a machine loses power after half a second. */
const powerLoss = (node: string, forMs?: number): Partial<PlanInput> => ({
  clients: 2,
  horizonMs: 3 * HOUR_MS,
  workload: { startMs: [0, 100], workMs: 3 * HOUR_MS },
  faults: [{ kind: 'crash', node, at: 500, silent: true, forMs }],
})

describe('a shutdown of the server', () => {
  it('gives the holder an error event with 57P01, and fails the query of a waiter with it', () => {
    const first = "client.on('error', ({ code }) => code && tell(`event ${code}`))"
    const faults = [{ kind: 'shutdown', node: 'database', at: 2_000 } as const]
    expect(linesOf({ first }, { ...powerLoss('database'), faults }).toSorted()).toEqual([
      '57P01 at 2 s',
      'event 57P01 at 2 s',
      LOCKED,
    ])
  })
})

describe('a sequence on a promoted replica', () => {
  it.each([
    ['skips 32 numbers after a committed one', 'COMMIT', '34'],
    ['repeats a number that was not committed', 'SELECT 1', '1'],
  ])('%s', (_, end, next) => {
    const first = `await client.query('CREATE SEQUENCE IF NOT EXISTS s')
      tell((await client.query("BEGIN; SELECT nextval('s'); ${end}"))[1].rows[0].nextval)`
    const lines = linesOf(
      { first },
      {
        clients: 2,
        servers: 2,
        services: { sql: { replication: 'asynchronous' } },
        workload: { startMs: [0, 2_000], workMs: HOUR_MS },
        faults: [{ kind: 'failover', to: 'database-2', at: 1_000 }],
      },
    )
    expect(lines).toEqual(['1 at 0 s', LOCKED, `${next} at 2 s`, 'locked at 2 s'])
  })
})

describe('tcp_user_timeout', () => {
  it.each([
    ['alone frees the lock of a silent holder only after the first probe', '', 7_275],
    ['replaces the number of probes', '-c tcp_keepalives_idle=10 -c tcp_keepalives_interval=5', 20],
  ])('%s', (_, keepalive, seconds) => {
    const options = `options: '-c tcp_user_timeout=18s ${keepalive}'`
    expect(linesOf({ options }, powerLoss('client-1'))).toEqual([LOCKED, `locked at ${seconds} s`])
  })
})

describe('a client that waits for an advisory lock while the server loses power', () => {
  it.each([undefined, 2_000])('keeps waiting without keepalive (restart: %s)', (afterMs) => {
    expect(linesOf({}, powerLoss('database', afterMs))).toEqual([LOCKED])
  })

  it('gets ETIMEDOUT 10 s after the idle time of its keepalive', () => {
    expect(linesOf({ options: KEEPALIVE }, powerLoss('database'))).toEqual([
      LOCKED,
      'ETIMEDOUT at 15 s',
    ])
  })

  it('gets ECONNRESET with the first probe if the server has restarted', () => {
    expect(linesOf({ options: KEEPALIVE }, powerLoss('database', 2_000))).toEqual([
      LOCKED,
      'ECONNRESET at 5 s',
    ])
  })

  it('gets ETIMEDOUT after the times of the system if keepalive has no idle time', () => {
    expect(linesOf({ options: 'keepAlive: true' }, powerLoss('database'))).toEqual([
      LOCKED,
      'ETIMEDOUT at 7875 s',
    ])
  })
})

describe('the advisory lock of a machine that loses power', () => {
  it.each<readonly [string, Code, number]>([
    ['by default', {}, 7_875],
    ['with the keepalive of the client', { options: KEEPALIVE }, 7_875],
    [
      'with the keepalive settings of its session',
      {
        first: `await client.query(
          'SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 3')`,
      },
      25,
    ],
  ])('is freed when the server gives up: %s', (_what, code, seconds) => {
    expect(linesOf(code, powerLoss('client-1'))).toEqual([LOCKED, `locked at ${seconds} s`])
  })
})

describe('a connection of pg', () => {
  const ALONE = { clients: 1, workload: { workMs: 10_000 } }
  const IDLE = `const idle = await connect()
  idle.once('error', (error) => tell(error.code)).on('end', () => tell('end'))`

  it('works with TLS and a password', () => {
    const options = `ssl: true, user: 'app', password: 'secret'`
    const first = 'tell(`encrypted: ${client.connection.stream.encrypted}`)'
    expect(linesOf({ options, first }, ALONE)).toEqual(['encrypted: true at 0 s', LOCKED])
  })

  it('gets the error 25P03 before its end if it is idle in a transaction for too long', () => {
    const first = `${IDLE}
  await idle.query("SET idle_in_transaction_session_timeout = '3s'")
  await idle.query('BEGIN')`
    expect(linesOf({ first }, ALONE)).toEqual([LOCKED, '25P03 at 3 s', 'end at 3 s'])
  })

  it('gets the error 57P01 before its end if another one terminates it', () => {
    const first = `${IDLE}
  const { rows } = await idle.query('SELECT pg_backend_pid() AS pid')
  setTimeout(() => client.query('SELECT pg_terminate_backend($1)', [rows[0].pid]), 2_000)`
    expect(linesOf({ first }, ALONE)).toEqual([LOCKED, '57P01 at 2 s', 'end at 2 s'])
  })

  it('gets the notifications of the channel that it listens to', () => {
    const first = `const idle = await connect()
  idle.on('notification', ({ channel, payload }) => tell(channel + ' ' + payload))
  await idle.query('LISTEN freed')
  setTimeout(() => client.query("NOTIFY other, 'a'; NOTIFY freed, 'b'"), 2_000)`
    expect(linesOf({ first }, ALONE)).toEqual([LOCKED, 'freed b at 2 s'])
  })
})
