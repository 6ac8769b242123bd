// Correct: waiters keep an expiring card in a queue, and whoever finds the lock free renames the first live card to the lock, with the time it has left.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Redis } from 'ioredis'
import { keep } from './keep.mjs'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)

const PASS = `while redis.call('exists', KEYS[1]) == 0 do
    local card = redis.call('lpop', KEYS[2])
    if not card then break end
    if redis.call('exists', card) == 1 then redis.call('rename', card, KEYS[1]) end
  end`
const RENEW = `if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
  return redis.call('pexpire', KEYS[1], 10000)`
const ASK = `if redis.call('get', KEYS[1]) ~= ARGV[1] then
    if redis.call('exists', KEYS[3]) == 0 then redis.call('rpush', KEYS[2], KEYS[3]) end
    redis.call('set', KEYS[3], ARGV[1], 'PX', 10000)
    redis.call('pexpire', KEYS[2], 60000)
  end
  ${PASS}
  ${RENEW}`
const LEAVE = `redis.call('del', KEYS[3])
  if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end
  ${PASS}`
export const acquire = async (name, lost) => {
  const id = randomUUID()
  const run = (script) => redis.eval(script, 3, name, `${name}:line`, `${name}:card:${id}`, id)
  try {
    while (!(await run(ASK))) await sleep(200 + Math.random() * 300)
  } catch (error) {
    await run(LEAVE).catch(() => {})
    throw error
  }
  return { run, stop: keep(() => run(RENEW), lost) }
}
export const release = ({ run, stop }) => {
  stop()
  return run(LEAVE)
}
