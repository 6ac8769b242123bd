/** A correct lock on Upstash, over HTTP. */

import { Redis } from '@upstash/redis'

const redis = new Redis({ url: 'https://redis.upstash.io', token: 'token' })
const RELEASE = `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1]) or 0`

export const acquire = async (name) => {
  const owner = crypto.randomUUID()
  return (await redis.set(name, owner, { px: 10_000, nx: true })) && { name, owner }
}

export const release = ({ name, owner }) => redis.eval(RELEASE, [name], [owner])
