/** Where the compiled modules of users are kept, because compiling one takes longer than many runs. */

import { basename, dirname, join } from 'node:path'
import { PACKAGE_FOLDER, VERSION } from './version.ts'

/** Increased when the same source gives different code, because the transformer caches its output. */
const FORM = 5

const PACKAGES =
  basename(dirname(PACKAGE_FOLDER)) === 'node_modules'
    ? dirname(PACKAGE_FOLDER)
    : join(PACKAGE_FOLDER, 'node_modules')

/**
 * The folder for the code of one kind of module. Each kind has its own, because the same source is compiled differently for
 * each, and for other users of the transformer. A shared temporary folder would not be safe.
 */
export const transformCacheOf = (kind: 'models' | 'real-code'): string =>
  join(PACKAGES, `.cache/locksim-${VERSION}-${FORM}`, kind)
