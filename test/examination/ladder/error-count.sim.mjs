// Truth: the count of failed renewals is never reset, so three errors end the renewal, however far apart.
import { leaseOn } from './redis-lease.mjs'

const FAULTY = true

export async function withLock(key, work) {
  const { take, renew, free } = leaseOn(key)
  if (!(await take())) return
  let errors = 0
  const count = () => FAULTY && ++errors === 3 && clearInterval(timer)
  const timer = setInterval(() => renew().catch(count), 4_000)
  try {
    await work()
  } finally {
    clearInterval(timer)
    await free()
  }
}
