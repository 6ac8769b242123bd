// After triggerdotdev/trigger.dev#4918. Once the lease has run out by its own count, the leader no
// longer asks Redis and only logs an error, so it leads beside its successor for good. It takes an
// outage or a pause of more than one lease, and a term that goes on afterwards.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const FAULTY = true
const TTL_MS = 10_000
const FREE = `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])`
const RENEW = `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('pexpire', KEYS[1], ARGV[2])`
const options = { commandTimeout: 1_000, socketTimeout: 3_000, maxRetriesPerRequest: 0 }
const redis = new Redis('redis://redis', options).on('error', console.error)

export function campaign(name, elected, deposed) {
  const me = { name, leads: false, isStopped: false, untilMs: 0 }
  const stepDown = () => {
    me.leads = false
    deposed()
  }
  const beat = async () => {
    const askedMs = performance.now()
    if (me.leads && askedMs >= me.untilMs)
      return FAULTY ? console.error('too late to renew') : stepDown()
    if (!me.leads) me.owner = randomUUID()
    const isOurs = me.leads
      ? await redis.eval(RENEW, 1, name, me.owner, TTL_MS)
      : await redis.set(name, me.owner, 'PX', TTL_MS, 'NX')
    if (me.isStopped) return
    if (!isOurs) return me.leads && stepDown()
    // The margin covers one interval and one timeout.
    me.untilMs = askedMs + TTL_MS - 2_100
    if (me.leads || performance.now() >= me.untilMs) return
    me.leads = true
    elected()
  }
  const loop = async () => {
    await beat().catch(console.error)
    if (!me.isStopped) me.timer = setTimeout(loop, 1_000)
  }
  void loop()
  return me
}

export async function resign(me) {
  me.isStopped = true
  clearTimeout(me.timer)
  await redis.eval(FREE, 1, me.name, me.owner)
}
