/** Remembers which client a query of postgres.js belongs to, while it waits for a connection or in its buffer. */

import { POOL_CONNECTION } from '../../../engine/endings/rules/work-ends.ts'
import type { Frame } from '../realm.ts'
import { replaceMethod } from './library-patch.ts'
import type { FrameHolder, LibraryExports, LibraryPatches } from './library-patch.ts'

const FRAME = Symbol('frame of a query')
const STATE = Symbol('session of a query')

type Session = { readonly pid: number } | null

interface Query {
  [FRAME]?: Frame | undefined
  [STATE]: Session
  readonly executed: boolean
  readonly onlyDescribe?: boolean
  /** In version 3. */
  readonly string?: string
  /** In version 4. */
  readonly built?: { readonly text: string } | null
  readonly settled?: boolean
}

const textOf = ({ settled, string, built }: Query): string | undefined =>
  settled === true ? undefined : (built?.text ?? string)

const ofQuery = ({ Query, CLOSE }: LibraryExports, place: FrameHolder): void => {
  const prototype = Query?.prototype ?? {}
  if (CLOSE === undefined || !('cursor' in prototype)) return
  replaceMethod(
    prototype,
    'handle',
    (handle) =>
      function (this: unknown) {
        const query = this as Query
        if (!query.executed) {
          query[FRAME] = place.frame
          place.beginWait(() => (query[STATE] === null ? POOL_CONNECTION : undefined))
        }
        return Reflect.apply(handle, this, [])
      },
  )
  // A connection has no methods to patch, but it sets this field when it takes a query.
  Object.defineProperty(prototype, 'state', {
    get(this: Query) {
      return this[STATE]
    },
    set(this: Query, session: Session) {
      this[STATE] = session
      if (session !== null && this.onlyDescribe !== true)
        place.buffered?.add(session.pid, { frame: this[FRAME], text: () => textOf(this) })
    },
  })
}

/** The path fits the ES module and the CommonJS build. The patch leaves other files of that name alone. */
export const POSTGRES_JS_ATTRIBUTION: LibraryPatches = { 'src/query.js': ofQuery }
