/** A lock for tasks: most run concurrently, but a task can also run alone, to measure it by itself. */

/** Starts tasks concurrently or alone. */
export interface TaskLock {
  /** Starts a task as soon as no other task has to be alone. */
  shared<Result>(task: () => Promise<Result>): Promise<Result>
  /** Starts a task when all others have ended, and starts no other until it has ended. */
  exclusive<Result>(task: () => Promise<Result>): Promise<Result>
}

/** Creates the lock. */
export const createTaskLock = (): TaskLock => {
  const inside = new Set<Promise<unknown>>()
  let lastAlone: Promise<unknown> = Promise.resolve()
  let asking = 0
  return {
    async shared(task) {
      // While it waited, another task may have asked to be alone.
      while (asking > 0) await lastAlone
      const done = task()
      const settled = done.then(
        () => undefined,
        () => undefined,
      )
      inside.add(settled)
      try {
        return await done
      } finally {
        inside.delete(settled)
      }
    },
    exclusive(task) {
      asking++
      const done = lastAlone.then(async () => {
        await Promise.all(inside)
        return task()
      })
      const leave = (): void => void asking--
      lastAlone = done.then(leave, leave)
      return done
    },
  }
}
