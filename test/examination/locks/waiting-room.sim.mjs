// Correct: a job notes who was present when it arrived and works once all their expiring presence keys are gone, so nothing stored marks the holder.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { keep } from './keep.mjs'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)

const ARRIVE = `local noted = redis.call('get', KEYS[2])
  if noted then return noted end
  local earlier = {}
  for _, other in ipairs(redis.call('smembers', KEYS[1])) do
    if redis.call('exists', other) == 1 then table.insert(earlier, other) else redis.call('srem', KEYS[1], other) end
  end
  noted = table.concat(earlier, ' ')
  redis.call('sadd', KEYS[1], KEYS[2])
  redis.call('set', KEYS[2], noted, 'PX', 10000)
  return noted`
export const withLock = async (name, work) => {
  const me = `present:${randomUUID()}`,
    abort = new AbortController()
  const stay = () => redis.pexpire(me, 10_000)
  const earlier = (await redis.eval(ARRIVE, 2, `room:${name}`, me)).split(' ').filter(Boolean)
  const stop = keep(stay, (why) => abort.abort(why))
  try {
    while (earlier.length && !abort.signal.aborted && (await redis.exists(...earlier)))
      await sleep(200 + Math.random() * 300)
    if (!abort.signal.aborted && (await stay())) return await work(abort.signal)
  } finally {
    stop()
    await redis.del(me)
  }
}
