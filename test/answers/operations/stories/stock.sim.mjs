// Redlock on three servers around a service, which a wrapper calls after an await.
import { Redis } from 'ioredis'
import Redlock from 'redlock'

const servers = ['a', 'b', 'c'].map((host) => new Redis(`redis://${host}`).on('error', () => {}))
const redlock = new Redlock(servers, { retryCount: 60 })

export const services = {
  warehouse({ method, body }, data) {
    if (method === 'PUT') data.sold = Number(body)
    return { body: data.sold ?? 0 }
  },
}

const credentials = async () => ({ authorization: 'none' })

async function api(path, options) {
  const headers = await credentials()
  const response = await fetch(`http://warehouse${path}`, { ...options, headers })
  return response.json()
}

export async function job() {
  const lock = await redlock.acquire(['stock:7'], 5000)
  const sold = await api('/sold/7')
  await api('/sold/7', { method: 'PUT', body: String(sold + 1) })
  await lock.release().catch(() => {})
}

export async function invariant(jobs) {
  const sold = await api('/sold/7')
  if (sold !== jobs.filter(({ outcome }) => outcome === 'ok').length) throw Error(`${sold} sold`)
}
