/** The name of a lock from its path. If its file is called `index`, it is that of its package, or of its folder. */

import { basename, dirname, relative, resolve } from 'node:path'
import { manifestOfProject, projectOf } from '../../files/manifest.ts'

/** Folders of a package whose names say nothing about the lock. */
const GENERAL = ['', 'src', 'lib', 'dist']

/** The paths in a field of a manifest, under every condition, without those of subpaths such as `./locks`. */
const entriesIn = (field: unknown): readonly string[] =>
  typeof field === 'string'
    ? [field]
    : Object.entries(field ?? {}).flatMap(([key, value]) =>
        key.startsWith('./') ? [] : entriesIn(value),
      )

const packageOrFolder = (folder: string): string => {
  const root = projectOf(folder)
  const { name, main, module, exports } = manifestOfProject(root)
  const isEntry = entriesIn([main, module, exports]).some(
    (entry) => dirname(resolve(root, entry)) === folder && basename(entry).startsWith('index.'),
  )
  if (!isEntry && !GENERAL.includes(relative(root, folder))) return basename(folder)
  // Without its scope, as for an installed package.
  return basename(typeof name === 'string' && name !== '' ? name : root)
}

/** A text without the characters that the name of a lock cannot have; empty if none is left. */
export const asLockName = (text: string): string =>
  text
    .replace(/[^\w.-]+$/, '')
    .replaceAll(/[^\w.-]+/g, '-')
    .replace(/^[^a-z\d]+/i, '')

/** A valid name for the lock in this file. */
export const nameOfIndex = (file: string): string =>
  asLockName(packageOrFolder(dirname(resolve(file)))) || 'index'
