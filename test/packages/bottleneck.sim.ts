/** `bottleneck` 2.19.5 in its clustering mode: one job at a time, each with an expiration, as its README recommends. */

import Bottleneck from 'bottleneck'
import { Redis } from 'ioredis'

interface Held {
  readonly finish: () => void
  readonly done: Promise<void>
}

export const locksim = { key: 'b_jobs_job_clients', leaseMs: 10_000 }

const limiter = new Bottleneck({
  id: 'jobs',
  maxConcurrent: 1,
  datastore: 'ioredis',
  clientOptions: { host: 'redis' },
  Redis,
})
limiter.on('error', () => undefined)

export const acquire = (_: string, lost: (why: unknown) => void) =>
  new Promise<Held>((resolve, reject) => {
    const job = () =>
      new Promise<void>((finish) => {
        done.catch(lost)
        resolve({ finish, done })
      })
    const done: Promise<void> = limiter.schedule({ expiration: 10_000 }, job)
    done.catch(reject)
  })
export const release = ({ finish, done }: Held) => {
  finish()
  return done
}
