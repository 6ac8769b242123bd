/** Tells the log of an explained run at which lines the calls of a lock wait, so that a call that hangs gets its line. */

import type { ServerLog } from '#sim'
import type { Realm } from './realm.ts'
import { packagesOnStack } from './source-line.ts'

export class CodeWaits {
  private readonly realm: Realm
  private readonly log: ServerLog
  /** What ends the wait of each continuation in the log. */
  private readonly ends = new WeakMap<object, () => void>()
  /** Counts the pieces of code that have run without an interruption. */
  private stretch = 0

  constructor(realm: Realm, log: ServerLog) {
    this.realm = realm
    this.log = log
  }

  /** Notes that the running code awaits a promise that is pending. `continuation` is the promise for what follows. */
  awaits(continuation: object): void {
    const { frame, lineNow, modules } = this.realm
    const activity = frame?.origin.activity
    if (frame === undefined || (activity !== 'acquiring' && activity !== 'releasing')) return
    const line = lineNow?.()
    if (line === undefined) return
    const [inPackage] = line.calls ? packagesOnStack((file) => modules.isLoaded(file)) : []
    const wait = { line: line.text, inPackage, stretch: this.stretch }
    this.ends.set(continuation, this.log.awaits(frame.origin, wait))
  }

  /** Notes that a task or a continuation begins to run. */
  runs(continuation?: object): void {
    this.stretch++
    if (continuation !== undefined) this.settles(continuation)
  }

  settles(promise: object): void {
    this.ends.get(promise)?.()
  }
}
