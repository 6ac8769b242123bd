/** Watching threads: one that waits or works for too long is ended, one that gets little processor time is not. */

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { beginRun, heartbeat, ownWork, useHeartbeat } from '../../engine/run/heartbeat.ts'
import { openWatch } from './watch.ts'

const STALL_MS = 1_000
const LOOK_MS = 50

/** What the process has used of the processor, in ms. */
let usedMs = 0
/** How long its threads were not idle, in ms. */
let activeMs = 0

beforeEach(() => {
  usedMs = 0
  activeMs = 0
  vi.useFakeTimers()
  vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: usedMs * 1_000, system: 0 }))
})

afterEach(() => {
  useHeartbeat(undefined)
  vi.restoreAllMocks()
  vi.useRealTimers()
})

/** Time passes in which a thread works, and gets a share of the processor; it does something at each look. */
const pass = (ms: number, share: number, act = (): void => undefined): void => {
  for (let passedMs = 0; passedMs < ms; passedMs += LOOK_MS) {
    usedMs += LOOK_MS * share
    activeMs += LOOK_MS
    act()
    vi.advanceTimersByTime(LOOK_MS)
  }
}

/** Time passes in which all threads wait for something. */
const wait = (ms: number): void => {
  vi.advanceTimersByTime(ms)
}

/** A watch over one task that has begun its first run. */
const watchedTask = (interrupt?: AbortSignal) => {
  const watch = openWatch({ stallMs: STALL_MS, heapMb: 1_000_000 }, () => activeMs)
  const watched = watch.begin(interrupt)
  useHeartbeat(watched.memory)
  beginRun(0)
  return watched
}

describe('the watch over threads', () => {
  it('ends a task that waits forever, though it uses no processor time', () => {
    const watched = watchedTask()
    wait(STALL_MS)
    expect(watched.stop.signal.aborted).toBe(false)
    wait(2 * LOOK_MS)
    expect(watched.blame).toBe('stalled')
    expect(watched.stop.signal.aborted).toBe(true)
  })

  it('does not count the time in which locksim compiles a module, only what follows', () => {
    const watched = watchedTask()
    ownWork(() => pass(5 * STALL_MS, 1))
    pass(STALL_MS, 1)
    expect(watched.blame).toBeUndefined()
    pass(2 * LOOK_MS, 1)
    expect(watched.blame).toBe('stalled')
  })

  it('after an interruption waits for a task only while it makes progress', () => {
    const watched = watchedTask(AbortSignal.abort())
    pass(5 * STALL_MS, 0.1, heartbeat)
    expect(watched.blame).toBeUndefined()
    pass(STALL_MS, 0.1)
    expect(watched.blame).toBe('abandoned')
  })

  it('counts processor time, not time: on a busy machine a task may take longer', () => {
    const watched = watchedTask()
    pass(5 * STALL_MS, 0.1)
    expect(watched.blame).toBeUndefined()
    pass(6 * STALL_MS, 0.1)
    expect(watched.blame).toBe('stalled')
  })

  it('does not take a task for one that waits if it gets hardly any processor time', () => {
    const watched = watchedTask()
    pass(5 * STALL_MS, 0.001)
    expect(watched.blame).toBeUndefined()
    pass(2 * STALL_MS, 0.001)
    expect(watched.blame).toBe('stalled')
  })

  it('lets a task run for as long as it sends heartbeats', () => {
    const watched = watchedTask()
    pass(10 * STALL_MS, 1, heartbeat)
    expect(watched.blame).toBeUndefined()
  })

  it('does not count the time of a task that waits for its thread', () => {
    const watch = openWatch({ stallMs: STALL_MS, heapMb: 1_000_000 }, () => activeMs)
    const queued = watch.begin()
    pass(10 * STALL_MS, 1)
    expect(queued.blame).toBeUndefined()
  })

  it('is not sure who used the memory if another task has just ended', () => {
    const memory = vi.spyOn(process.memoryUsage, 'rss').mockReturnValue(0)
    const blameAfter = (endsAnother: boolean) => {
      memory.mockReturnValue(0)
      const watch = openWatch({ stallMs: STALL_MS, heapMb: 100 }, () => activeMs)
      const other = watch.begin()
      const watched = watch.begin()
      useHeartbeat(watched.memory)
      beginRun(0)
      pass(2 * LOOK_MS, 0)
      // The thread of the other task is ended, and still has its memory.
      if (endsAnother) watch.end(other)
      memory.mockReturnValue(2 ** 30)
      pass(2 * LOOK_MS, 0)
      watch.close()
      return [watched.blame, watched.isSuspect]
    }
    expect(blameAfter(true)).toEqual(['out-of-memory', true])
    expect(blameAfter(false)).toEqual(['out-of-memory', false])
  })
})
