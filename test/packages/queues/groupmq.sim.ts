/** `groupmq` 1.1.0 with a lease of 3 s, so that a real run is short. */

import { Queue, Worker } from 'groupmq'
import { Redis } from 'ioredis'

const jobTimeoutMs = 3_000
const queue = new Queue({ redis: new Redis('redis://redis'), namespace: 'jobs', jobTimeoutMs })

export const locksim = { key: 'groupmq:jobs:processing', leaseMs: jobTimeoutMs }

export const add = (name: string) => queue.add({ groupId: 'group', jobId: name, data: {} })

export const register = (handler: (job: unknown) => Promise<void>) =>
  new Worker({ queue, handler, onError: console.error }).run()
