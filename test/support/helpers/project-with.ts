/** Projects of users in which packages of this repository are installed. */

import { mkdirSync, mkdtempSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** The packages of this repository. */
export const INSTALLED = join(import.meta.dirname, '../../../node_modules')

/** A new project in the folder `top` with these packages, under other names where that is said: `redlock=redlock4`. */
export const projectWith = (top: string, packages: readonly string[]): string => {
  const folder = mkdtempSync(join(top, 'project-'))
  for (const one of packages) {
    const [name = '', real = name] = one.split('=')
    const path = join(folder, 'node_modules', name)
    mkdirSync(dirname(path), { recursive: true })
    symlinkSync(join(INSTALLED, real), path, 'junction')
  }
  return folder
}
