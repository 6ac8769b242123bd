/** Watches the threads of a pool from the main thread, and ends those that hang or use too much memory. */

import { setTimeout } from 'node:timers/promises'
import { makeHeartbeat, readHeartbeat } from '../../engine/run/heartbeat.ts'

/** Limits of a thread. */
export interface Limits {
  /** How long it may work or wait during a task without a heartbeat, in ms; 10 s if left out. */
  readonly stallMs?: number
  /** Memory that its objects may use, in MiB; 512 if left out. */
  readonly heapMb?: number
}

/** A task that is watched. */
export interface Watched {
  readonly memory: SharedArrayBuffer
  /** Ends its thread. */
  readonly stop: AbortController
  /** Why it was ended, if it was. */
  blame: 'stalled' | 'out-of-memory' | 'abandoned' | undefined
  /** Aborted when the user no longer wants to wait for a task that makes no progress. */
  readonly interrupt: AbortSignal | undefined
  /** Whether other tasks ran since its last heartbeat, so that the memory may have been theirs. */
  isSuspect: boolean
  /** The last heartbeat, the number of checks since then, and the memory at that time. */
  beats: bigint
  silentLooks: number
  residentBytes: number
  /** CPU time of the process at the last heartbeat. */
  cpuMs: number
  /** How long the threads had been active when the current period of silence began. */
  periodActiveMs: number
  /** How many tasks had begun or ended until the last heartbeat. */
  changes: number
}

const LOOK_MS = 50
const MEBIBYTE = 2 ** 20
/** Memory that does not settle within so many checks is not waited for any longer. */
const SETTLING_LOOKS = 40
/** After an interruption, a task without a heartbeat for so many checks is abandoned. */
const ABANDONED_LOOKS = 20
/** Share of a period below which threads count as waiting. */
const IDLE = 0.02
/** Number of periods without processor time after which a thread that is not idle counts as blocked, e.g. by `Atomics.wait`. */
const BLOCKED_PERIODS = 6

/** Share of a core that each running thread must have had before it counts as stalled. */
const FAIR_SHARE = 0.8

/** CPU time of all threads of this process. */
export const cpuTimeMs = (): number => {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1_000
}

/**
 * Starts watching. This does not keep the process alive.
 *
 * @param activeMs how long the event loops of all threads have been active. A thread that gets no processor time, or waits
 *   for a slow disk while it loads a file, is active
 * @param clockRate for tests of hangs: how many times as fast the time of a task passes, once its thread has loaded locksim
 */
export const openWatch = (limits: Required<Limits>, activeMs: () => number, clockRate = 1) => {
  const { heapMb } = limits
  const tasks = new Set<Watched>()
  /** How many tasks have begun or ended. */
  let changes = 0

  const end = (watched: Watched, blame: Watched['blame']): void => {
    watched.blame = blame
    // A thread that was ended may still have its memory when its task is gone.
    watched.isSuspect =
      watched.changes !== changes ||
      [...tasks].some((other) => other !== watched && other.beats !== 0n)
    watched.stop.abort()
  }

  /** Tasks that have begun, but had no heartbeat since the last check. */
  const silent = (residentBytes: number, cpuMs: number, active: number): readonly Watched[] =>
    [...tasks].filter((watched) => {
      const { beats, isOwnWork } = readHeartbeat(watched.memory)
      // Without any heartbeat the task is still queued.
      const isSilent =
        beats !== 0n && beats === watched.beats && !isOwnWork && watched.blame === undefined
      watched.silentLooks = isSilent ? watched.silentLooks + 1 : 0
      if (!isSilent) {
        Object.assign(watched, { residentBytes, cpuMs, periodActiveMs: active, changes })
      }
      watched.beats = beats
      return isSilent
    })

  const look = (): void => {
    const residentBytes = process.memoryUsage.rss()
    const cpuMs = cpuTimeMs()
    const active = activeMs()
    const quiet = silent(residentBytes, cpuMs, active)
    // V8's own limit does not count buffers, and does not stop a single array that grows by half at a time.
    for (const watched of quiet) {
      if (residentBytes - watched.residentBytes > heapMb * MEBIBYTE) end(watched, 'out-of-memory')
      else if (watched.interrupt?.aborted === true && watched.silentLooks >= ABANDONED_LOOKS)
        end(watched, 'abandoned')
    }
    // Checks are counted instead of time: none happen while this thread is blocked.
    for (const watched of quiet) {
      const stallMs = limits.stallMs / (watched.beats > 1n ? clockRate : 1)
      const looksPerPeriod = Math.ceil(stallMs / LOOK_MS)
      if (watched.blame !== undefined || watched.silentLooks % looksPerPeriod !== 0) continue
      // On a busy machine a thread may have got little CPU time in this period. Then it gets another one.
      const isWaiting = Math.abs(active - watched.periodActiveMs) < stallMs * IDLE
      const periods = watched.silentLooks / looksPerPeriod
      const isBlocked =
        periods >= BLOCKED_PERIODS && cpuMs - watched.cpuMs < periods * stallMs * IDLE
      const running = [...tasks].filter(({ beats }) => beats !== 0n).length
      const hadItsTime = cpuMs - watched.cpuMs > stallMs * running * FAIR_SHARE
      if (isWaiting || isBlocked || hadItsTime) end(watched, 'stalled')
      watched.periodActiveMs = active
    }
  }

  const timer = setInterval(look, LOOK_MS)
  timer.unref()

  return {
    /** Watches a task that is about to be queued. */
    begin(interrupt?: AbortSignal): Watched {
      const watched: Watched = {
        memory: makeHeartbeat(),
        stop: new AbortController(),
        blame: undefined,
        interrupt,
        isSuspect: false,
        beats: 0n,
        silentLooks: 0,
        residentBytes: 0,
        cpuMs: 0,
        periodActiveMs: 0,
        changes: 0,
      }
      tasks.add(watched)
      changes++
      return watched
    },
    end(watched: Watched): void {
      tasks.delete(watched)
      changes++
    },
    /** Waits until the memory of the process stays the same: threads that were ended give it back, and new ones take some. */
    async settled(): Promise<void> {
      let before = Infinity
      for (let looks = 0; looks < SETTLING_LOOKS; looks++) {
        await setTimeout(LOOK_MS)
        const now = process.memoryUsage.rss()
        if (Math.abs(now - before) < MEBIBYTE) return
        before = now
      }
    },
    close: (): void => clearInterval(timer),
  }
}
