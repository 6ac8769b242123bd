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
} from './services/sql/text/requests.ts'
