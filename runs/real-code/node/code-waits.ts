/** Tells the log of an explained run at which lines the calls of a lock wait, so that a call that hangs gets its line. */

import type { CodeWait, Origin, ServerLog } from '#sim'
import type { Realm } from './realm.ts'
import { packagesOnStack } from './source-line.ts'

/** Ends a wait in the log. */
export type EndWait = () => void

export class CodeWaits {
  private readonly realm: Realm
  private readonly log: ServerLog
  private readonly ofPromises = new WeakMap<object, EndWait>()
  /** Counts the pieces of code that have run without an interruption. */
  private stretch = 0

  constructor(realm: Realm, log: ServerLog) {
    this.realm = realm
    this.log = log
  }

  /** Notes that the running code awaits a promise that is pending. `continuation` is the promise for what follows. */
  awaits(continuation: object): void {
    const end = this.begin(this.realm.frame?.origin)
    if (end !== undefined) this.ofPromises.set(continuation, end)
  }

  /** Notes that the running code sets a timer. */
  setsTimer(origin: Origin | undefined, timerMs: number): EndWait | undefined {
    return this.begin(origin, { timerMs })
  }

  /** Notes that a task or a continuation begins to run. */
  runs(continuation?: object): void {
    this.stretch++
    if (continuation !== undefined) this.settles(continuation)
  }

  settles(promise: object): void {
    this.ofPromises.get(promise)?.()
  }

  private begin(origin: Origin | undefined, timer?: Pick<CodeWait, 'timerMs'>) {
    if (origin?.activity !== 'acquiring' && origin?.activity !== 'releasing') return undefined
    const { lineNow, modules } = this.realm
    const line = lineNow?.()
    if (line === undefined) return undefined
    const [inPackage] = line.calls ? packagesOnStack((file) => modules.isLoaded(file)) : []
    return this.log.awaits(origin, { line: line.text, inPackage, stretch: this.stretch, ...timer })
  }
}
