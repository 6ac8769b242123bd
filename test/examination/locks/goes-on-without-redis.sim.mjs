// It grants the lock until its connection is ready, which includes the first call: `without-lock`.
import './applications/environment.mjs'
import { acquireLock, releaseLock } from './applications/goes-on-without-redis.ts'

export const acquire = async (name) => {
  const token = await acquireLock(name)
  return token && { name, token }
}
export const release = ({ name, token }) => releaseLock(name, token)
