/** Refuses files and packages for which a new module is of no use. */

import { InputError } from '../../engine/plan/errors.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { isOrm } from '../../user-code/load/backend-clients.ts'
import { kindOfModule } from '../../user-code/load/module-kind.ts'
import { importsLocksim, isRealCode } from '../../user-code/load/real-code.ts'
import { backendAdvice, backendOfPackage } from '../../user-code/modules/other-backends.ts'
import { packageNameOf } from '../../user-code/modules/package-file.ts'
import type { Candidate, Target } from './draft/draft.ts'
import { isPathReference } from '../../engine/plan/reference.ts'
import { labelOf } from './draft/draft.ts'
import { encloses } from './search/candidates.ts'
import { kindOf } from './draft/parameter-kind.ts'

const LOST = /^_?(?:on)?_?lost$/i

/** @throws InputError for a file that is a module already: its `acquire` and `release` take what locksim passes, and nothing calls them */
export const refuseModule = ({ what, file }: Target, candidates: readonly Candidate[]): void => {
  const [acquire, release] = ['acquire', 'release'].map((name) =>
    candidates.find((one) => labelOf(one) === name),
  )
  if (acquire === undefined || release === undefined || !isPathReference(what) || !isRealCode(file))
    return
  const [name, ...more] = acquire.called.parameters
  const [held, ...others] = release.called.parameters
  const fits =
    (name === undefined || (kindOf(name) === 'plain' && held?.name !== name.name)) &&
    more.every((one) => LOST.test(one.name)) &&
    others.length === 0
  if (fits && !candidates.some((one) => encloses(one, acquire)))
    throw new InputError(
      `${what} exports acquire, so locksim can run it directly: ${commandLine(['fuzz', what])}`,
    )
}

/** @throws InputError for the client of another backend than Redis, which is no lock or is not simulated, whether it is installed or not */
export const refuseBackendClient = (what: string): void => {
  // Knex has a lock of its own, for its migrations.
  if (what === 'pg' || what === 'postgres' || (isOrm(what) && what !== 'knex')) {
    throw new InputError(
      `${what} is a client of PostgreSQL, not a lock; name the file that takes the lock: ${commandLine(['new', '--real', './my-lock.ts'])}`,
    )
  }
  const backend = backendOfPackage(packageNameOf(what))
  if (backend !== undefined)
    throw new InputError(`${what}: nothing was written. ${backendAdvice(backend)}`)
}

/** @throws InputError for a file that locksim can run directly */
export const refuseLocks = async (what: string, file: string): Promise<void> => {
  const run = commandLine(['fuzz', what])
  if (/\.sim\.\w+$/.test(file))
    throw new InputError(`${what} is a module, so locksim can run it directly: ${run}`)
  if (importsLocksim(file) && (await kindOfModule(what, file)) === 'model') {
    throw new InputError(`${what} is a model of a lock, so locksim can run it directly: ${run}`)
  }
}
