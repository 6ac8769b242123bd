/** `locksim new`: writes a lock and its test, and lists the next commands. */

import { commandLine } from '../../engine/plan/repeat.ts'
import { lockTemplate } from './lock-template.ts'
import { writeModel } from './model-files.ts'
import type { NewLock } from './model-files.ts'
import { namesOf } from './new-names.ts'
import { testTemplate } from './test-template.ts'

/** The options of `locksim new`. */
export interface NewLockRequest {
  readonly name: string
  /** The folder for the files. */
  readonly folder: string
  /** JavaScript instead of TypeScript. */
  readonly javascript: boolean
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
  return writeModel({
    folder,
    files: [
      [`${name}.${extension}`, lockTemplate(names)],
      [`${name}.test.${extension}`, testTemplate(names, javascript)],
    ],
    packages: ['vitest'],
    commands: (reference) => [
      commandLine(['run', reference, '--scenario', 'gc-pause']),
      commandLine(['fuzz', reference]),
      'npx vitest run',
    ],
  })
}
