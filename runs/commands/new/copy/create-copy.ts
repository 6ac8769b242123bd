/** `locksim new --from`: writes a copy of a built-in model, and lists the next commands. */

import { InputError } from '../../../engine/plan/errors.ts'
import { isPathReference } from '../../../engine/plan/reference.ts'
import { commandLine } from '../../../engine/plan/repeat.ts'
import { algorithmNamed } from '../../../engine/plan/resolve.ts'
import { writeModel } from '../model-files.ts'
import type { NewLock } from '../model-files.ts'
import { namesOf } from '../new-names.ts'
import { copyText } from './copy-text.ts'

interface CopyRequest {
  readonly name: string | undefined
  /** The name of a built-in model. */
  readonly from: string
  readonly folder: string
}

/**
 * Writes `<name>.ts`, and nothing else.
 *
 * @throws InputError for an unknown model, a bad name, or if the file exists
 */
export const createCopy = ({ name, from, folder }: CopyRequest): NewLock => {
  if (isPathReference(from)) {
    throw new InputError(
      `--from: found the path ${from}, expected a built-in model such as redlock; to test your own code, use --real`,
    )
  }
  const original = algorithmNamed(from).name
  if (name === undefined)
    throw new InputError(`name the copy: \`${commandLine(['new', 'my-lock', '--from', from])}\``)
  return writeModel({
    folder,
    files: [[`${name}.ts`, copyText(original, namesOf(name))]],
    packages: [],
    commands: (reference) => [
      commandLine(['fuzz', reference]),
      commandLine(['new', '--ci', reference]),
      commandLine(['diff', original, reference]),
    ],
  })
}
