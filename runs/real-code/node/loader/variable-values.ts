/** The values that lead environment variables and configuration keys to the simulated servers. */

/** `REDIS_HOST` for `redis.host` and `redisHost`. */
export const asVariable = (key: string): string =>
  key
    .replaceAll(/([a-z\d])([A-Z])/g, '$1_$2')
    .replaceAll(/[^a-z\d]+/gi, '_')
    .toUpperCase()

const REDIS = /REDIS|VALKEY|KEYDB|DRAGONFLY|UPSTASH|(?:^|_)KV_|^CACHE_(?:UR[IL]|HOST|PORT)$/
const POSTGRES = /POSTGRES|DATABASE|^PG|(?:^|_)(?:PG|DB)_|^DIRECT_URL$/
const OTHER_STORE = /MONGO|MYSQL|MARIA|SQLITE|CLICKHOUSE|DYNAMO|TURSO|FIREBASE|QSTASH|VECTOR/
const ADDRESS =
  /(?:UR[IL]|DSN|CONNECTION|CONN(?:ECTION)?_STR(?:ING)?)S?(?:_NON_POOLING|_UNPOOLED)?$/

/** Whether a variable turns on something that is not simulated, or turns the lock off. */
export const isBetterUnset = (name: string): boolean =>
  /CLUSTER|SENTINEL|REPLICA|(?:^|_)(?:SOCKET(?:_PATH)?$|(?:READ|READER|TLS|SSL|DISABLED?|SKIP|BYPASS|MOCK|FAKE|TEST|NO)(?:_|$))/.test(
    name,
  )

type Values = readonly (readonly [name: RegExp, value: string])[]

const OF_REDIS: Values = [
  [/REST_(?:API_)?URL$|^UPSTASH_URL$/, 'https://redis.upstash.io'],
  [/(?:REST|UPSTASH)\w*_TOKEN$/, 'token'],
  [ADDRESS, 'redis://redis'],
  [/HOST(?:NAME)?$/, 'redis'],
  [/PORT$/, '6379'],
]

const OF_POSTGRES: Values = [
  [ADDRESS, 'postgres://app@postgres/app'],
  [/HOST(?:NAME)?$/, 'postgres'],
  [/PORT$/, '5432'],
  [/(?:USER|NAME|DATABASE|_DB)$/, 'app'],
]

/** The value for a variable that is a part of the address of Redis or PostgreSQL. */
export const addressFor = (name: string): string | undefined => {
  if (OTHER_STORE.test(name) || isBetterUnset(name)) return undefined
  const values = REDIS.test(name) ? OF_REDIS : POSTGRES.test(name) ? OF_POSTGRES : []
  return values.find(([pattern]) => pattern.test(name))?.[1]
}
