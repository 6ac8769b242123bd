/** Lists everything on disk on which the runs of a lock in this thread have depended. */

import { dirname, join } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import { isRealCode } from '#algorithms'
import { moduleOf } from '../../engine/plan/loaded.ts'
import { readCode } from '../../files/read-text.ts'
import { isDependency, isOwnCode } from '../../files/version.ts'
import { importsIn } from './source-imports.ts'
import { isPackageFile, packageWith, upwards } from '../modules/package-file.ts'
import { configPathsIn } from '../modules/project-config.ts'
import { findImport } from '../modules/resolve-import.ts'
import { passedTraps } from '../traps/traps.ts'
import { readByModels } from './load-locks.ts'
import { openedDoor } from './door.ts'

export type ImportInput = Parameters<typeof findImport>

export interface LockInputs {
  /** Files and folders, also those that were looked for and not found. */
  readonly paths: readonly string[]
  /** Imports that a new file, link or alias would lead elsewhere. */
  readonly imports: readonly ImportInput[]
}

const SOURCE = /\.[cm]?[jt]sx?$/i
const CACHED = /[\\/]\.cache[\\/]/

/** A model is loaded on the real machine. Undefined if it may have used more of that than the content of files. */
const ofModel = (module: string): LockInputs | undefined => {
  const files = new Set([module])
  const imports: ImportInput[] = []
  let mayImportMore = false
  for (const file of files) {
    if (!SOURCE.test(file) || isOwnCode(file)) continue
    mayImportMore ||= /\b(?:import|require|createRequire)\s*\(/.test(readCode(file))
    for (const { id, kind } of importsIn(file)) {
      const input: ImportInput = [id, file, kind !== 'require']
      imports.push(input)
      files.add(findImport(...input) ?? module)
    }
  }
  // The packages with which locksim loads a model use the machine, too.
  const used = [...passedTraps].flatMap(([file, names]) =>
    files.has(file) || !isDependency(packageWith(file) ?? '') ? [...names] : [],
  )
  if (used.some((name) => !name.includes('readFile'))) return undefined
  const read =
    mayImportMore || used.length > 0
      ? readByModels().filter((file) => CACHED.test(module) || !CACHED.test(file))
      : []
  return { paths: [...files, ...read], imports }
}

/**
 * Undefined if they are not all known.
 *
 * @param files those of the lock when it was loaded
 */
export const inputsOf = (
  algorithm: AnyAlgorithm,
  files: readonly string[],
): LockInputs | undefined => {
  const module = moduleOf(algorithm)
  if (module === undefined) return { paths: [], imports: [] }
  const inputs = isRealCode(algorithm)
    ? openedDoor()?.inputsOfRealCode([module, ...files])
    : ofModel(module)
  if (inputs === undefined) return undefined
  const folders = [...new Set([...new Set(inputs.paths.map(dirname))].flatMap(upwards))]
  const settings = [
    ...folders.map((folder) => join(folder, 'package.json')),
    ...configPathsIn(folders.filter((folder) => !isPackageFile(folder))),
  ]
  const imports = new Map(
    inputs.imports.map((one) => [[one[0], dirname(one[1]), one[2]].join(), one]),
  )
  return { paths: [...new Set([...inputs.paths, ...settings])], imports: [...imports.values()] }
}
