/** `locksim new`: writes a lock and its test, and lists the next commands. */

import { existsSync, rmSync, statSync } from 'node:fs'
import { dirname, join, resolve, sep } from 'node:path'
import { cwd } from 'node:process'
import { InputError } from '../../engine/plan/errors.ts'
import { projectOf } from '../../files/manifest.ts'
import { relativeReference } from '../../files/module-path.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { shellWord } from '../../engine/plan/shell.ts'
import { writeWhole } from '../../files/text-file.ts'
import { installCommands } from './install.ts'
import { lockTemplate } from './lock-template.ts'
import { namesOf } from './new-names.ts'
import { isInstalled } from './real/installed.ts'
import { testTemplate } from './test-template.ts'

/** The options of `locksim new`. */
export interface NewLockRequest {
  readonly name: string
  /** The folder for the files. */
  readonly folder: string
  /** JavaScript instead of TypeScript. */
  readonly javascript: boolean
}

export interface NewLock {
  /** Paths of the files from the current folder, the lock first. */
  readonly files: readonly string[]
  /** The next commands, in this order. */
  readonly next: readonly string[]
}

const REQUIRED = ['locksim', 'vitest']

/** Commands for the project that contains the lock. Missing packages are installed first. */
const nextCommands = (lockPath: string): readonly string[] => {
  const project = projectOf(dirname(lockPath))
  const inProject = `${cwd()}${sep}`.startsWith(`${project}${sep}`)
  const reference = relativeReference(lockPath, inProject ? cwd() : project)
  const missing = REQUIRED.filter((name) => !isInstalled(name, project))
  const others = missing.filter((name) => name !== 'locksim')
  return [
    ...(inProject ? [] : [`cd ${shellWord(relativeReference(project))}`]),
    ...(missing.includes('locksim')
      ? installCommands(others)
      : others.map((name) => `npm install -D ${name}`)),
    commandLine(['run', reference, '--scenario', 'gc-pause']),
    commandLine(['fuzz', reference]),
    'npx vitest run',
  ]
}

/**
 * Writes `<name>.ts` and `<name>.test.ts`, and nothing else.
 *
 * @throws InputError for a bad name, or if one of the files exists; then nothing is written
 */
export const createLock = ({ name, folder, javascript }: NewLockRequest): NewLock => {
  const names = namesOf(name)
  // With this extension it is an ES module, whatever package.json says.
  const extension = javascript ? 'mjs' : 'ts'
  const lockPath = join(folder, `${name}.${extension}`)
  const testPath = join(folder, `${name}.test.${extension}`)
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) {
    throw new InputError(`the folder ${folder} does not exist; create it first`)
  }
  for (const path of [lockPath, testPath]) {
    if (existsSync(path)) {
      throw new InputError(`${path} already exists; nothing was written. Choose another name`)
    }
  }
  const texts = [
    [lockPath, lockTemplate(names)],
    [testPath, testTemplate(names, javascript)],
  ] as const
  try {
    for (const [path, text] of texts) writeWhole(path, text)
  } catch (error) {
    // Otherwise the next attempt would be refused.
    rmSync(lockPath, { force: true })
    throw error
  }
  return {
    files: [lockPath, testPath].map((path) => relativeReference(resolve(path))),
    next: nextCommands(resolve(lockPath)),
  }
}
