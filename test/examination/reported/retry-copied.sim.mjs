// After laravel/framework#5707. Workers read the failed jobs that are ready for a retry in one
// request and move them in another, so each of them can queue a copy, and the copies run at once.
// Two coincidences: a job fails or its worker dies, and then two workers race to move the job.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const FAULTY = true
const TTL_MS = 10_000
const ADD = `if redis.call('setnx', 'known', 1) == 1 then redis.call('rpush', 'ready', ARGV[1]) end`
const MOVE = `local removed = redis.call('srem', 'failed', ARGV[1])
if ${FAULTY} or removed == 1 then redis.call('rpush', 'ready', ARGV[1]) end`
const TAKE = `local stalled = redis.call('exists', KEYS[1]) == 0 and redis.call('get', 'reserved')
if stalled then redis.call('sadd', 'failed', stalled) redis.call('del', 'reserved') end
local job = redis.call('lpop', 'ready')
if not job then return false end
redis.call('set', 'reserved', job)
redis.call('set', KEYS[1], ARGV[1], 'PX', ARGV[2])
return job`
const RENEW = `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('pexpire', KEYS[1], ARGV[2])`
const FINISH = `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
local job = redis.call('get', 'reserved')
redis.call('del', KEYS[1], 'reserved')
return ARGV[2] == 'done' and redis.call('del', 'known') or redis.call('sadd', 'failed', job)`
const options = { commandTimeout: 1_000, socketTimeout: 3_000, maxRetriesPerRequest: 0 }
const redis = new Redis('redis://redis', options).on('error', console.error)

async function poll(handler) {
  for (const id of await redis.smembers('failed')) await redis.eval(MOVE, 0, id)
  const owner = randomUUID()
  const run = (script, argument) => redis.eval(script, 1, 'job:lock', owner, argument)
  const id = await run(TAKE, TTL_MS)
  if (!id) return
  const timer = setInterval(() => run(RENEW, TTL_MS).catch(console.error), TTL_MS / 5)
  let result = 'failed'
  try {
    await handler({ id })
    result = 'done'
  } finally {
    clearInterval(timer)
    await run(FINISH, result)
  }
}

export const add = (name) => redis.eval(ADD, 0, name)

export function register(handler) {
  const loop = async () => {
    await poll(handler).catch(console.error)
    setTimeout(loop, 500)
  }
  void loop()
}
