/** `bullmq` 6.9.0 with a lease of 2 s, so that a real run is short. */

import { Queue, Worker } from 'bullmq'

const connection = { host: 'redis' }
const queue = new Queue('jobs', { connection }).on('error', console.error)
const options = { connection, lockDuration: 2_000, stalledInterval: 1_000 }

export const add = (name: string) =>
  queue.add(name, {}, { jobId: name, removeOnComplete: true, removeOnFail: true })

export const register = (handler: (job: unknown) => Promise<void>) =>
  new Worker('jobs', handler, options).on('error', console.error)
