/** A class on the connection of a Bull queue, in a service that uses both. */

import Queue from 'bull'
import type { Redis } from 'ioredis'
import { MyLock } from './my-lock.ts'

const queue = new Queue('mails', 'redis://redis')
queue.on('error', () => undefined)
const lock = new MyLock(queue.client as unknown as Redis)

export const acquire = async (name: string) => {
  const token = await lock.acquire(name)
  return token && { name, token }
}
export const release = (held: { readonly name: string; readonly token: string }) =>
  lock.release(held.name, held.token)
