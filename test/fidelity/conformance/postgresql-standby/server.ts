/** A real primary and its synchronous standby. SIGSTOP to the standby's WAL receiver stops the replication. */

import { dirname } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type pg from 'pg'
import type { RealServer } from '../comparison.ts'
import { programFile } from '../installation.ts'
import { isWaiting, waitFor } from '../postgresql-protocol/waiting.ts'
import { until } from '../servers.ts'
import { connected, startPostgres } from '../sql/postgres.ts'
import { isFatal, OWNER, TABLES } from './steps.ts'
import type { Recording, Step } from './steps.ts'

const answerTo = async (client: pg.Client, text: string): Promise<string> => {
  const { command, rows } = await client.query({ text, rowMode: 'array' })
  return command === 'SELECT' ? rows.join(' ') : command
}

const sessionOn = async (port: number) => {
  const client = await connected(port)
  await client.query('SET synchronous_commit = on')
  const session = {
    pid: Number(await answerTo(client, 'SELECT pg_backend_pid()')),
    answer: '',
    isClosed: false,
    async send(sql: string) {
      session.answer = 'waits'
      session.answer = await answerTo(client, sql).catch(({ code }: { code?: string }) =>
        code === undefined || isFatal(code) ? 'closed' : code,
      )
    },
  }
  client.once('end', () => (session.isClosed = true))
  return session
}

type Session = Awaited<ReturnType<typeof sessionOn>>

/** Sessions of the test itself on both servers, and the process of the WAL receiver. */
interface Pair {
  readonly primary: pg.Client
  readonly standby: pg.Client
  readonly receiver: number
}

const catchUp = async ({ primary, standby }: Pair): Promise<void> => {
  const flushed = await answerTo(primary, 'SELECT pg_current_wal_flush_lsn()')
  const hasAll = `SELECT pg_last_wal_replay_lsn() >= '${flushed}'`
  await waitFor(async () => (await answerTo(standby, hasAll)) === 'true')
}

/** Whether each session has its answer, or cannot get it before another step. */
const isQuiet = async (
  { primary }: Pair,
  sessions: readonly Session[],
  isStopped: boolean,
): Promise<boolean> => {
  for (const { pid } of sessions.filter(({ answer }) => answer === 'waits')) {
    const event = await answerTo(
      primary,
      `SELECT wait_event FROM pg_stat_activity WHERE pid = ${pid}`,
    )
    if (!(event === 'SyncRep' ? isStopped : await isWaiting(primary, pid))) return false
  }
  return true
}

/** Returns false for a step that is not possible now. */
const takeStep = async (pair: Pair, sessions: readonly Session[], step: Step): Promise<boolean> => {
  if ('passMs' in step) return sleep(step.passMs, true)
  if ('standby' in step)
    return process.kill(pair.receiver, step.standby === 'stops' ? 'SIGSTOP' : 'SIGCONT')
  const session = sessions[step.client] as Session
  const isBusy = (): boolean => session.answer === 'waits'
  if (session.isClosed || isBusy() !== 'signal' in step) return false
  if ('sql' in step) void session.send(step.sql)
  else {
    await pair.primary.query(`SELECT ${step.signal}(${session.pid})`)
    await waitFor(() => !isBusy() && (step.signal === 'pg_cancel_backend' || session.isClosed))
  }
  return true
}

const playOn = async (pair: Pair, steps: readonly Step[]): Promise<Recording> => {
  const { primary, standby } = pair
  const others = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()`
  await waitFor(async () => (await answerTo(primary, others)) === '')
  await primary.query(`DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${TABLES}`)
  await catchUp(pair)
  const sessions = [await sessionOn(primary.port), await sessionOn(primary.port)]
  const recorded: Recording[number][] = []
  let isStopped = false
  for (const step of steps) {
    if (!(await takeStep(pair, sessions, step))) continue
    if ('standby' in step) isStopped = step.standby === 'stops'
    await waitFor(() => isQuiet(pair, sessions, isStopped))
    if (!isStopped) await catchUp(pair)
    const seen = {
      answers: sessions.map(({ answer }) => answer),
      primary: await answerTo(primary, OWNER),
      standby: await answerTo(standby, OWNER),
    }
    recorded.push({ ...step, seen })
  }
  return recorded
}

export const start = async (): Promise<RealServer<readonly Step[], Recording>> => {
  const programs = dirname(programFile('postgres 18'))
  const first = await startPostgres(programs)
  const primary = await until(() => connected(first.port))
  const second = await startPostgres(programs, first.port)
  const standby = await until(() => connected(second.port))
  await primary.query("ALTER SYSTEM SET synchronous_standby_names = '*'")
  await primary.query('SELECT pg_reload_conf(); SET synchronous_commit = local')
  await waitFor(
    async () => (await answerTo(primary, 'SELECT sync_state FROM pg_stat_replication')) === 'sync',
  )
  const { rows } = await standby.query('SELECT pid FROM pg_stat_wal_receiver')
  const [{ pid: receiver }] = rows as [{ pid: number }]
  // A stopped process would not notice the end of its server.
  const resume = (): void => void process.kill(receiver, 'SIGCONT')
  process.prependOnceListener('exit', resume)
  return {
    play: (steps) => playOn({ primary, standby, receiver }, steps).finally(resume),
    async end() {
      process.off('exit', resume)
      await Promise.all([first.end(), second.end()])
    },
  }
}
