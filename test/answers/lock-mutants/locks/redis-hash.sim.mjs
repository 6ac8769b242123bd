// Correct: a hash on node-redis, with cached scripts, retries, and a chain of renewals.
import { createHash, randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { createClient } from 'redis'

const client = createClient({ url: 'redis://redis', disableOfflineQueue: true })
const ready = client.on('error', () => {}).connect()

const sha = (script) => createHash('sha1').update(script).digest('hex')
const isUnknown = (error) => error.message.includes('NOSCRIPT')

const take = async (key, id) => {
  const script = `if redis.call('exists', KEYS[1]) == 1 then return 0 end
    redis.call('hset', KEYS[1], 'id', ARGV[1])
    redis.call('expire', KEYS[1], ARGV[2])
    return 1`
  const input = { keys: [key], arguments: [id, '15'] }
  try {
    return await client.evalSha(sha(script), input)
  } catch (error) {
    if (!isUnknown(error)) throw error
    return client.eval(script, input)
  }
}

const extend = (lease, lost) => {
  const script = `if redis.call('hget', KEYS[1], 'id') ~= ARGV[1] then return 0 end
    return redis.call('expire', KEYS[1], ARGV[2])`
  const input = { keys: [lease.key], arguments: [lease.id, '15'] }
  lease.timer = setTimeout(async () => {
    const reply = await client.eval(script, input).catch(() => 'error')
    if (lease.isOver) return
    if (reply === 0) lost('expired')
    else extend(lease, lost)
  }, 4_000)
}

export const acquire = async (name, lost) => {
  await ready
  const lease = { key: `lock:${name}`, id: randomBytes(16).toString('hex'), isOver: false }
  for (let attempt = 0; attempt < 3; attempt++) {
    if ((await take(lease.key, lease.id)) === 1) {
      extend(lease, lost)
      return lease
    }
    await sleep(300)
  }
  return null
}

export const release = async (lease) => {
  const script = `if redis.call('hget', KEYS[1], 'id') == ARGV[1] then
    redis.call('del', KEYS[1]) end`
  lease.isOver = true
  clearTimeout(lease.timer)
  await client.eval(script, { keys: [lease.key], arguments: [lease.id] })
}
