// Correct: a majority of three Redis servers, with a lease of 10 s and its validity.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const options = { commandTimeout: 500, socketTimeout: 5_000 }
const servers = ['a', 'b', 'c'].map((host) => new Redis({ host, ...options }).on('error', () => {}))

const unlock = async (name, owner) => {
  const script = `if redis.call('get', KEYS[1]) == ARGV[1] then
    return redis.call('del', KEYS[1]) end return 0`
  await Promise.allSettled(servers.map((server) => server.eval(script, 1, name, owner)))
}

export const acquire = async (name) => {
  const owner = randomUUID()
  const start = Date.now()
  const vote = (server) => server.set(name, owner, 'PX', 10_000, 'NX').catch(() => null)
  const replies = await Promise.all(servers.map(vote))
  const votes = replies.filter((reply) => reply === 'OK').length
  const until = start + 10_000 - 100
  if (votes >= 2 && Date.now() < until) return { name, owner, until }
  await unlock(name, owner)
  return false
}

export const validUntil = (held) => held.until

export const release = async (held) => {
  await unlock(held.name, held.owner)
}
