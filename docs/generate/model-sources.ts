/** The source files of the built-in models, which are sorted by service. */

import { readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { PACKAGE_FOLDER } from '../../runs/files/version.ts'

/** The path in the package for the name of a file: `algorithms/redis/redlock.ts` for `redlock.ts`. */
export const modelSource = (file: string): string | undefined =>
  readdirSync(join(PACKAGE_FOLDER, 'algorithms'), { recursive: true, encoding: 'utf8' })
    .map((path) => `algorithms/${path.replaceAll('\\', '/')}`)
    .find((path) => basename(path) === file)
