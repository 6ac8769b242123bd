// The release stops the timer only after its reply. By then the timer may be that of the next job in the process.
import { Redis } from 'ioredis'

const [redis, background] = [1, 2].map(() => new Redis('redis://redis').on('error', () => {}))
const ifOwner = (call) =>
  `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call(${call}) or 0`
const renewals = new Map()

export const withLock = async (name, work) => {
  const owner = crypto.randomUUID()
  if (!(await redis.set(name, owner, 'PX', 9_000, 'NX'))) return
  const renew = () => redis.eval(ifOwner("'pexpire', KEYS[1], 9000"), 1, name, owner)
  renewals.set(
    name,
    setInterval(() => renew().catch(() => {}), 3_000),
  )
  try {
    await work()
  } finally {
    await background.eval(ifOwner("'del', KEYS[1]"), 1, name, owner).catch(() => {})
    clearInterval(renewals.get(name))
  }
}
