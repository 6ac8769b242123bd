/** Tasks run concurrently unless one has to run alone, which waits for the others and blocks new ones. */

import { setImmediate } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { createTaskLock } from './task-lock.ts'

describe('a lock for tasks', () => {
  it('runs tasks concurrently, and one alone', async () => {
    const lock = createTaskLock()
    const log: string[] = []
    const task = (name: string) => async () => {
      log.push(`${name}(`)
      await setImmediate()
      await setImmediate()
      log.push(`)${name}`)
      return name
    }
    const names = await Promise.all([
      lock.shared(task('a')),
      lock.shared(task('b')),
      lock.exclusive(task('X')),
      lock.shared(task('c')),
      lock.exclusive(task('Y')),
      lock.shared(task('d')),
    ])
    expect(names).toEqual(['a', 'b', 'X', 'c', 'Y', 'd'])
    expect(log.slice(0, 8).join(' ')).toBe('a( b( )a )b X( )X Y( )Y')
    expect(log.slice(8, 10).toSorted()).toEqual(['c(', 'd('])
  })

  it('continues after a failed task', async () => {
    const lock = createTaskLock()
    const fails = async (): Promise<never> => {
      throw new Error('boom')
    }
    const results = await Promise.allSettled([
      lock.shared(fails),
      lock.exclusive(fails),
      lock.shared(async () => 1),
    ])
    expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'fulfilled'])
  })
})
