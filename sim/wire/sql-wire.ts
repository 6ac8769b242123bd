/** Gives the relational server the protocol of PostgreSQL and SQL text. Importing this file is enough. */

import { sqlSlot } from '../services/sql/wire-slot.ts'
import { postgresWire } from './sql/protocol/wire.ts'
import { withTables } from './sql/text/first-tables.ts'
import { handleMessages } from './sql/text/handle-messages.ts'
import { greet, replyAtDoor } from './sql/text/startup.ts'
import { definedTables } from './sql/text/storage/catalog.ts'

sqlSlot.part = {
  wire: postgresWire,
  withTables,
  replyAtDoor,
  greet,
  handleMessages,
  tablesOf: (state) =>
    definedTables(state).map(({ id, columns, uniques }) => ({
      name: id,
      columns: columns.map(({ name, type, sequence }) => ({
        name,
        type,
        isSerial: sequence !== undefined,
      })),
      keys: uniques.map((unique) => unique.columns).filter(({ length }) => length > 0),
    })),
}
