/** The copies of locksim in this thread: a lock that is written with one copy cannot be run by another. */

import { VERSION } from '../../files/version.ts'

// Global, because two copies of this file share nothing else.
const key = Symbol.for('locksim.copies')
const host = globalThis as { [key]?: Map<string, string> }
const copies = (host[key] ??= new Map())
copies.set(import.meta.url, VERSION)

/** The versions of all copies of locksim in this thread by location, beginning with this copy. */
export const copiesOfLocksim = (): ReadonlyMap<string, string> => new Map(copies)
