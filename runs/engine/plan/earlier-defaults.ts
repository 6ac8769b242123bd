/** The defaults that built-in locks had in earlier releases. A file leaves defaults out, so it needs those of the version that wrote it. */

type Values = Readonly<Record<string, number | boolean | string>>

/** The version of the oldest files. */
export const FIRST_VERSION = '0.1.0'

const REDISSON = { retryAttempts: 3, retryDelay: 'constant', resendsUnlock: true }

/**
 * The values before each release that changed some, the newest release first. A new parameter is listed with the value that gives the
 * former behaviour, unless that is its default.
 */
const BEFORE: Readonly<Record<string, ReadonlyMap<string, Values>>> = {
  '0.3.0': new Map([['laravel-scheduler', { releaseOnTerminationSignals: false }]]),
  '0.2.0': new Map<string, Values>([
    ['dynamodb-lease', { sdkAttempts: 3, attemptTimeoutMs: 1_000 }],
    ['hazelcast-fenced-lock', { sessionTtlMs: 30_000 }],
    ['kubernetes-lease', { releaseRetries: false }],
    ['redisson-fair', REDISSON],
    ['redisson-fenced', { ...REDISSON, syncedReplicas: 'off' }],
    ['redisson-lock', REDISSON],
    ['redisson-multilock', REDISSON],
    ['spring-redis-lock', { stopsRenewal: 'always' }],
  ]),
}

/** The last version in which a lock still had its first defaults. */
export const versionWithFirstDefaults = (lock: string): string => {
  const releases = Object.keys(BEFORE)
  return (
    releases[releases.findLastIndex((release) => BEFORE[release]?.has(lock)) + 1] ?? FIRST_VERSION
  )
}

const sortable = (version: string): string =>
  version.replaceAll(/\d+/g, (digits) => digits.padStart(6, '0'))

export const isEarlierVersion = (version: string, other: string): boolean =>
  sortable(version) < sortable(other)

/** The defaults of a lock in that version which differ from today's, without those of the parameters that are set. */
export const earlierDefaults = (lock: string, version: string, set: Values = {}): Values =>
  Object.fromEntries(
    Object.entries(BEFORE)
      .filter(([release]) => isEarlierVersion(version, release))
      .flatMap(([, locks]) => Object.entries(locks.get(lock) ?? {}))
      .filter(([name]) => !Object.hasOwn(set, name)),
  )
