/** The simulated world, as algorithms, checkers and runs see it. */

export * from './kernel/index.ts'
export * from './services/index.ts'
export * from './world/index.ts'
export { RESEND_MAX_MS } from './world/stream.ts'
export * from './faults/index.ts'
export { storedDate, storedDateMs } from './services/sql/stored-dates.ts'
export { fromBytes, toBytes } from './services/utf8.ts'
export type { LockWait } from './kernel/trace.ts'
export type {
  Answered as SqlReply,
  ClientRequest as SqlRequest,
  IntendedDifference,
  StallPoints,
} from './services/sql/client-requests.ts'
export { redisKeysOf } from './services/redis/log-command.ts'
export type {
  Caller,
  CodeWait,
  KeyAccess,
  ServerLog,
  UncaughtError,
} from './services/server-log.ts'
export { ERRORS as SQL_ERRORS } from './services/sql/statements.ts'
export type { Statement as SqlStatement } from './services/sql/statements.ts'
export type { Expression as SqlExpression, Where as SqlWhere } from './services/sql/values.ts'
export type { Transaction as EtcdTransaction } from './services/etcd/protocol.ts'
export type { DynamoDbRequest } from './services/dynamodb.ts'
export { redisSlot } from './services/redis/wire-slot.ts'
export { sqlSlot } from './services/sql/wire-slot.ts'
