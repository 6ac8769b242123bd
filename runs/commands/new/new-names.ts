/** The names of a new lock: on the command line, of its files, and in the code. */

import { algorithms } from '#algorithms'
import { InputError } from '../../engine/plan/errors.ts'
import { isAlgorithmName, NAME_EXPECTED } from '../../engine/plan/names.ts'

export interface Names {
  /** The name in reports and of the files. */
  readonly name: string
  /** The name of the variable. It ends in `Lock`, so it is never a reserved word. */
  readonly variable: string
}

export const variableOf = (name: string): string => {
  const camel = name
    .split(/[._-]+/)
    .filter((part) => part !== '')
    .map((part, index) =>
      index === 0
        ? part.charAt(0).toLowerCase() + part.slice(1)
        : part.charAt(0).toUpperCase() + part.slice(1),
    )
    .join('')
  const named = /lock$/i.test(camel) ? camel : `${camel}Lock`
  return /^\d/.test(named) ? `lock${named}` : named
}

/**
 * Derives the names of a new lock.
 *
 * @throws InputError if the name is invalid, or taken by a lock of locksim
 */
export const namesOf = (name: string): Names => {
  const extension = /\.[cm]?[jt]sx?$/i.exec(name)?.[0]
  if (extension !== undefined) {
    throw new InputError(
      `the name of the lock: found "${name}", expected it without the extension: ${name.slice(0, -extension.length)}`,
    )
  }
  if (!isAlgorithmName(name)) {
    throw new InputError(
      `the name of the lock: found "${name}", expected ${NAME_EXPECTED}; to choose the folder, use --dir`,
    )
  }
  if (algorithms.some((algorithm) => algorithm.name === name)) {
    throw new InputError(`"${name}" is the name of a lock in locksim; choose another name`)
  }
  return { name, variable: variableOf(name) }
}
