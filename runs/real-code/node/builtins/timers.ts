/** Timers of a simulated process. */

import type { AsyncContext, Cancel } from '../outside.ts'
import { eachOwn, host, outside } from './environment.ts'
import { checkFunction } from './node-errors.ts'
import { warn, warningOf } from './process-warnings.ts'
import { underStores } from './async-context.ts'

type Task = (...given: readonly unknown[]) => void

const LONGEST_MS = 2 ** 31 - 1

/** Timers by number, because `clearTimeout` also accepts numbers. */
const numbered = eachOwn(() => new Map<number, Timeout>())

/** The duration that Node uses for the one that a program gives. */
const durationOf = (given: unknown): number => {
  const ms = Number(given)
  if (ms >= 1 && ms <= LONGEST_MS) return Math.trunc(ms)
  if (ms > LONGEST_MS) {
    const text = `${ms} does not fit into a 32-bit signed integer.\nTimeout duration was set to 1.`
    warn(warningOf('TimeoutOverflowWarning', text))
  }
  return 1
}

/** What timers and immediates have in common. */
class Scheduled {
  /** Whether it is cleared or has run. Programs read it under this name of Node. */
  _destroyed = false
  private isReferenced = true

  ref(): this {
    this.isReferenced = true
    return this
  }

  /** Changes only `hasRef`. In Node it lets an idle process exit, but a simulated one lives as long as its clients. */
  unref(): this {
    this.isReferenced = false
    return this
  }

  hasRef(): boolean {
    return this.isReferenced
  }
}

/** The result of `setTimeout` and `setInterval`. */
class Timeout extends Scheduled {
  private id: number | undefined
  /** Undefined when it is cleared, which is final. */
  private task: Task | undefined
  private readonly given: readonly unknown[]
  private readonly ms: number
  private readonly repeats: boolean
  private cancel: Cancel | undefined
  #stores: AsyncContext['stores'] = host.context().stores

  constructor(task: Task, ms: unknown, given: readonly unknown[], repeats: boolean) {
    super()
    checkFunction('callback', task)
    this.task = task
    this.given = given
    this.ms = durationOf(ms)
    this.repeats = repeats
    this.refresh()
  }

  private fire(): void {
    this.cancel = undefined
    try {
      this.task?.(...this.given)
    } finally {
      // The task may have refreshed its own timer.
      if (this.cancel === undefined) {
        if (this.repeats) this.refresh()
        else this._destroyed = true
      }
    }
  }

  close(): this {
    this.cancel?.()
    this.cancel = undefined
    this.task = undefined
    this._destroyed = true
    return this
  }

  refresh(): this {
    if (this.task === undefined) return this
    this.cancel?.()
    // As in Node, only a timer that has run takes the values of its caller.
    if (this._destroyed) this.#stores = host.context().stores
    this.cancel = underStores(this.#stores, () => outside.setTimeout(this.ms, () => this.fire()))
    this._destroyed = false
    return this
  }

  [Symbol.toPrimitive](): number {
    const known = numbered()
    this.id ??= known.size + 1
    known.set(this.id, this)
    return this.id
  }

  [Symbol.dispose](): void {
    this.close()
  }
}

/** The result of `setImmediate`. */
class Immediate extends Scheduled {
  private readonly cancel: Cancel

  constructor(task: Task, given: readonly unknown[]) {
    super()
    checkFunction('callback', task)
    this.cancel = outside.setImmediate(() => {
      this._destroyed = true
      Reflect.apply(task, this, given)
    })
  }

  override hasRef(): boolean {
    return super.hasRef() && !this._destroyed
  }

  [Symbol.dispose](): void {
    this._destroyed = true
    this.cancel()
  }
}

const clearTimeout = (timer: unknown): void => {
  if (timer instanceof Timeout) timer.close()
  else if (typeof timer === 'number' || typeof timer === 'string') {
    const found = numbered().get(Number(timer))
    // The number of a timer that has run is no longer valid.
    if (found?._destroyed === false) found.close()
  }
}

/** `timers`, and the globals of the same names. */
export const timers = {
  setTimeout: (task: Task, ms?: unknown, ...given: readonly unknown[]) =>
    new Timeout(task, ms, given, false),
  setInterval: (task: Task, ms?: unknown, ...given: readonly unknown[]) =>
    new Timeout(task, ms, given, true),
  setImmediate: (task: Task, ...given: readonly unknown[]) => new Immediate(task, given),
  clearTimeout,
  clearInterval: clearTimeout,
  clearImmediate(immediate: unknown): void {
    if (immediate instanceof Immediate) immediate[Symbol.dispose]()
  },
}
