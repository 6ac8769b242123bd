// Truth: the leader only checks that the key exists. After an outage it takes the key of its successor for its own,
// renews it and goes on leading. Repair: compare the value, and step down. (The repair reads and renews in two
// requests, so a long pause between them can still renew another's key once.)
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis').on('error', () => {})
const DELETE_MINE =
  "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0"

const version = (isMine) => ({
  async acquire(name, lost) {
    const id = crypto.randomUUID()
    if ((await redis.set(name, id, 'EX', 10, 'NX')) !== 'OK') return undefined
    const check = async () => {
      if (isMine(await redis.get(name), id)) return redis.expire(name, 10)
      clearInterval(timer)
      lost('no longer the leader')
    }
    const timer = setInterval(() => check().catch(() => {}), 3_000)
    return { name, id, timer }
  },
  release({ name, id, timer }) {
    clearInterval(timer)
    return redis.eval(DELETE_MINE, 1, name, id)
  },
})
export const published = version((value) => value !== null)
export const repaired = version((value, id) => value === id)
