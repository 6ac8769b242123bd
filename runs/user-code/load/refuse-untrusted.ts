/** Decides whether a module may be loaded that only a file names: a plan, a trace, a counterexample or a campaign. */

import { existsSync } from 'node:fs'
import { absoluteReference, isNetworkPath } from '../../files/module-path.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { isPathReference, isScript, splitReference } from '../../engine/plan/reference.ts'
import { isOfProject, realPath } from './own-project.ts'

/** The modules that the user agrees to load, besides the scripts of the project. */
export interface Consent {
  /** References that the user typed. All others come from files. */
  readonly typed?: readonly string[] | undefined
  /** Whether to load every module that a file names, except over the network. */
  readonly trust?: boolean | undefined
}

/** A file names a module that is not part of the project. The user can allow it. */
export class UntrustedError extends InputError {}

/** Why a module must not be loaded; undefined if it may be, or does not exist, which is reported when it is loaded. */
export const objectionTo = (path: string): string | undefined => {
  if (!existsSync(path)) return undefined
  const file = realPath(path)
  if (file === undefined) return 'its real path is unknown'
  if (!isScript(file)) return 'it is not a script (.js, .ts, .jsx, .tsx and their variants)'
  return isOfProject(file)
    ? undefined
    : 'it is not part of the project in which locksim is installed'
}

/**
 * Refuses modules that only a file names, unless they are scripts of the project, or the user agrees: to load a module is to run its
 * code, and the file may come from anybody.
 *
 * @throws UntrustedError naming each of them, with the reason
 * @throws InputError for a network path, which a file must never name
 */
export const refuseUntrusted = (
  references: readonly string[],
  { typed = [], trust = false }: Consent,
): void => {
  const pathOf = (reference: string): string => splitReference(absoluteReference(reference)).path
  const agreed = new Set(typed.filter(isPathReference).map(pathOf))
  const named = references
    .filter((reference) => isPathReference(reference) && !agreed.has(pathOf(reference)))
    .map((reference) => splitReference(reference).path)

  // Refused before anything looks at the path: on Windows, that alone sends the user's credentials to the other computer.
  const remote = named.find(isNetworkPath)
  if (remote !== undefined) {
    throw new InputError(
      `${remote} was not loaded: only a file names it, and it is a network path; copy the module into your project`,
    )
  }
  if (trust) return
  const refused = [...new Set(named)].flatMap((path) => {
    const objection = objectionTo(path)
    return objection === undefined
      ? []
      : [`${path} was not loaded: only a file names it, and ${objection}`]
  })
  if (refused.length > 0) throw new UntrustedError(refused.join('\n'))
}
