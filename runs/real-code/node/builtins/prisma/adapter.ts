/** The driver adapter through which the WebAssembly engine reaches PostgreSQL. It serves all interfaces from Prisma 5.11 to 6.19. */

import { DatabaseError } from 'pg-protocol'
import { outside } from '../environment.ts'
import { within } from './connection.ts'
import type { Connection, Reply, Statement } from './connection.ts'
import type { Datasource } from './datasource.ts'
import { EngineError, startTimeout } from './errors.ts'
import { Pool } from './pool.ts'
import { resultSetOf, statementOf, UnreadableColumn } from './values.ts'
import type { Query } from './values.ts'

type Run = (statement: Statement) => Promise<Reply>

/** The code under which the engine reports an error of its adapter. */
const EXTERNAL_ERROR = 'P2036'

/**
 * Continues in a task of its own. The engine does all its pending work in one microtask, so the requests of all jobs that entered it
 * together would be sent for the first.
 */
export const ownTask = (): Promise<void> => new Promise((resolve) => outside.setImmediate(resolve))

export const isBefore = (version: string, other: string): boolean =>
  version.localeCompare(other, 'en', { numeric: true }) < 0

export class Adapter {
  /** The texts of raw queries. */
  readonly rawSql = new Set<string>()
  /** How long a transaction of the request that has just entered the engine waits for a connection. Only the native engine has a pool to wait for. */
  maxWaitMs = Infinity
  private readonly source: Datasource
  private readonly pool: Pool
  private readonly errors: EngineError[] = []
  private readonly version: string

  constructor(source: Datasource, version: string) {
    this.source = source
    this.pool = new Pool(source)
    this.version = version
  }

  /** Opens the first connection. */
  async connect(): Promise<void> {
    const checkout = this.pool.checkOut()
    await checkout.connection
    checkout.release()
  }

  close(): void {
    this.pool.close()
  }

  /** The object that the engine calls. */
  forEngine(): object {
    const queries = this.queriesWith(async (statement) => {
      const checkout = this.pool.checkOut()
      try {
        return await (await checkout.connection).run(statement)
      } finally {
        checkout.release()
      }
    })
    const info = { schemaName: this.source.schema, supportsRelationJoins: true }
    const context = (maxWaitMs: number): object => ({
      ...queries,
      startTransaction: () => this.resultOf(this.begin(maxWaitMs)),
    })
    return {
      ...queries,
      getConnectionInfo: () => ({ ok: true, value: info }),
      startTransaction: (level?: string) => this.resultOf(this.begin(this.takeMaxWait(), level)),
      transactionContext: async () => ({ ok: true, value: context(this.takeMaxWait()) }),
      executeScript: async () => ({ ok: true }),
      dispose: async () => ({ ok: true }),
    }
  }

  /** Puts the errors of the native driver into a response, for which the engine has only a number. */
  withErrors(response: string): string {
    if (!response.includes(EXTERNAL_ERROR)) return response
    return JSON.stringify(
      JSON.parse(response),
      (
        _,
        value: { readonly error_code?: string; readonly meta?: { readonly id: number } } | null,
      ) =>
        value?.error_code === EXTERNAL_ERROR ? this.errors[value.meta?.id ?? -1]?.toJSON() : value,
    )
  }

  private takeMaxWait(): number {
    const { maxWaitMs } = this
    this.maxWaitMs = Infinity
    return maxWaitMs
  }

  private queriesWith(run: Run): object {
    const replyTo = (query: Query): Promise<Reply> =>
      run(statementOf(query, this.rawSql.has(query.sql)))
    return {
      provider: 'postgres',
      adapterName: '@prisma/adapter-pg',
      queryRaw: (query: Query) =>
        this.resultOf(
          replyTo(query).then((reply) => resultSetOf(reply, isBefore(this.version, '5.15'))),
        ),
      executeRaw: (query: Query) => this.resultOf(replyTo(query).then(({ count }) => count)),
    }
  }

  private async begin(maxWaitMs: number, level?: unknown): Promise<object> {
    const checkout = this.pool.checkOut()
    let connection: Connection
    try {
      connection = await within(maxWaitMs, checkout.connection, startTimeout)
      await connection.run({ sql: 'BEGIN' })
      if (typeof level === 'string')
        await connection.run({ sql: `SET TRANSACTION ISOLATION LEVEL ${level}` })
    } catch (error) {
      checkout.release()
      throw error
    }
    // After a failed COMMIT the engine may still roll back, when the connection belongs to another request.
    let isOpen = true
    const end = async (sql: string): Promise<void> => {
      if (!isOpen) return
      isOpen = false
      await connection.run({ sql }).finally(() => checkout.release())
    }
    return {
      ...this.queriesWith((statement) => connection.run(statement)),
      // Otherwise the engine sends COMMIT itself, and keeps the connection for ever if that fails.
      options: { usePhantomQuery: true },
      commit: () => this.resultOf(end('COMMIT')),
      rollback: () => this.resultOf(end('ROLLBACK')),
    }
  }

  private async resultOf(work: Promise<unknown>): Promise<object> {
    const result = await work.then(
      (value) => ({ ok: true, value }),
      (error: unknown) => ({ ok: false, error: this.describe(error) }),
    )
    await ownTask()
    return result
  }

  private describe(error: unknown): object {
    if (error instanceof UnreadableColumn)
      return { kind: 'UnsupportedNativeDataType', type: error.message }
    if (error instanceof EngineError) return { kind: 'GenericJs', id: this.errors.push(error) - 1 }
    if (!(error instanceof DatabaseError)) throw error
    const { code, severity, message, detail, column, hint } = error
    const kind = isBefore(this.version, '6.4') ? 'Postgres' : 'postgres'
    return { kind, code, severity, message, detail, column, hint }
  }
}
