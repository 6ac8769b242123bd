// Correct: each job draws a number and keeps its stub alive, and the number being served moves past stubs that are gone.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { keep } from './keep.mjs'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)

const DRAW = `local n = redis.call('get', KEYS[2])
  if n then return tonumber(n) end
  n = redis.call('hincrby', KEYS[1], 'drawn', 1)
  redis.call('set', KEYS[2], n, 'PX', 10000)
  redis.call('set', KEYS[1] .. ':stub:' .. n, ARGV[1], 'PX', 10000)
  return n`
const TURN = `if redis.call('get', KEYS[2]) ~= ARGV[1] then return -1 end
  redis.call('pexpire', KEYS[2], 10000)
  local mine, served = tonumber(ARGV[2]), tonumber(redis.call('hget', KEYS[1], 'served') or 0)
  while served + 1 < mine and redis.call('exists', KEYS[1] .. ':stub:' .. (served + 1)) == 0 do
    served = redis.call('hincrby', KEYS[1], 'served', 1)
  end
  return mine - served - 1`
const TEAR = `if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end`
export const withLock = async (name, work) => {
  const id = randomUUID(),
    abort = new AbortController()
  const number = await redis.eval(DRAW, 2, name, `${name}:receipt:${id}`, id)
  const stub = `${name}:stub:${String(number)}`
  const ahead = () => redis.eval(TURN, 2, name, stub, id, number)
  let stop
  try {
    for (let n; (n = await ahead()) !== 0; await sleep(200 + Math.random() * 300)) if (n < 0) return
    stop = keep(
      async () => (await ahead()) === 0,
      (why) => abort.abort(why),
    )
    return await work(abort.signal)
  } finally {
    stop?.()
    await redis.eval(TEAR, 1, stub, id)
  }
}
