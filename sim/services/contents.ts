/** What a server stores, as the state pane of a page lists it. */

/** One key, row, node, session or lock of a server. */
export interface Content {
  /** Unique on its server. */
  readonly name: string
  /** A text, or plain data. */
  readonly value: unknown
  /** When it expires, on the clock that the service uses. */
  readonly expiresAtMs?: number | undefined
  /** Set if that time is on the wall clock, although the service uses the monotonic one. */
  readonly isWallTime?: boolean
  /** The client that has written it, or holds it. */
  readonly owner?: string | undefined
  /** The clients that wait for it, or watch it. */
  readonly waiters?: readonly string[]
}

/** The role of a server among several; a single one has none. */
export const roleAmong = (size: number, role: string): readonly Content[] =>
  size > 1 ? [{ name: 'role', value: role }] : []
