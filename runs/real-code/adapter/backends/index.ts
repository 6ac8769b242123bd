/** The registry of backends for real code: one line per backend. */

import { Realm } from '../../node/realm.ts'
import { withoutTraps } from '../../../user-code/traps/traps.ts'
import type { Backends } from './backend.ts'
import { postgresBackend } from './postgres/postgres-backend.ts'
import { redisBackend } from './redis/redis-backend.ts'

export const backends: Backends = {
  redis: redisBackend,
  sql: postgresBackend,
}

let realm: Realm | undefined

/** The realm of this thread, which knows the client libraries of all backends. */
export const theRealm = (): Realm =>
  (realm ??= withoutTraps(
    () => new Realm(Object.values(backends).map(({ libraries }) => libraries)),
  ))
