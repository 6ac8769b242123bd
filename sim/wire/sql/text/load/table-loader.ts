/** The session in which a new server executes its migrations and the SQL of `tables`. */

import { randomChoice, SimulationError } from '../../../../kernel/index.ts'
import { newSession } from '../../../../services/sql/memory.ts'
import type { Request, SqlState } from '../../../../services/sql/memory.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import { backendOf } from '../backend.ts'
import type { Running } from '../backend.ts'
import { ensureTransaction, finish } from '../blocks.ts'
import { removeObject } from '../define/drop.ts'
import { allTables } from '../define/entries.ts'
import { SqlError } from '../errors.ts'
import { resetVariables } from '../settings.ts'
import type { Gap } from '../storage/gaps.ts'
import { loadStatement } from './load-statement.ts'
import { statementsIn } from './script.ts'
import type { ScriptPart } from './script.ts'

/** What errors call the SQL that is not in a migration. */
export const TABLES_SQL = 'the SQL in `tables`'

const ORIGIN = { client: 'tables', hold: 'tables', activity: 'acquiring' } as const
const CONNECTION = { client: ORIGIN.client, number: 0 }
const REQUEST: Request = {
  kind: 'request',
  connection: CONNECTION,
  body: { kind: 'query', statement: '', messages: [] },
  origin: ORIGIN,
}
/** The first entry of each table of delays is 0. */
const AT_ONCE = { pick: () => 0 }

export class TableLoader {
  readonly running: Running
  private readonly doubtful = new Set<string>()

  /** Its random values do not depend on the run, so that all servers of all runs begin with the same rows. */
  constructor(empty: SqlState) {
    const state: SqlState = {
      ...empty,
      role: 'primary',
      options: { ...empty.options, replication: 'none' },
      chances: {
        ...empty.chances,
        disk: AT_ONCE,
        values: randomChoice(empty.rows).stream('tables'),
      },
      writeMs: () => 0,
      refuses: undefined,
      stalls: undefined,
    }
    const session = newSession(state, CONNECTION)
    this.running = {
      state,
      session,
      backend: backendOf(state, session),
      request: REQUEST,
      answers: [],
    }
    this.running.backend.statementAtMs = state.wallMs()
  }

  load({ file, sql }: ScriptPart): void {
    this.begin(file)
    this.execute(sql)
    this.commit()
  }

  /** Begins a part of the script. Migrations share their settings and temporary tables, but the user's own SQL gets none of them. */
  begin(file: string | undefined): void {
    const { running, doubtful } = this
    running.backend.loading = { file, doubtful }
    ensureTransaction(running)
    if (file !== undefined) return
    resetVariables(running)
    for (const { id, isTemporary } of allTables(running))
      if (isTemporary) this.atOnce(removeObject(running, id))
  }

  /** Leaves the answers to the last statement in `running`, or returns the gap that has kept it from being executed. */
  execute(sql: string): Gap | undefined {
    return this.atOnce(this.statements(sql))
  }

  /** A migration may begin a transaction that its tool commits. */
  commit(): void {
    const { session, backend } = this.running
    if (session.explicit && backend.loading?.file === undefined) this.refuseWaiting()
    if (session.transaction === 'open') this.atOnce(finish(this.running))
    if (session.grants.length > 0) this.refuseWaiting()
  }

  private *statements(sql: string): Execution<Gap | undefined> {
    let gap: Gap | undefined
    for (const statement of statementsIn(sql)) {
      this.running.answers.length = 0
      gap = yield* loadStatement(this.running, statement)
      // The user's SQL may be migrations that were joined, and a new value of an enum cannot be used before its commit.
      const { session, backend } = this.running
      if (
        backend.loading?.file === undefined &&
        !session.explicit &&
        /^alter\s+type\b/i.test(statement)
      )
        yield* finish(this.running)
    }
    return gap
  }

  private atOnce<Result>(execution: Execution<Result>): Result {
    try {
      const step = execution.next()
      if (step.done === true) return step.value
    } catch (error) {
      if (error instanceof SqlError)
        this.fail(`fails: ${error.text} (SQLSTATE ${error.code})`, error)
      if (error instanceof SimulationError) this.fail(`fails: ${error.message}`)
      throw error
    }
    return this.refuseWaiting()
  }

  private refuseWaiting(): never {
    return this.fail('must not sleep, or leave a transaction open or a lock held')
  }

  /** Without the place, the error would seem to be about the code of the lock. */
  private fail(text: string, cause?: SqlError): never {
    const file = this.running.backend.loading?.file
    throw new SimulationError(
      `${file === undefined ? TABLES_SQL : `the migration ${file}`} ${text}`,
      {},
      cause,
    )
  }
}
