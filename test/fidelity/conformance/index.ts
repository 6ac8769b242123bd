/** All comparisons. A new one is a folder and a line here. */

import '../../../sim/wire/redis-wire.ts'
import '../../../sim/wire/sql-wire.ts'
import type { AnyComparison } from './comparison.ts'
import { consul } from './consul/index.ts'
import { postgresqlErrors } from './errors/postgresql.ts'
import { redisErrors } from './errors/redis.ts'
import { etcd } from './etcd/index.ts'
import { kubernetes } from './kubernetes/index.ts'
import { memcached } from './memcached/index.ts'
import { postgresql18Protocol, postgresqlProtocol } from './postgresql-protocol/index.ts'
import { postgresqlStandby } from './postgresql-standby/index.ts'
import { redis } from './redis/index.ts'
import { redis8Protocol, redisProtocol } from './redis-protocol/index.ts'
import { mariadb, pgbouncer, postgresql } from './sql/index.ts'
import { zookeeper, zookeeperEnsemble } from './zookeeper/index.ts'

export const comparisons: readonly AnyComparison[] = [
  redis,
  redisProtocol,
  redis8Protocol,
  redisErrors,
  memcached,
  etcd,
  kubernetes,
  consul,
  postgresql,
  postgresqlProtocol,
  postgresql18Protocol,
  postgresqlErrors,
  postgresqlStandby,
  pgbouncer,
  mariadb,
  zookeeper,
  zookeeperEnsemble,
]
