// The requests of a correct lease on ioredis.
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis').on('error', () => {})
const ifOwner = (call) => `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call(${call})`

export function leaseOn(key) {
  const owner = crypto.randomUUID()
  return {
    take: () => redis.set(key, owner, 'PX', 20_000, 'NX'),
    renew: () => redis.eval(ifOwner("'pexpire', KEYS[1], 20000"), 1, key, owner),
    free: () => redis.eval(ifOwner("'del', KEYS[1]"), 1, key, owner),
  }
}
