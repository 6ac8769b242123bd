/** `locksim/core` outside of browsers, which need not load the parser and the planner of SQL. */

import '../../sim/wire/sql-wire.ts'

export * from './core.ts'
