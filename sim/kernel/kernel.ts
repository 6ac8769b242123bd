/** The kernel: virtual time, and the loop that fires the earliest event. */

import { opName, setPerformer, takeUnclaimed } from './effect.ts'
import type { Effect, Process } from './effect.ts'
import { LocksimBug, SimulationError, wordsOf } from './errors.ts'
import type { Place } from './errors.ts'
import { RollingHash } from './hash.ts'
import type { Soon, Waiter } from './mailbox.ts'
import { Runner } from './process.ts'
import { giveBackQueue, takeQueue } from './queue.ts'
import type { Target } from './queue.ts'
import type { Site } from './site.ts'
import type { Fact, Origin, Traffic } from './trace.ts'

/** The functions that the kernel needs of the simulated world. */
export interface KernelHost {
  /** The site's wall clock now, in ms. */
  wallMs(site: Site): number
  /** The site's monotonic clock now, in ms. */
  monotonicMs(site: Site): number
  /** Sends a request; the reply fires `waiter` with `tag`. */
  call(site: Site, effect: Effect<unknown>, origin: Origin, waiter: Waiter, tag: number): void
  /** A process states a fact. A fault may take effect before this returns. */
  state(site: Site, fact: Fact): void
  /** Called before the step at which a fault begins. */
  stepReached(site: Site): void
  /** An event for full traces only. Called only while `recording`. */
  traffic(site: Site, traffic: Traffic): void
  /** A process for which nobody waits has returned. Only called while traffic is recorded. */
  returned?(process: string, origin: Origin): void
}

/** Why the loop stopped. */
export type StopReason = 'halted' | 'idle' | 'horizon' | 'event-budget'

/** One simulation. */
export class Kernel implements Soon {
  readonly queue = takeQueue()
  readonly hash = new RollingHash()
  readonly host: KernelHost
  /** True time, in ms. */
  nowMs = 0
  /** Events handled so far. */
  events = 0
  /** Whether the host wants traffic. */
  recording = false
  /** The process that took the last step within the event that is being handled, to be named in errors. */
  current: Runner | undefined
  stepsAtThisInstant = 0
  private horizonMs = 0
  private eventsMax = 0
  private halted = false
  private ran = false

  constructor(host: KernelHost) {
    this.host = host
  }

  /** Schedules an event at true time `atMs`, a multiple of 1/8 that must not lie in the past. */
  at(atMs: number, target: Target, tag: number, payload: unknown): void {
    if (!(atMs >= this.nowMs)) {
      throw new LocksimBug(`an event was scheduled for ${atMs} ms at ${this.nowMs} ms`)
    }
    if (atMs !== Infinity) this.queue.push(atMs, target, tag, payload)
  }

  soon(target: Target, tag: number, payload: unknown): void {
    this.queue.push(this.nowMs, target, tag, payload)
  }

  start(site: Site, name: string, body: Process<unknown>, origin: Origin): Runner {
    const runner = new Runner(this, site, name, body, origin)
    runner.start()
    return runner
  }

  /** Ends the loop after the event that is being handled. */
  halt(): void {
    this.halted = true
  }

  /** Replaces the limits of the loop: it has no horizon any more, and may handle so many further events. */
  prolong(events: number): void {
    this.horizonMs = Infinity
    this.eventsMax = this.events + events
  }

  /**
   * Handles events in order until `halt`, until none is left, until the next lies after `horizonMs`, or
   * until `eventsMax` have been handled.
   *
   * @throws SimulationError, which names node, process and effect, if the code of a process broke the rules or threw
   */
  run(horizonMs: number, eventsMax: number): StopReason {
    if (this.ran) throw new LocksimBug('a kernel runs only once')
    this.ran = true
    this.horizonMs = horizonMs
    this.eventsMax = eventsMax
    const { queue } = this
    takeUnclaimed()
    // An observer of a run may start another run in the middle of it.
    const outer = setPerformer(undefined)
    try {
      while (!this.halted) {
        const atMs = queue.pop()
        if (atMs !== this.nowMs) {
          if (atMs < 0) return 'idle'
          if (atMs > this.horizonMs) {
            this.nowMs = this.horizonMs
            return 'horizon'
          }
          this.nowMs = atMs
          this.stepsAtThisInstant = 0
        }
        if (++this.events > this.eventsMax) return 'event-budget'
        this.current = undefined
        queue.target.fire(queue.tag, queue.payload)
      }
      return 'halted'
    } catch (error) {
      throw this.explain(error)
    } finally {
      setPerformer(outer)
      giveBackQueue(queue)
    }
  }

  /** The process whose code runs now and its last effect, for error messages. */
  place(): Place {
    const { current } = this
    if (current === undefined) return { atMs: this.nowMs }
    const { site, name, waitsFor } = current
    return {
      node: site.name,
      process: name,
      ...(waitsFor === undefined ? {} : { effect: opName(waitsFor) }),
      atMs: this.nowMs,
    }
  }

  private explain(error: unknown): unknown {
    takeUnclaimed()
    if (error instanceof LocksimBug || this.current === undefined) return error
    const place = this.place()
    if (error instanceof SimulationError) return error.at(place)
    return new SimulationError(`threw ${wordsOf(error)}`, place, error)
  }
}
