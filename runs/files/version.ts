/** Version and folder of this package. */

import { createRequire } from 'node:module'
import { dirname } from 'node:path'

const require = createRequire(import.meta.url)

/** The version of locksim, as in its `package.json`. */
export const { version: VERSION } = require('locksim/package.json') as { readonly version: string }

export const PACKAGE_FOLDER = dirname(require.resolve('locksim/package.json'))
