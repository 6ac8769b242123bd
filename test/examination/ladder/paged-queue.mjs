// Order of 4 clients. The queue is read in pages of three by offset, newest first. If one leaves between two pages, the holder is skipped.
import { byTicket, JOIN, lease, queue, TTL } from './lease.mjs'
const FAULTY = true
const PAGE = 3

function* isOldest(redis, key) {
  for (let seen = []; ;) {
    const listed = yield* redis.keys('q:*')
    if (!listed.ok) return false
    const names = byTicket(listed.value).reverse()
    const from = FAULTY ? seen.length : names.indexOf(seen.at(-1)) + 1
    const page = names.slice(from, from + PAGE)
    seen = [...seen, ...page]
    if (seen.includes(key) && seen.at(-1) !== key) return false
    if (page.length < PAGE) return seen.at(-1) === key && names.includes(key)
  }
}

export default lease({
  ...queue,
  *acquire(me) {
    const redis = me.services.redis.primary
    const { ok, value: key } = yield* redis.eval(JOIN, [], [me.token(), TTL])
    if (!ok) return undefined
    if (yield* isOldest(redis, key)) return { key }
    yield* redis.del(key)
  },
})
