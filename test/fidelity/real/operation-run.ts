/** Runs an operation on real servers, with a new Node process for its setup, each job and its invariant. */

import { randomUUID } from 'node:crypto'
import { EventEmitter } from 'node:events'
import { fileURLToPath } from 'node:url'
import type pg from 'pg'
import { endProgram, startProgram, until } from '../conformance/servers.ts'
import { connected } from '../conformance/sql/postgres.ts'
import { TEST_MAX_MS } from '../../support/runner/watchdog.ts'
import { POSTGRES, REDIS } from './backends.ts'
import type { StartedServer } from './backends.ts'
import { Link } from './link.ts'
import type { CallResult, OperationCall } from './operation-process.ts'

const PROCESS = fileURLToPath(new URL('operation-process.js', import.meta.url))

type Version = Pick<OperationCall, 'file' | 'version'>

/** One run, with a Redis server and a database of its own. All its processes use the same two links. */
export class OperationRun {
  readonly redis: Link
  readonly postgres: Link
  /** Emits the name of each command, in lower case, that Redis has executed. */
  readonly executed = new EventEmitter()
  private readonly database = randomUUID()
  private readonly environment = { ...process.env }
  private readonly jobs: Promise<CallResult>[] = []
  private readonly version: Version
  private readonly server: StartedServer
  private readonly admin: pg.Client

  private constructor(version: Version, server: StartedServer, admin: pg.Client) {
    this.version = version
    this.server = server
    this.admin = admin
    this.redis = new Link(
      () => Promise.resolve(server.port),
      REDIS.framing,
      ([name = '']) => this.executed.emit(name.toLowerCase()),
    )
    this.postgres = new Link(
      () => Promise.resolve(admin.port),
      POSTGRES.framing,
      () => undefined,
    )
  }

  /** Creates the tables and calls `setup`. */
  static async prepare(version: Version, postgresPort: number): Promise<OperationRun> {
    const admin = await until(() => connected(postgresPort))
    const run = new OperationRun(version, await REDIS.start(version.file), admin)
    await admin.query(`CREATE DATABASE "${run.database}"`)
    Object.assign(run.environment, {
      REDIS_URL: `redis://127.0.0.1:${await run.redis.listen()}`,
      DATABASE_URL: `postgres://postgres@127.0.0.1:${await run.postgres.listen()}/${run.database}`,
    })
    const { error } = await run.call('setup')
    if (error !== undefined) throw new Error(`the setup of ${version.file} threw ${error}`)
    return run
  }

  /** Starts the next job, and waits for its end. */
  job(): Promise<CallResult> {
    const job = this.call('job', this.jobs.length + 1)
    this.jobs.push(job)
    return job
  }

  /** Starts the next job, and waits until it sends this statement. The returned function delivers it, and waits for the end of the job. */
  async jobHeldAt(statement: RegExp): Promise<() => Promise<CallResult>> {
    const held = this.postgres.hold('request', statement)
    const job = this.job()
    const deliver = await Promise.race([held, job])
    if (typeof deliver !== 'function')
      throw new Error(`a job ended before ${statement}: ${JSON.stringify(deliver)}`)
    return () => {
      deliver()
      return job
    }
  }

  /** Waits until a statement is blocked by a lock in the database. */
  blocked(): Promise<void> {
    const waiting = `SELECT FROM pg_stat_activity WHERE datname = $1 AND wait_event_type = 'Lock'`
    return until(async () => {
      const { rowCount } = await this.admin.query(waiting, [this.database])
      if (rowCount === 0) throw new Error('no statement waits for a lock')
    }, TEST_MAX_MS)
  }

  /** Waits for all jobs, and calls the invariant. Each run has a fault, so the outcome of a job that threw is unknown. */
  async judge(): Promise<{ jobs: readonly string[]; invariant: string }> {
    const jobs = (await Promise.all(this.jobs)).map((result, index) => ({
      n: index + 1,
      outcome: result.error === undefined ? 'ok' : 'unknown',
      ...result,
    }))
    const { value, error } = await this.call('invariant', jobs)
    return {
      jobs: jobs.map((job) => job.error ?? 'ok'),
      invariant: error ?? (value === false ? 'returned false' : 'held'),
    }
  }

  async end(): Promise<void> {
    this.redis.end()
    this.postgres.end()
    await Promise.all([this.server.end(), this.admin.end()])
  }

  private async call(part: OperationCall['part'], argument?: unknown): Promise<CallResult> {
    const call: OperationCall = { ...this.version, part, argument }
    const child = startProgram(process.execPath, [PROCESS, JSON.stringify(call)], {
      env: this.environment,
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    })
    const result = await new Promise<CallResult>((resolve, reject) => {
      child.once('message', resolve)
      child.once('exit', () => reject(new Error(`the ${part} of ${call.file} ended its process`)))
    })
    await endProgram(child)
    return result
  }
}
