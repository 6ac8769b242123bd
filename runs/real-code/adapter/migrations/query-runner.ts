/** The `queryRunner` that a migration of TypeORM gets. It executes the SQL on the model, and records it. */

import { withValues } from '#migrations'
import type { MigrationSession } from '#migrations'
import { SimulationError } from '#sim'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import { theRealm } from '../backends/index.ts'
import { parameterText, resultOf } from './query-results.ts'
import { tableOptions } from './typeorm-tables.ts'

/** The exports of `typeorm` that are needed. */
export interface TypeOrm {
  readonly DataSource: new (options: object) => {
    createQueryRunner(): object
    readonly driver: object
  }
  readonly Table: new (options: object) => object
}

/** TypeORM creates this table before the first migration, if the application has views or generated columns. */
const METADATA =
  'CREATE TABLE IF NOT EXISTS typeorm_metadata (type varchar NOT NULL, database varchar, schema varchar, "table" varchar, name varchar, value text)'

const promised = (body: () => unknown): Promise<unknown> =>
  theRealm().inside.promise((resolve) => resolve(body()))

export class RecordingRunner {
  readonly statements: string[] = []
  /** Whether the migration has looked at something that the model does not know. Nothing is executed after that. */
  isLost = false
  /** An error that PostgreSQL may not have, and that the migration therefore must not catch. */
  refusal: SimulationError | undefined
  /** TypeORM takes long to load, so it is loaded when a migration needs more than `query`. */
  readonly queryRunner: object
  private readonly session: MigrationSession

  constructor(session: MigrationSession, typeOrm: () => TypeOrm) {
    this.session = session
    let real: object | undefined
    this.queryRunner = new Proxy(
      {},
      {
        get: (_, name): unknown =>
          name === 'query' ? this.query : Reflect.get((real ??= this.realRunner(typeOrm())), name),
        set: (_, name, value) => Reflect.set((real ??= this.realRunner(typeOrm())), name, value),
      },
    )
  }

  private readonly query = (
    text: string,
    parameters: readonly unknown[] = [],
    isStructured = false,
  ): Promise<unknown> =>
    promised(() => {
      if (/^\s*(?:insert|delete)\b.*typeorm_metadata/i.test(text)) this.execute(METADATA)
      const result = this.execute(withValues(text, parameters.map(parameterText)))
      if (result !== undefined) return isStructured ? result : result.raw
      return new Proxy([], { get: (_, name) => (name === 'then' ? undefined : this.lose()) })
    })

  private execute(sql: string): ReturnType<typeof resultOf> {
    if (this.isLost) this.lose()
    try {
      const answers = ownWork(() => this.session.query(sql))
      this.statements.push(sql)
      return resultOf(answers)
    } catch (error) {
      if (error instanceof SimulationError && error.cause === undefined) this.refusal ??= error
      throw error
    }
  }

  private lose(): never {
    this.isLost = true
    throw new Error('the result of this query is not modelled')
  }

  private realRunner({ DataSource, Table }: TypeOrm): object {
    const { session, query } = this
    const source = new DataSource({ type: 'postgres', driver: {}, nativeDriver: {} })
    const tableNamed = (name: string): object[] => {
      const table = session.describe(name)
      if (table === undefined) return []
      return table.isKnown ? [new Table(tableOptions(table))] : this.lose()
    }
    const runner = Object.assign(source.createQueryRunner(), {
      query,
      release: () => promised(() => undefined),
      loadTables: (names = session.tableNames()) => promised(() => names.flatMap(tableNamed)),
    })
    Object.assign(source.driver, {
      schema: 'public',
      searchSchema: 'public',
      version: '18.0',
      createQueryRunner: () => runner,
    })
    return runner
  }
}
