// Elections with a lease of 9 s. `correct` and `byDeadline` pass at the usual effort; the names of the others tell their defect. Only a deeper search shows that LEAD takes a lost lock again without a call of deposed().
import { Redis } from 'ioredis'

const redis = new Redis('redis://redis').on('error', () => {})
const LEAD = `local leader = redis.call('get', KEYS[1])
if leader and leader ~= ARGV[1] then return 0 end
redis.call('set', KEYS[1], ARGV[1], 'PX', 9000) return 1`
const LEAVE = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end"

const election = ({
  tells = true,
  stepsDown = true,
  onError = 0,
  retries = true,
  compares = true,
}) => ({
  campaign(name, elected, deposed) {
    const me = { name, id: crypto.randomUUID(), until: 0 }
    const vote = async () => {
      const asked = performance.now()
      const leads = await redis.eval(LEAD, 1, name, me.id).catch(() => onError)
      me.until = leads ? asked + 8_500 : 0
      if (!leads && !retries) clearInterval(me.timer)
      if (tells && leads) elected()
      else if (tells && stepsDown) deposed()
    }
    me.timer = setInterval(vote, 3_000)
    void vote()
    return me
  },
  resign({ name, id, timer }) {
    clearInterval(timer)
    return compares ? redis.eval(LEAVE, 1, name, id) : redis.del(name)
  },
})
export const correct = election({})
export const byDeadline = {
  ...election({ tells: false }),
  isLeader: (me) => performance.now() < me.until,
}
export const neverDeposed = election({ stepsDown: false })
export const leadsOnError = election({ onError: 1 })
export const asksOnce = election({ retries: false })
export const followerDeletes = election({ compares: false })
