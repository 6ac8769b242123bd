/** The scheduler of `node-resque` 9.7.1. A client holds the lock while its scheduler is the leader. */

import { Scheduler } from 'node-resque'

export const locksim = { key: 'resque:resque_scheduler_leader_lock', sharesProcess: false }

export const acquire = async () => {
  // The defaults are a lock of 180 s, and a poll every 5 s.
  const scheduler = new Scheduler({
    connection: { host: 'redis' },
    leaderLockTimeout: 6,
    timeout: 1_000,
  })
  scheduler.on('error', () => undefined)
  const elected = new Promise<void>((resolve) => scheduler.once('leader', resolve))
  await scheduler.connect()
  await scheduler.start()
  await elected
  return scheduler
}
export const release = (scheduler: Scheduler) => scheduler.end()
