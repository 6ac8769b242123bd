// After Albert-Weasker/niubigeo#72. A poll returns early if the occurrence that the schedule points
// to is on record, and never moves the pointer, so all later runs are missed. In the report a
// skipped run leaves that state. Here it takes a crash or a failed request between recording and
// advancing.
import { clock, defineAlgorithm } from 'locksim'
import { basics, everyMinute } from './common.mjs'

const FAULTY = true
const RAISE = `if tonumber(redis.call('get', KEYS[1]) or -1e9) >= tonumber(ARGV[1]) then return 0 end
redis.call('set', KEYS[1], ARGV[1])
return 1`

export default defineAlgorithm({
  ...basics('stuck-occurrence', 'Albert-Weasker/niubigeo#72'),
  ...everyMinute,

  *acquire(me) {
    const { primary } = me.services.redis
    const pointer = `${me.lock}:next`
    const minute = Math.floor((yield* clock()) / 60_000)
    const read = yield* primary.mget(me.lock, pointer)
    if (!read.ok) return undefined
    const [recorded, next] = read.value
    if (next !== null && Number(next) > minute) return undefined
    if (FAULTY && next !== null && Number(recorded) >= Number(next)) return undefined
    const taken = yield* primary.eval(RAISE, [me.lock], [minute])
    if (!taken.ok || !taken.value) return undefined
    yield* primary.eval(RAISE, [pointer], [minute + 1])
    return {}
  },
})
