/** Faulty locks whose line `FAULTY = true` makes the defect, and their correct twins. All are model-labelled. */

import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { realModule } from '../support/helpers/real-module.ts'

const FAULTY = 'const FAULTY = true'
const LIBRARY = join(import.meta.dirname, '../../dist/runs/api/library.js')

const read = (path: string): string => readFileSync(path, 'utf8')

const pathsIn = (folder: string): readonly string[] =>
  readdirSync(folder).map((name) => join(folder, name))

/** The name and the path of each faulty lock in a folder here. */
export const faultyLocksIn = (folder: string) =>
  pathsIn(join(import.meta.dirname, folder))
    .filter((path) => read(path).includes(FAULTY))
    .map((path) => [basename(path).replace(/\..*/, ''), path] as const)

/** Writes the twin into a new folder, beside the files that it may import. */
export const twinOf = (path: string): string =>
  realModule(
    Object.fromEntries(
      [path, ...pathsIn(dirname(path))].map((one) => [
        basename(one),
        read(one)
          .replace(FAULTY, 'const FAULTY = false')
          .replace("'locksim'", JSON.stringify(LIBRARY)),
      ]),
    ),
  )
