/** Writes the files of a new model, and lists the next commands for its project. */

import { existsSync, rmSync, statSync } from 'node:fs'
import { dirname, join, resolve, sep } from 'node:path'
import { cwd } from 'node:process'
import { InputError } from '../../engine/plan/errors.ts'
import { shellWord } from '../../engine/plan/shell.ts'
import { projectOf } from '../../files/manifest.ts'
import { relativeReference } from '../../files/module-path.ts'
import { writeWhole } from '../../files/text-file.ts'
import { installCommands } from './install.ts'
import { isInstalled } from '../../user-code/modules/installed.ts'

type NewFile = readonly [name: string, text: string]

interface ModelFiles {
  readonly folder: string
  readonly files: readonly [lock: NewFile, ...others: NewFile[]]
  /** What they need besides locksim. */
  readonly packages: readonly string[]
  /** What to do next with the lock at this path. */
  readonly commands: (reference: string) => readonly string[]
}

export interface NewLock {
  /** Paths of the files from the current folder, the lock first. */
  readonly files: readonly string[]
  /** The next commands, in this order. */
  readonly next: readonly string[]
}

/** Commands for the project that contains the lock. Missing packages are installed first. */
const nextCommands = (lockPath: string, { packages, commands }: ModelFiles): readonly string[] => {
  const project = projectOf(dirname(lockPath))
  const inProject = `${cwd()}${sep}`.startsWith(`${project}${sep}`)
  const missing = packages.filter((name) => !isInstalled(name, project))
  return [
    ...(inProject ? [] : [`cd ${shellWord(relativeReference(project))}`]),
    ...(isInstalled('locksim', project)
      ? missing.map((name) => `npm install -D ${name}`)
      : installCommands(missing)),
    ...commands(relativeReference(lockPath, inProject ? cwd() : project)),
  ]
}

/**
 * Writes all files, or none.
 *
 * @throws InputError if the folder is missing, or one of the files exists
 */
export const writeModel = (model: ModelFiles): NewLock => {
  const { folder, files } = model
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) {
    throw new InputError(`the folder ${folder} does not exist; create it first`)
  }
  const paths = files.map(([name]) => join(folder, name))
  const taken = paths.find(existsSync)
  if (taken !== undefined) {
    throw new InputError(`${taken} already exists; nothing was written. Choose another name`)
  }
  const lockPath = resolve(folder, files[0][0])
  try {
    for (const [name, text] of files) writeWhole(join(folder, name), text)
  } catch (error) {
    // Otherwise the next attempt would be refused.
    rmSync(lockPath, { force: true })
    throw error
  }
  return {
    files: paths.map((path) => relativeReference(resolve(path))),
    next: nextCommands(lockPath, model),
  }
}
