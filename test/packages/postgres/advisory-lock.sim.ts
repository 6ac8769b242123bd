/** The package `advisory-lock` 2.0.0: each lock has a connection of its own, on which it waits. */

import imported from 'advisory-lock'

// Its default export is marked for bundlers, so Node passes the whole module and jiti the function.
const advisoryLock = imported.default ?? imported
const mutexNamed = advisoryLock('postgres://postgres@database/postgres')

export const acquire = (name: string) => mutexNamed(name).lock()
export const release = (unlock: () => Promise<void>) => unlock()
