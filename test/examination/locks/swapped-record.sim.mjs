// Correct: an encoded lease record is changed only by compare-and-swap and judged by the server's time, and release sets its duration to zero but keeps the name.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'
import { keep } from './keep.mjs'

const redis = new Redis('redis://redis', { commandTimeout: 2_000, socketTimeout: 5_000 }).on(
  'error',
  () => {},
)
const NOW = `local time = redis.call('time')
  local now = time[1] * 1000 + math.floor(time[2] / 1000)`

const READ = `${NOW}
  return { redis.call('get', KEYS[1]) or '', now }`
const SWAP = `local stored = redis.call('get', KEYS[1]) or ''
  if stored == ARGV[2] then return 1 end
  if stored ~= ARGV[1] then return 0 end
  redis.call('set', KEYS[1], ARGV[2])
  return 1`
const update = async (name, change) => {
  for (;;) {
    const [raw, now] = await redis.eval(READ, 1, name)
    const old = raw
      ? JSON.parse(Buffer.from(raw, 'base64').toString())
      : { seconds: 0, revision: 0 }
    const holder = old.seconds > 0 && now < old.renewed + old.seconds * 1000 ? old.identity : null
    const patch = change(holder, now)
    if (!patch) return false
    const next = Buffer.from(
      JSON.stringify({ ...old, ...patch, revision: old.revision + 1 }),
    ).toString('base64')
    if (await redis.eval(SWAP, 1, name, raw, next)) return true
  }
}
export const acquire = async (name, lost) => {
  const identity = randomUUID()
  if (!(await update(name, (holder, renewed) => !holder && { identity, renewed, seconds: 10 })))
    return false
  return {
    name,
    identity,
    stop: keep(() => update(name, (holder, renewed) => holder === identity && { renewed }), lost),
  }
}
export const release = ({ name, identity, stop }) => {
  stop()
  return update(name, (holder) => holder === identity && { seconds: 0 })
}
