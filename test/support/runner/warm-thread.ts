/** Lends the thread of the tests to commands, which would otherwise load and optimize locksim again in a new one. */

import { setImmediate } from 'node:timers/promises'
import { onTestFinished } from 'vitest'
import { makeHeartbeat } from '../../../runs/engine/run/heartbeat.ts'
import { lendPools, unpackAnswer } from '../../../runs/user-code/threads/pool.ts'
import type {
  GuardedPool,
  LendPool,
  TaskEnd,
  TaskEntry,
} from '../../../runs/user-code/threads/pool.ts'
import { createTaskLock } from '../../../runs/user-code/threads/task-lock.ts'
import { runGuarded } from '../../../runs/user-code/threads/thread.ts'

const CLOSED = { lockError: { kind: 'closed', beat: undefined, message: 'was stopped' } } as const

/** A test that asks for several threads, or for limits, is about threads and gets real ones. */
export const lendThisThread: LendPool = ({ workers, stallMs, heapMb, ...first }) => {
  if (workers > 1 || (stallMs ?? heapMb) !== undefined) return undefined
  const turns = createTaskLock()
  let isClosed = false
  const withEntry = <Task, Answer>({ filename, name }: TaskEntry): GuardedPool<Task, Answer> => ({
    withEntry,
    run: (task) =>
      turns.exclusive(async () => {
        await setImmediate()
        if (isClosed) return CLOSED
        // Cloned, so that what could not pass between threads fails here too.
        const sent = structuredClone({
          filename: filename.href,
          name,
          task,
          memory: makeHeartbeat(),
        })
        return unpackAnswer(structuredClone(await runGuarded(sent))) as TaskEnd<Answer>
      }),
    close: async () => void (isClosed = true),
  })
  return withEntry(first)
}

/** Gives the commands of this test real threads, as for a module that hangs. */
export const useRealThreads = (): void => {
  lendPools(undefined)
  onTestFinished(() => lendPools(lendThisThread))
}
