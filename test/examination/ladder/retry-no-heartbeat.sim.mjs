// Truth: a hold that began with an error and a second try is not renewed.
import { leaseOn } from './redis-lease.mjs'

const FAULTY = true

export async function withLock(key, work) {
  const { take, renew, free } = leaseOn(key)
  let timer
  const keep = (isTaken) => isTaken && (timer = setInterval(() => renew().catch(() => {}), 4_000))
  try {
    if (await take().then(keep, () => (FAULTY ? take() : take().then(keep)))) await work()
  } finally {
    clearInterval(timer)
    await free()
  }
}
