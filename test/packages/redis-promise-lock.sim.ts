/** `redis-promise-lock` 1.0.4 on node-redis, used as its README shows. */

import { createClient } from 'redis'
import { Lock } from 'redis-promise-lock'

const client = createClient({ url: 'redis://redis:6379' })
client.on('error', () => undefined)
const ready = client.connect()
const locks = new Lock(client)

export const acquire = async (name: string) => {
  await ready
  return (await locks.acquireLock(name)) && name
}
export const release = (name: string) => locks.releaseLock(name)
