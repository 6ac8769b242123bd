/** `#sql-text`: what the relational server needs for clients that send SQL text. */

export { withTables } from '../../wire/sql/text/first-tables.ts'
export { handleMessages } from '../../wire/sql/text/handle-messages.ts'
export { greet, replyAtDoor } from '../../wire/sql/text/startup.ts'
export { definedTables } from '../../wire/sql/text/storage/catalog.ts'
export { postgresWire } from '../../wire/sql/protocol/wire.ts'
