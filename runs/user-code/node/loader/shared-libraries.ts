/** Libraries that are evaluated once for all processes of a thread, because that takes longer than a run. */

import type { ClientLibraries } from '../patches/library-patch.ts'

/**
 * Libraries with state, by the package that is known not to use it. Other code gets its own copies: with a shared
 * `uniqueId` of `lodash`, two processes would not have the same id as they do in reality.
 */
const STATELESS_IN: Readonly<Record<string, readonly string[]>> = {
  '@nestjs': ['tslib'],
  bull: ['cron-parser', 'get-port', 'lodash', 'msgpackr', 'semver'],
  bullmq: ['cron-parser', 'msgpackr', 'semver', 'tslib'],
  sequelize: ['lodash', 'moment', 'moment-timezone', 'semver', 'wkx'],
  typeorm: ['@sqltools', 'sha.js'],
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

/** Each process evaluates every file, as in Node. */
export const NO_SHARING: Sharing = () => undefined

/** The libraries that are shared. `test/commands/searches/same-hash` compares their runs with those of separate copies. */
export const sharingOf =
  (libraries: readonly ClientLibraries[]): Sharing =>
  (file, importer) => {
    const name = packageIn(file)
    if (libraries.some(({ stateless }) => stateless.test(name))) return 'public'
    const user = packageIn(importer)
    return Object.hasOwn(STATELESS_IN, user) && STATELESS_IN[user]?.includes(name) === true
      ? 'private'
      : undefined
  }
