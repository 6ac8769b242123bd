/** The modules for packages that need more than a trial run can show, such as job queues. */

import { InputError } from '../../engine/plan/errors.ts'
import { backends } from '../adapter/backends/index.ts'
import { installedLibraries } from './draft/client-libraries.ts'
import { installedVersion } from '../../user-code/modules/installed.ts'

/**
 * The text of the module for a package; undefined if there is no template.
 *
 * @throws InputError if its client is not installed
 */
export const knownModule = (what: string, folder: string): string | undefined => {
  const major = Number.parseInt(installedVersion(what, folder) ?? '')
  for (const { name, templates } of Object.values(backends)) {
    const known = templates.find(
      (one) => one.name === what && [undefined, major].includes(one.major),
    )
    if (known === undefined) continue
    const { needs = [], libraries = [] } = known
    const [library] = installedLibraries(libraries, folder)
    const missing =
      needs.find((one) => installedVersion(one, folder) === undefined) ??
      (library === undefined ? libraries[0] : undefined)
    if (missing === undefined) return known.text(library ?? '')
    throw new InputError(
      `${what} needs a ${name} client, and ${missing} is not installed: npm install ${missing}`,
    )
  }
  return undefined
}
