/** The simulated world, as algorithms, checkers and runs see it. */

export * from './kernel/index.ts'
export * from './services/index.ts'
export * from './world/index.ts'
export { RESEND_MAX_MS } from './world/stream.ts'
export * from './faults/index.ts'
export { storedDate } from './services/sql/stored-dates.ts'
export { fromBytes, toBytes } from './services/utf8.ts'
