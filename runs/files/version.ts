/** Version and folder of this package. */

import { createRequire } from 'node:module'
import { dirname, join, sep } from 'node:path'

const require = createRequire(import.meta.url)

const manifest = require('locksim/package.json') as {
  readonly version: string
  readonly dependencies: object
}

/** The version of locksim, as in its `package.json`. */
export const VERSION = manifest.version

/** Whether locksim itself uses the package with this name. */
export const isDependency = (name: string): boolean => Object.hasOwn(manifest.dependencies, name)

export const PACKAGE_FOLDER = dirname(require.resolve('locksim/package.json'))

const BUILD_FOLDER = join(PACKAGE_FOLDER, 'dist', sep)

/** Whether a file is part of the code of locksim that runs. */
export const isOwnCode = (file: string): boolean => file.startsWith(BUILD_FOLDER)
