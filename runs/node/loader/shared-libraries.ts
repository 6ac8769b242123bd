/** Libraries that are evaluated once for all processes of a thread, because that takes longer than a run. */

/** They keep no state in their modules, or none that a program can see. Whatever they import is shared with them. */
const STATELESS = [
  'ioredis',
  '@ioredis',
  'redis',
  '@redis',
  'redis-parser',
  'redis-errors',
  'redis-semaphore',
  'denque',
  'cluster-key-slot',
  'debug',
  'pg',
  'pg-connection-string',
  'pg-pool',
  'pg-protocol',
  'pg-types',
]

/** The exceptions: type parsers, a warning that is given once, and a buffer that older versions leave half written after an error. */
const STATEFUL_FILE =
  /[\\/](?:pg-types[\\/]index|pg-connection-string[\\/]index|pg-protocol[\\/]dist[\\/]serializer)\.js$/

/** Whether each process needs its own copy of this file of a shared library. It must export only functions and constants. */
export const isStateful = (file: string): boolean => STATEFUL_FILE.test(file)

/**
 * Libraries with state, by the package that is known not to use it. Other code gets its own copies: with a shared
 * `uniqueId` of `lodash`, two processes would not have the same id as they do in reality.
 */
const STATELESS_IN: Readonly<Record<string, readonly string[]>> = {
  bull: ['cron-parser', 'get-port', 'lodash', 'msgpackr', 'semver'],
  bullmq: ['cron-parser', 'msgpackr', 'semver', 'tslib'],
}

/** The last package in a path; only its scope, if it has one. */
const PACKAGE = /^.*[\\/]node_modules[\\/]([^\\/]+)[\\/]/

const packageIn = (file: string | undefined): string => PACKAGE.exec(file ?? '')?.[1] ?? ''

/**
 * Whether a module is shared. `public`: programs can reach its exports, so that their changes have to be undone; `private`:
 * only the package that imports it can.
 */
export type Sharing = (
  file: string,
  importer: string | undefined,
) => 'public' | 'private' | undefined

/** The libraries that are shared. `test/searches/same-hash.ts` compares their runs with those of separate copies. */
export const sharingOf: Sharing = (file, importer) => {
  const name = packageIn(file)
  if (STATELESS.includes(name)) return 'public'
  const user = packageIn(importer)
  return Object.hasOwn(STATELESS_IN, user) && STATELESS_IN[user]?.includes(name) === true
    ? 'private'
    : undefined
}
