/** What the realm knows of its promises: for whom each was made, and which ones nobody handles. */

import type { Frame } from './realm.ts'

const FRAME = Symbol('frame')
const HANDLED = Symbol('handled')
const LINE = Symbol('line')
const PARENT = Symbol('parent')
const FOLLOWERS = Symbol('followers')

/** A promise of the realm with our own data. */
interface Watched extends Promise<unknown> {
  [FRAME]?: Frame | undefined
  [LINE]?: string | undefined
  /** `reported`: it has no handler, and the program was told of its rejection. */
  [HANDLED]?: boolean | 'reported'
  /** The promise that it follows, if that was pending. */
  [PARENT]?: Watched | undefined
  /** How many promises follow it, while it is pending. */
  [FOLLOWERS]?: number | 'settled'
}

/** Where a promise was made. */
export interface PromiseSource {
  readonly frame: Frame | undefined
  /** The line of the user's code. Known only while a full trace is recorded. */
  readonly line: string | undefined
}

/**
 * For `await 5` or `await thenable`, the engine creates a promise that seems to follow that of the async function. It goes on
 * while its parent is pending, which shows that it is no handler.
 */
const leaveParent = (promise: Watched): void => {
  const parent = promise[PARENT]
  if (parent === undefined) return
  promise[PARENT] = undefined
  if (typeof parent[FOLLOWERS] === 'number' && --parent[FOLLOWERS] === 0) parent[HANDLED] = false
}

const NONE: readonly Watched[] = []

export class Promises {
  /** Whether promises were created or settled since the last drain. */
  needDrain = false
  private settled: Watched[] = []
  /** Promises that have got a handler after their rejection was reported. */
  private readonly handledLate: Watched[] = []

  made(promise: Watched, frame: Frame | undefined, line: string | undefined): void {
    this.needDrain = true
    if (line !== undefined) promise[LINE] = line
    promise[FRAME] = frame
  }

  /** Notes that a new promise handles another, and returns whether it has to wait for that. */
  follow(promise: Watched, parent: Watched): boolean {
    if (parent[HANDLED] === 'reported') this.handledLate.push(parent)
    parent[HANDLED] = true
    const followers = parent[FOLLOWERS] ?? 0
    if (followers === 'settled') return false
    parent[FOLLOWERS] = followers + 1
    promise[PARENT] = parent
    return true
  }

  /** Notes that the code behind a promise goes on, and returns its frame. */
  resume(promise: Watched): Frame | undefined {
    leaveParent(promise)
    return promise[FRAME]
  }

  settle(promise: Watched): void {
    this.needDrain = true
    leaveParent(promise)
    promise[FOLLOWERS] = 'settled'
    this.settled.push(promise)
  }

  /** The promises that have settled since the last call and have no handler. They need not be rejected. */
  takeUnhandled(): readonly Promise<unknown>[] {
    if (this.settled.length === 0) return NONE
    const unhandled = this.settled.filter((promise) => promise[HANDLED] !== true)
    this.forgetSettled()
    return unhandled
  }

  forgetSettled(): void {
    this.settled = []
  }

  /** Marks a rejection as reported to the program, and returns where its promise was made. */
  report(promise: Watched): PromiseSource {
    promise[HANDLED] = 'reported'
    return { frame: promise[FRAME], line: promise[LINE] }
  }

  takeHandledLate(): readonly Promise<unknown>[] {
    return this.handledLate.length === 0 ? NONE : this.handledLate.splice(0)
  }
}
