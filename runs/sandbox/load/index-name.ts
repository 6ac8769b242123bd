/** The name of a lock whose file is called `index`: that of its package, or of its folder. */

import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'

/** Folders of a package whose names say nothing about the lock. */
const GENERAL = ['', 'src', 'lib', 'dist']

type Manifest = Readonly<Partial<Record<'name' | 'main' | 'module' | 'exports', unknown>>>

/** The nearest folder with a `package.json`. */
const packageAbove = (folder: string): string | undefined => {
  if (existsSync(join(folder, 'package.json'))) return folder
  return dirname(folder) === folder ? undefined : packageAbove(dirname(folder))
}

const manifestIn = (folder: string): Manifest => {
  try {
    return (JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) ?? {}) as Manifest
  } catch {
    // The folder still gives a name.
    return {}
  }
}

/** The paths in a field of a manifest, under every condition, without those of subpaths such as `./locks`. */
const entriesIn = (field: unknown): readonly string[] =>
  typeof field === 'string'
    ? [field]
    : Object.entries(field ?? {}).flatMap(([key, value]) =>
        key.startsWith('./') ? [] : entriesIn(value),
      )

const packageOrFolder = (folder: string): string => {
  const root = packageAbove(folder)
  if (root === undefined) return basename(folder)
  const { name, main, module, exports } = manifestIn(root)
  const isEntry = entriesIn([main, module, exports]).some(
    (entry) => dirname(resolve(root, entry)) === folder && basename(entry).startsWith('index.'),
  )
  if (!isEntry && !GENERAL.includes(relative(root, folder))) return basename(folder)
  // Without its scope, as for an installed package.
  return basename(typeof name === 'string' && name !== '' ? name : root)
}

/** A valid name for the lock in this file. */
export const nameOfIndex = (file: string): string =>
  packageOrFolder(dirname(resolve(file)))
    .replaceAll(/[^\w.-]+/g, '-')
    .replace(/^[^a-z\d]+/i, '') || 'index'
