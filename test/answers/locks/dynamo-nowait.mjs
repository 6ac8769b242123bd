/** DynamoDB lock client with shouldSkipBlockingWait: each attempt counts the lease from its own first look, so the lock of a dead owner never expires (awslabs/amazon-dynamodb-lock-client#44, #93). */

import { defineAlgorithm, duration, dynamodbOwners, monotonic, sleep, spawn, stop } from 'locksim'

const lock = (name, isRepaired) =>
  defineAlgorithm({
    name,
    summary: `a lock item; an attempt that does not wait ${isRepaired ? 'remembers' : 'forgets'} when it saw the version first`,
    sources: ['awslabs/amazon-dynamodb-lock-client#44'],
    claims: [],
    needs: { dynamodb: 1 },
    parameters: {
      leaseMs: duration(10_000, 'lease duration'),
      beatMs: duration(3_000, 'heartbeat period'),
    },
    gives: () => ({ token: false, validity: false }),
    leaseMs: ({ leaseMs }) => leaseMs,
    holdMaxMs: () => Infinity,

    *open(me) {
      return { table: me.services.dynamodb.table(3, 1_000), seen: undefined }
    },

    *acquire(me, { leaseMs, beatMs }) {
      const { session: own, lock: key } = me
      const { table } = own
      const read = yield* table.get(key, true)
      if (!read.ok) return undefined
      const nowMs = yield* monotonic()
      const found = read.value
      if (found !== undefined) {
        if (!isRepaired || own.seen?.version !== found.version)
          own.seen = { version: found.version, atMs: nowMs }
        if (nowMs - own.seen.atMs <= leaseMs) return undefined
      }
      const held = { version: me.token() }
      const condition =
        found === undefined ? { exists: false } : { where: { version: found.version } }
      const put = yield* table.put(key, { owner: me.name, version: held.version }, condition)
      if (!put.ok) return undefined
      function* heartbeat() {
        for (;;) {
          yield* sleep(beatMs)
          const next = me.token()
          const beaten = yield* table.update(
            key,
            { version: next },
            { where: { version: held.version } },
          )
          if (beaten.ok) held.version = next
          else if (me.services.dynamodb.isConditionFailed(beaten))
            return yield* me.lost('the item has another version')
        }
      }
      held.beat = yield* spawn('heartbeat', heartbeat())
      return held
    },

    *release(me, held) {
      yield* stop(held.beat)
      const deleted = yield* me.session.table.delete(me.lock, { where: { version: held.version } })
      if (deleted.ok) return 'ok'
      return me.services.dynamodb.isConditionFailed(deleted) ? 'not-held' : 'unknown'
    },

    holders: ({ dynamodb }, key) => dynamodbOwners(dynamodb, key),
  })

export const published = lock('dynamo-nowait', false)
export const repaired = lock('dynamo-nowait-repaired', true)
