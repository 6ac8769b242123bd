/** The definitions of the tables of a module, and copies of its database. */

import { MigrationSession, SqlError } from '#migrations'
import { SimulationError } from '#sim'
import { EPOCH_MS } from '../../node/node-process.ts'
import { ownWork } from '../../../engine/run/heartbeat.ts'

export type Table = NonNullable<ReturnType<MigrationSession['describe']>>

const sessions = new Map<string, MigrationSession>()

/** Returns the function that finds a table among those that this SQL creates. */
export const tablesOf = (schema: string): ((name: string) => Table | undefined) => {
  const session = sessions.get(schema) ?? ownWork(() => new MigrationSession(EPOCH_MS, schema))
  sessions.set(schema, session)
  return (name) => session.describe(name)
}

/** Reserved words of SQL that are usual as names. */
const RESERVED =
  /^(?:user|order|group|from|to|end|limit|offset|default|desc|check|column|table|primary|references|when|window)$/

/** The name of a table or a column in a statement. */
export const sqlName = (name: string): string =>
  name.replace(/[^.]+/g, (part) =>
    /^[a-z_][a-z_\d]*$/.test(part) && !RESERVED.test(part) ? part : `"${part}"`,
  )

const NOT_MODELLED = '0A000'

/** A copy of the database on which statements are tried. */
export class Scratch {
  private readonly session: MigrationSession

  constructor(schema: string) {
    this.session = new MigrationSession(EPOCH_MS, schema)
  }

  /** The error of PostgreSQL, or one that says what is not modelled. */
  attempt(sql: string): SqlError | undefined {
    const { session } = this
    try {
      session.begin('setup')
      const gap = session.execute(sql)
      session.commit()
      return gap && new SqlError(NOT_MODELLED, `locksim does not model ${gap.what}`)
    } catch (error) {
      if (!(error instanceof SimulationError)) throw error
      return error.cause instanceof SqlError
        ? error.cause
        : new SqlError(NOT_MODELLED, error.message)
    }
  }

  nextValue(sequence: string): number {
    this.session.begin('setup')
    const answers = this.session.query(`SELECT nextval('${sqlName(sequence)}')`)
    return Number(answers?.find((answer) => answer.type === 'row')?.cells[0] ?? 1)
  }
}
