// After lukas-krecan/ShedLock#3145. An error of the locked call reaches the executor, which then
// drops the schedule in that process. When no process is left, all runs are missed. Two
// coincidences: the work or the lock request fails on one replica, and the other one is down or has
// an error, too.
import { randomUUID } from 'node:crypto'
import { Redis } from 'ioredis'

const FAULTY = true
const options = { commandTimeout: 1_000, socketTimeout: 3_000, maxRetriesPerRequest: 0 }
const redis = new Redis('redis://redis', options).on('error', console.error)
let isCancelled = false

export const due = { everyMs: 60_000 }

async function runLocked(name, work) {
  const key = `${name}:${Math.floor(Date.now() / due.everyMs)}`
  if (await redis.set(key, randomUUID(), 'EX', 86_400, 'NX')) await work()
}

export async function withLock(name, work) {
  if (isCancelled) return
  try {
    await runLocked(name, work)
  } catch (error) {
    if (FAULTY) isCancelled = true
    throw error
  }
}
