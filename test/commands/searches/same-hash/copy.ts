/** Copies the build of locksim and the locks of `test/packages` to another folder, with the packages that they use. */

import { cpSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { PACKAGE_FOLDER } from '../../../../runs/files/version.ts'
import { neededBy } from '../../../support/helpers/needed-packages.ts'
import { LOCK_FOLDERS, MODULES } from '../../../../bench/real-code/drawn.ts'

/** The name of a package in an `import`, and not of a module of Node or a file. */
const IMPORTED = /from '((?:@[\w-]+\/)?[\w-]+)[/']/g

const importedPackages = (locks: readonly string[]): readonly string[] => {
  const folder = join(PACKAGE_FOLDER, MODULES)
  return LOCK_FOLDERS.flatMap((inner) =>
    readdirSync(join(folder, inner)).map((file) => inner + file),
  )
    .filter((file) => file.endsWith('.ts'))
    .filter((file) => !file.endsWith('.sim.ts') || locks.includes(file.replace('.sim.ts', '')))
    .flatMap((file) => [...readFileSync(join(folder, file), 'utf8').matchAll(IMPORTED)])
    .map(([, name]) => name as string)
    .filter((name) => name !== 'vitest')
}

/** Makes a folder a copy of this project. Packages that none of these locks uses are links. */
export const copyProject = (folder: string, locks: readonly string[]): void => {
  const packages = new Set(importedPackages(locks))
  const needed = [...packages].flatMap((name) => [
    name,
    ...neededBy(join(PACKAGE_FOLDER, 'node_modules', name)),
  ])
  // Of `@redis/client` the whole folder `@redis`, because packages of one scope may need each other as peers.
  const copied = new Set(needed.map((name) => name.split('/')[0] as string))
  const installed = [...copied].map((name) => join('node_modules', name))
  for (const path of ['package.json', 'dist', MODULES, ...installed]) {
    cpSync(join(PACKAGE_FOLDER, path), join(folder, path), {
      recursive: true,
      verbatimSymlinks: true,
    })
  }
  for (const name of readdirSync(join(PACKAGE_FOLDER, 'node_modules'))) {
    if (copied.has(name) || name.startsWith('.')) continue
    const path = join('node_modules', name)
    symlinkSync(join(PACKAGE_FOLDER, path), join(folder, path), 'junction')
  }
}
