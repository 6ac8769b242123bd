/** The decorator of `@huangang/nestjs-simple-redis-lock` 0.7.1, with the options of the second example in its README. */

import { RedisLock, RedisLockService } from '@huangang/nestjs-simple-redis-lock'
import { Redis } from 'ioredis'

interface Held {
  readonly finish: () => void
  readonly done: Promise<void>
}

// The decorator does not wait for `unlock`, so the key is still there when `release` returns.
export const locksim = { key: 'lock:lock' }

// Nest creates one service for the whole application.
const service = {
  lockService: new RedisLockService({ client: new Redis('redis://redis') }),
  run: (_: string, job: () => Promise<void>) => job(),
}

// What TypeScript makes of `@RedisLock(…)` above the method `run`.
const decorate = RedisLock((_, name) => name, 2 * 60 * 1000, 50, 100)
service.run = decorate(service, 'run', { value: service.run }).value

export const acquire = (name: string) =>
  new Promise<Held>((resolve, reject) => {
    const done = service.run(name, () => new Promise((finish) => resolve({ finish, done })))
    done.catch(reject)
  })
export const release = ({ finish, done }: Held) => {
  finish()
  return done
}
