// Locks with more than one mistake, or with one that another could hide. Each comment gives the worst first.
import { Redis } from 'ioredis'

const RELEASE = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0`

const connect = () => new Redis('redis://redis').on('error', () => {})
const redis = connect()

const lockWith = (take, release = ({ name, owner }) => redis.eval(RELEASE, 1, name, owner)) => ({
  async acquire(name) {
    const owner = crypto.randomUUID()
    return (await take(name, owner)) && { name, owner }
  },
  release,
})

// SET has no NX, and the release deletes any lock.
export const overwrites = lockWith(
  (name, owner) => redis.set(name, owner, 'PX', 10_000),
  ({ name }) => redis.del(name),
)

// SET has neither NX nor an expiry.
export const overwritesForGood = lockWith((name, owner) => redis.set(name, owner))

// Two clients can both find the lock free, and the lock of a dead client never expires.
export const racesAndStays = lockWith(
  async (name, owner) => !(await redis.get(name)) && redis.set(name, owner),
)

const deleteAll = async () => {
  for (const key of await redis.keys('*')) await redis.del(key)
}

// A process that starts deletes all locks.
let cleaned
export const cleansAtStart = lockWith(async (name, owner) => {
  await (cleaned ??= deleteAll())
  return redis.set(name, owner, 'PX', 10_000, 'NX')
})

// Every attempt deletes all locks, so the start is not to blame.
export const cleansEachTime = lockWith(async (name, owner) => {
  await deleteAll()
  return redis.set(name, owner, 'PX', 10_000, 'NX')
})

// ioredis sends an object as text, and the error counts as a grant.
export const passesObject = lockWith((name, owner) =>
  redis.set(name, owner, { NX: true, PX: 10_000 }).catch(() => true),
)

const withSharedOwner = (clearsLate) => {
  let owner
  let releasing
  return {
    async acquire(name) {
      const mine = crypto.randomUUID()
      if (!(await redis.setnx(name, mine))) return undefined
      owner = mine
      return name
    },
    async release(name) {
      const mine = owner
      if (mine === undefined) throw new Error('not locked')
      if (!clearsLate) owner = undefined
      await (releasing ??= connect()).eval(RELEASE, 1, name, mine)
      if (clearsLate) owner = undefined
    },
  }
}

// Neither lock expires. The first one also clears the owner value that the next job has stored by then.
export const clearsLate = withSharedOwner(true)
export const clearsFirst = withSharedOwner(false)
