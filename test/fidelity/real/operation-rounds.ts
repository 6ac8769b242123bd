/** A process that runs the jobs of an operation concurrently on a real PostgreSQL, without faults, and prints what went wrong. */

import { setTimeout as sleep } from 'node:timers/promises'
import type pg from 'pg'
import { connected } from '../conformance/sql/postgres.ts'
import { importOperation } from './operation-module.ts'

export interface RoundsRequest {
  readonly reference: string
  /** The ports of throw-away servers on this machine: each round drops all tables. */
  readonly primary: number
  readonly standbys: readonly number[]
  readonly rounds: number
}

export interface RoundsResult {
  rounds: number
  /** The rounds after which the invariant failed. */
  wrong: number
  /** As the server has counted them, so also those that a job has caught. */
  deadlocks: number
  /** The SQLSTATEs that jobs have thrown. */
  readonly codes: string[]
}

const [JOBS, WORKERS] = [12, 4]
/** Each deadlock takes a timeout. */
const FAILURES_MAX = 10

const request = JSON.parse(process.argv[2] ?? '') as RoundsRequest
const urlOf = (port = 0): string => `postgres://postgres@127.0.0.1:${port}/postgres`
Object.assign(process.env, {
  DATABASE_URL: urlOf(request.primary),
  REPLICA_URL: urlOf(request.standbys[0]),
  REPLICA2_URL: urlOf(request.standbys[1]),
})
const [file = '', version] = request.reference.split('#')
const { locksim, setup, job, invariant } = await importOperation(file, version)
const primary = await connected(request.primary)
const standbys = await Promise.all(request.standbys.map((port) => connected(port)))

const valueOf = async (client: pg.Client, sql: string): Promise<string> =>
  String((await client.query({ text: sql, rowMode: 'array' })).rows[0]?.[0])

const prepare = async (): Promise<void> => {
  await primary.query(`DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${locksim?.tables ?? ''}`)
  await setup?.()
  const flushed = await valueOf(primary, 'SELECT pg_current_wal_flush_lsn()')
  for (const standby of standbys)
    while ((await valueOf(standby, `SELECT pg_last_wal_replay_lsn() >= '${flushed}'`)) !== 'true')
      await sleep(1)
}

const result: RoundsResult = { rounds: 0, wrong: 0, deadlocks: 0, codes: [] }

const runJob = async (n: number) => {
  try {
    return { n, outcome: 'ok', value: await job?.(n) }
  } catch (error) {
    const { code, message } = error as pg.DatabaseError
    if (code !== undefined && !result.codes.includes(code)) result.codes.push(code)
    return { n, outcome: 'failed', error: message }
  }
}

const holdsAfterJobs = async (): Promise<boolean> => {
  const jobs: Promise<unknown>[] = []
  const work = async (): Promise<void> => {
    while (jobs.length < JOBS) await (jobs[jobs.length] = runJob(jobs.length + 1))
  }
  await Promise.all(Array.from({ length: WORKERS }, work))
  return Promise.all(jobs)
    .then(invariant)
    .then(
      (value) => value !== false,
      () => false,
    )
}

const DEADLOCKS = 'SELECT sum(deadlocks) FROM pg_stat_database'
/** Ends the other sessions, which makes them report their statistics. */
const END_OTHERS = `SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity
  WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()`

await primary.query(
  'SELECT pg_stat_reset(); ALTER DATABASE postgres SET synchronous_commit = on; SET synchronous_commit = on',
)
for (
  ;
  result.rounds < request.rounds && result.wrong + result.deadlocks < FAILURES_MAX;
  result.rounds++
) {
  await prepare()
  if (!(await holdsAfterJobs())) result.wrong++
  result.deadlocks = Number(await valueOf(primary, DEADLOCKS))
}
await primary.query(END_OTHERS)
result.deadlocks = Number(await valueOf(primary, DEADLOCKS))
process.stdout.write(JSON.stringify(result), () => process.exit())
