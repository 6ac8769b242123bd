/** Copies of modules and packages with a repair in their code. */

import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { Finding } from './findings.ts'

/** With Lua scripts, which a package may also keep in JSON. */
const CODE = /\.(?:[cm]?[jt]s|json|lua)$/

const HELPER = /^[^.]+\.ts$/

const codeIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => CODE.test(file))
    .map((file) => join(folder, file))

/**
 * Copies a module into a new folder under `node_modules`, with the repair of the finding, and returns its path. The
 * caller deletes the folder.
 */
export const repairedCopy = (
  root: string,
  module: string,
  { in: where, repair }: Finding,
): string => {
  const packages = join(root, 'node_modules')
  const folder = mkdtempSync(join(packages, '.repaired-'))
  const copy = join(folder, basename(module))
  // With the files beside it that are no modules of locks, because it may import them.
  for (const name of readdirSync(dirname(module)).filter((each) => HELPER.test(each))) {
    copyFileSync(join(dirname(module), name), join(folder, name))
  }
  copyFileSync(module, copy)
  const isPackage = !CODE.test(where)
  const changed = isPackage ? join(folder, 'node_modules', where) : folder
  // The dependencies inside of a package are linked, after the repair: they can have thousands of files.
  const nested = join(packages, where, 'node_modules')
  if (isPackage) {
    mkdirSync(dirname(changed), { recursive: true })
    cpSync(join(packages, where), changed, { recursive: true, filter: (path) => path !== nested })
  }
  const files = codeIn(changed)
  for (const [before, after] of repair) {
    const found = files.filter((file) => readFileSync(file, 'utf8').includes(before))
    if (found.length === 0) throw new Error(`${where} has no "${before}"`)
    for (const file of found) {
      writeFileSync(file, readFileSync(file, 'utf8').replaceAll(before, after))
    }
  }
  if (existsSync(nested)) symlinkSync(nested, join(changed, 'node_modules'), 'junction')
  return copy
}
