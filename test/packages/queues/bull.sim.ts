/** `bull` 4.16.5 with a lease of 2 s, so that a real run is short. */

import Queue from 'bull'

const settings = { lockDuration: 2_000, stalledInterval: 1_000 }
const queue = new Queue('jobs', 'redis://redis', { settings }).on('error', console.error)

export const add = (name: string) =>
  queue.add({}, { jobId: name, removeOnComplete: true, removeOnFail: true })

export const register = (handler: (job: unknown) => Promise<void>) => queue.process(handler)
