/** Refuses files and packages for which a new module is of no use. */

import { InputError } from '../../plan/errors.ts'
import { commandLine } from '../../plan/repeat.ts'
import { kindOfModule } from '../../load/module-kind.ts'
import { importsLocksim, isRealCode } from '../../load/real-code.ts'
import { exportsOf } from '../../real/module.ts'
import { backendAdvice, backendOfPackage } from '../../node/other-backends.ts'
import { packageNameOf } from '../../node/loader/package-file.ts'
import { clientsWanted } from './arguments.ts'
import { functionParameters } from './function-signature.ts'
import type { AnyFunction } from './function-signature.ts'

const LOST = /^_?(?:on)?_?lost$/i

/** Whether `acquire` takes the arguments that locksim passes, a name and a callback for a lost lock, and `release` takes one value. */
const isAdapter = ({ acquire, release }: Readonly<Record<string, unknown>>): boolean => {
  if (typeof acquire !== 'function' || typeof release !== 'function') return false
  const parameters = functionParameters(acquire as AnyFunction)
  return (
    clientsWanted(parameters) === 'none' &&
    parameters.slice(1).every(({ name }) => LOST.test(name)) &&
    functionParameters(release as AnyFunction).length <= 1
  )
}

/** @throws InputError for the client of another backend than Redis, which is no lock or is not simulated, whether it is installed or not */
export const refuseBackendClient = (what: string): void => {
  if (what === 'pg') {
    throw new InputError(
      `pg is a client of PostgreSQL, not a lock; name the file that takes the lock: ${commandLine(['new', '--real', './my-lock.ts'])}`,
    )
  }
  const backend = backendOfPackage(packageNameOf(what))
  if (backend !== undefined)
    throw new InputError(`${what}: nothing was written. ${backendAdvice(backend)}`)
}

/** @throws InputError for a file that locksim can run directly */
export const refuseLocks = async (what: string, file: string): Promise<void> => {
  const run = commandLine(['fuzz', what])
  if (isRealCode(file)) {
    if (!isAdapter(exportsOf(what, file))) return
    throw new InputError(`${what} exports acquire, so locksim can run it directly: ${run}`)
  }
  if (importsLocksim(file) && (await kindOfModule(what, file)) === 'model') {
    throw new InputError(`${what} is a model of a lock, so locksim can run it directly: ${run}`)
  }
}
