/** `kue` 0.11.6 with a lease of 2 s, so that a real run is short. */

import { promisify } from 'node:util'
import kue from 'kue'

const ttlMs = 2_000
const queue = kue.createQueue({ redis: 'redis://redis' }).on('error', console.error)

export const locksim = { key: 'q:jobs:active', leaseMs: ttlMs }

export const add = async (name: string) => {
  if ((await promisify(kue.Job.range)(0, 0, 'asc')).length > 0) return
  const job = queue.create('job', { name }).ttl(ttlMs).attempts(100).removeOnComplete(true)
  await promisify(job.save).call(job)
}

export const register = (handler: (job: unknown) => Promise<void>) =>
  queue.process('job', (job: unknown, done: (error?: Error) => void) => {
    handler(job).then(() => done(), done)
  })
