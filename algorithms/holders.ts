/** Who holds a lock according to the data of the servers, by the usual rules: one function per rule, for `holders` and `doorway`. */

import type { Origin, ServerView, ServiceViews } from '#sim'

export { sessionOwner as consulOwner } from './consul/consul-holders.ts'
export { advisoryOwners as sqlAdvisoryOwners, ownersOfRow as sqlRowOwners } from './sql/db-rows.ts'
export { firstOwner as etcdFirstOwner, ownersUnder as etcdOwners } from './etcd/etcd-holders.ts'
export { lockOwner as hazelcastOwner } from './hazelcast/hazelcast-holders.ts'
export {
  majorityOwners as redisMajorityOwners,
  ownersOf as redisOwners,
  quorumOwners as redisQuorumOwners,
} from './redis/redis-holders.ts'
export {
  lowestOwner as zookeeperFirstOwner,
  ownersOf as zookeeperOwners,
} from './zookeeper/zk-holders.ts'

type Item = NonNullable<ReturnType<ServiceViews['dynamodb']['item']>>['item']

/** The owner of an item. `isHeld` says whether an existing item means that the lock is taken. */
export const dynamodbOwners = (
  servers: readonly ServerView<ServiceViews['dynamodb']>[],
  key: string,
  isHeld: (item: Item) => boolean = () => true,
): readonly Origin[] =>
  servers.flatMap(({ data }) => {
    const stored = data.item(key)
    return stored !== undefined && isHeld(stored.item) ? [stored.origin] : []
  })

/** The owner of a key on each server that is up. */
export const memcachedOwners = (
  servers: readonly ServerView<ServiceViews['memcached']>[],
  key: string,
): readonly Origin[] => {
  const owners: Origin[] = []
  for (const { up, data } of servers) {
    const origin = up ? data.item(key)?.origin : undefined
    if (origin === undefined || owners.some(({ hold }) => hold === origin.hold)) continue
    owners.push(origin)
  }
  return owners
}
