/** `node-redisson` 1.0.4, used as its README shows, with shorter waits. */

import { Redisson } from 'node-redisson'

type Lock = ReturnType<Redisson['getLock']>

// The defaults are 20 attempts to reconnect, and a lease of 30 s.
const redisson = new Redisson({
  redis: { options: { host: 'redis', maxRetriesPerRequest: 1 } },
  lockWatchdogTimeout: 6_000n,
})

export const acquire = async (name: string) => {
  const lock = redisson.getLock(name)
  await lock.lock()
  return lock
}
export const release = (lock: Lock) => lock.unlock()
