/** Makes a folder a project in which this copy of locksim is installed, as `npm link` does. */

import { mkdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'

const ROOT = join(import.meta.dirname, '../../..')

/** Links to this copy from the `node_modules` of the folder. */
export const asProject = (folder: string): void => {
  mkdirSync(join(folder, 'node_modules'), { recursive: true })
  symlinkSync(ROOT, join(folder, 'node_modules', 'locksim'), 'junction')
}
