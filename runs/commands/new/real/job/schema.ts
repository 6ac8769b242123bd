/** The definitions of the tables of a module. */

import { MigrationSession } from '#migrations'
import { EPOCH_MS } from '../../../../user-code/node/node-process.ts'
import { ownWork } from '../../../../engine/run/heartbeat.ts'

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
