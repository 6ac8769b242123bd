/** Remembers which client a query of `pg` belongs to, while it waits for its turn on a connection or for a connection of a pool. */

import { failCaller, inFrame, replaceMethod, withCaller } from './library-patch.ts'
import type { FrameHolder, LibraryExports, LibraryMethod, LibraryPatches } from './library-patch.ts'
import type { Frame } from '../realm.ts'
import { POOL_CONNECTION } from '../../../engine/endings/rules/work-ends.ts'

const FRAME = Symbol('frame of a query')

interface Query {
  [FRAME]?: Frame | undefined
}

/** The queue of a client. Older versions have it under its public name, which now warns. */
interface Queued {
  readonly _queryQueue?: readonly Query[]
  readonly queryQueue?: readonly Query[]
}

/** Runs a function for the client of a frame. As in Node, the values of `AsyncLocalStorage` stay those of the caller. */
export const forClient = (
  place: FrameHolder,
  frame: Frame | undefined,
  body: () => unknown,
): unknown => {
  if (frame === undefined) return body()
  const stores = place.frame?.stores
  return inFrame(place, frame.stores === stores ? frame : { ...frame, stores }, body)
}

const prototypeOf = (exports: LibraryExports): object | undefined =>
  (exports as { readonly prototype?: object }).prototype

/** A client looks at its queue right after it has added a query. */
const ofClient = (exports: LibraryExports, place: FrameHolder): void =>
  replaceMethod(
    prototypeOf(exports),
    '_pulseQueryQueue',
    (pulse) =>
      function (this: unknown) {
        const client = this as Queued
        const newest = (client._queryQueue ?? client.queryQueue)?.at(-1)
        if (newest !== undefined) newest[FRAME] ??= place.frame
        return Reflect.apply(pulse, this, [])
      },
  )

/** When a connection fails, all its queries get the error. */
const ofQuery = (exports: LibraryExports, place: FrameHolder): void => {
  for (const name of ['submit', 'handleError']) {
    replaceMethod(
      prototypeOf(exports),
      name,
      (method) =>
        function (this: unknown, ...given) {
          const query = this as Query
          const call = () =>
            forClient(place, query[FRAME], () => Reflect.apply(method, this, given))
          if (name === 'submit') return withCaller(place, query, call)
          failCaller(query, given[0])
          return call()
        },
    )
  }
}

interface Pool {
  readonly totalCount: number
  readonly idleCount: number
  readonly _pendingQueue?: readonly unknown[]
}

/** What a caller waits for at a pool of this size. */
export const fullPool = (size: number): string => `${POOL_CONNECTION} (${size} of ${size} in use)`

/** The wait of the caller that has just asked a pool for a connection. */
const waitAt = (pool: Pool) => {
  const request = pool._pendingQueue?.at(-1)
  return () =>
    pool._pendingQueue?.includes(request) === true && pool.idleCount === 0
      ? fullPool(pool.totalCount)
      : undefined
}

/** `pool.query` sends its query in a callback, which runs when another client returns a connection. */
const ofPool = (exports: LibraryExports, place: FrameHolder): void =>
  replaceMethod(
    prototypeOf(exports),
    'connect',
    (connect) =>
      function (this: unknown, ...given) {
        const [callback] = given
        const { frame } = place
        const own: LibraryMethod = function (this: unknown, ...results) {
          return forClient(place, frame, () =>
            Reflect.apply(callback as LibraryMethod, this, results),
          )
        }
        const result = Reflect.apply(connect, this, typeof callback === 'function' ? [own] : given)
        place.beginWait(waitAt(this as Pool))
        return result
      },
  )

/** The patches for `pg`. The pool of `knex` needs none, because its callers wait for promises. */
export const POSTGRES_ATTRIBUTION: LibraryPatches = {
  'pg/lib/client.js': ofClient,
  'pg/lib/query.js': ofQuery,
  'pg-pool/index.js': ofPool,
}
