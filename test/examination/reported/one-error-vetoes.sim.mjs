// After leandromoreira/redlock-rb#134. An error from any of three servers ends the attempt,
// although the other two have granted the lock, so nobody gets in. It takes one server that stays
// down or out of reach.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const FAULTY = true
const TTL_MS = 10_000
const FREE = `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])`
const options = { commandTimeout: 1_000, socketTimeout: 3_000, maxRetriesPerRequest: 0 }
const servers = ['redis-1', 'redis-2', 'redis-3'].map((host) =>
  new Redis({ host, ...options }).on('error', console.error),
)

export async function withLock(name, work) {
  const owner = randomUUID()
  const askedMs = performance.now()
  try {
    const votes = await Promise.allSettled(
      servers.map((server) => server.set(name, owner, 'PX', TTL_MS, 'NX')),
    )
    const failed = votes.find(({ status }) => status === 'rejected')
    if (FAULTY && failed) throw failed.reason
    const hasMajority = votes.filter(({ value }) => value === 'OK').length >= 2
    if (hasMajority && performance.now() - askedMs < TTL_MS / 5) await work()
  } finally {
    await Promise.allSettled(servers.map((server) => server.eval(FREE, 1, name, owner)))
  }
}
