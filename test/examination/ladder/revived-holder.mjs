// One fault in a window of 2 ms. A takeover compares the owner but not the heartbeat, and the paused holder renews in between.
import { sleep, spawn, stop } from 'locksim'
import { DROP, isStale, isTaken, lease, record, TAKE, TOUCH, TTL } from './lease.mjs'
const FAULTY = true

function* beat(me, value) {
  for (;;) {
    yield* sleep(TTL / 4)
    const touched = yield* me.services.redis.primary.eval(TOUCH, [me.lock], [value])
    if (touched.ok && touched.value === 0) return yield* me.lost('taken over')
  }
}

export default lease({
  holdMaxMs: () => Infinity,
  *acquire(me) {
    const [redis, value] = [me.services.redis.primary, me.token()]
    let reply = yield* redis.eval(TAKE, [me.lock], [value])
    if (isStale(reply)) {
      const [old] = reply.value
      yield* FAULTY
        ? redis.eval(DROP, [me.lock], [old.split('|')[0]])
        : redis.deleteIfEquals(me.lock, old)
      reply = yield* redis.eval(TAKE, [me.lock], [value])
    }
    if (isTaken(reply)) return { value, task: yield* spawn('beat', beat(me, value)) }
  },
  *release(me, held) {
    yield* stop(held.task)
    return yield* record.release(me, held)
  },
})
