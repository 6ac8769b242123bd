/** What the relational server needs for clients that send SQL text, and for the option `tables`. */

import type { Reply } from '../../kernel/index.ts'
import type { Wire } from '../machine.ts'
import type { ServerConfig } from '../service.ts'
import { Slot } from '../slot.ts'
import type { Query, SessionRequest } from './client-requests.ts'
import type { Request, Session, SqlState } from './memory.ts'
import type { SqlOptions } from './options.ts'
import type { DefinedTable } from './view.ts'
import type { Execution } from './waits.ts'

type Config = ServerConfig<SqlOptions>
type Handle<Body, Result> = (state: SqlState, on: Session, request: Request, body: Body) => Result

export const sqlSlot = new Slot<{
  readonly wire: Wire
  withTables(config: Config, emptyState: (config: Config) => SqlState): SqlState
  replyAtDoor(state: SqlState, request: Request, body: SessionRequest): Reply<unknown> | undefined
  readonly greet: Handle<SessionRequest, Reply<unknown>>
  readonly handleMessages: Handle<Query, Execution<Reply<unknown>>>
  tablesOf(state: SqlState): readonly DefinedTable[]
}>(
  'the build for browsers has no SQL text; leave out the option `tables`, or load dist/bundle/core.js',
)
