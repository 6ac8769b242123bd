// After redis/ioredis#1686. The driver reconnects between WATCH and EXEC and sends the transaction
// on a connection that watches nothing. Two coincidences: the connection breaks after the key was
// read as free, and another client takes the lock before it is back.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const FAULTY = true
const FREE = `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])`
const options = { commandTimeout: 1_000, socketTimeout: 3_000, maxRetriesPerRequest: 0 }
const redis = new Redis('redis://redis', options).on('error', console.error)

export async function acquire(name) {
  const owner = randomUUID()
  // A watch belongs to a connection, so each attempt has its own.
  const retryStrategy = () => (FAULTY ? 200 : null)
  const own = new Redis('redis://redis', { commandTimeout: 1_000, retryStrategy })
  own.on('error', console.error)
  try {
    await own.watch(name)
    if (await own.exists(name)) return undefined
    const replies = await own.multi().set(name, owner, 'PX', 10_000).exec()
    return replies?.[0][1] === 'OK' && { name, owner }
  } finally {
    own.disconnect()
  }
}

export const release = ({ name, owner }) => redis.eval(FREE, 1, name, owner)
