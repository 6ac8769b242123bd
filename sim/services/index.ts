/** The registry of services: one line each. */

import { consul } from './consul/consul.ts'
import { dynamodb } from './dynamodb.ts'
import { etcd } from './etcd/etcd.ts'
import { hazelcast } from './hazelcast/hazelcast.ts'
import { memcached } from './memcached/memcached.ts'
import { participant } from './participant/participant.ts'
import { redis } from './redis/redis.ts'
import { sql } from './sql/sql.ts'
import { store } from './store.ts'
import { zookeeper } from './zookeeper/zookeeper.ts'
import type { AnyService } from './service.ts'

export * from './service.ts'
export type * from './machine.ts'
export type { Content } from './contents.ts'
export type { ConsulClient } from './consul/client.ts'
export type { DynamoDbClient, DynamoDbTable, Item as DynamoDbItem } from './dynamodb.ts'
export type { EtcdClient } from './etcd/client.ts'
export type { Event as EtcdEvent, KeyValue as EtcdKeyValue } from './etcd/protocol.ts'
export type { EtcdSession } from './etcd/session.ts'
export type { EtcdWatch } from './etcd/watch.ts'
export type { HazelcastClient } from './hazelcast/client.ts'
export type { ParticipantClient, ParticipantStub, StageReply } from './participant/client.ts'
export type { Stage } from './participant/requests.ts'
export type { MemcachedClient, MemcachedRing } from './memcached/client.ts'
export { majorityOf } from './quorum.ts'
export type { RedisClient } from './redis/client.ts'
export type { HostAnswer, HostRequest } from './store.ts'
export { HOST_OPERATION } from './store.ts'
export type { SqlClient, SqlConnection, SqlPool } from './sql/client.ts'
export type { FoundRow as SqlRow } from './sql/statements.ts'
export type { ZooKeeperClient, ZooKeeperSession } from './zookeeper/client.ts'
export type { Stat as ZooKeeperStat, WatchEvent as ZooKeeperEvent } from './zookeeper/protocol.ts'

/** Every service by name. */
export const services = {
  consul,
  dynamodb,
  etcd,
  hazelcast,
  memcached,
  participant,
  redis,
  sql,
  store,
  zookeeper,
}

/** Names of the built-in services. */
export type ServiceName = keyof typeof services
/** The typed client of each built-in service. */
export type ServiceClients = {
  [Name in ServiceName]: ReturnType<(typeof services)[Name]['client']>
}
/** The state of each built-in service that checkers can read. */
export type ServiceViews = { [Name in ServiceName]: ReturnType<(typeof services)[Name]['view']> }

/** Whether this is a built-in service, unchanged. */
export const isBuiltIn = (service: AnyService): boolean =>
  (services as Readonly<Record<string, AnyService>>)[service.name] === service
