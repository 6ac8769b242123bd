/** Explains the failure of real code whose lock is on a backend that is not simulated. */

import { readCode } from '../../files/read-text.ts'
import { nameIn, nodesIn, parseFile } from '../../files/syntax-tree.ts'
import { InputError } from '../../engine/plan/errors.ts'
import {
  backendAdvice,
  backendOfCall,
  backendOfPackage,
} from '../../user-code/modules/other-backends.ts'
import { theRealm } from '../../real-code/adapter/backends/index.ts'
import { importsOf } from '../../user-code/load/imports.ts'
import { StartError } from '../../user-code/load/start-error.ts'
import { isSimulated, packagesBehind } from '../../user-code/load/backend-clients.ts'

/** Code that gets its client as an argument may import no package for it. */
const REDIS_CODE = /redis|\bNX\b|setnx/i

/** Whether a name or a string in a file has such a word. */
const hasRedisCode = (file: string): boolean => {
  if (!REDIS_CODE.test(readCode(file))) return false
  const tree = parseFile(file)
  // A syntax error must not be replaced by advice on another backend.
  if (tree === undefined) return true
  return nodesIn(tree).some((node) =>
    REDIS_CODE.test(node.type === 'TemplateElement' ? node.value.raw : (nameIn(node) ?? '')),
  )
}

/** Whether the code of a file may speak the protocol of a simulated backend. */
export const mayUseSimulatedBackend = (file: string): boolean => {
  if (packagesBehind(file).some(isSimulated)) return true
  return importsOf(file).files.some(hasRedisCode)
}

/** The sign that the code of a file uses another backend, and the advice for it. */
const otherBackendIn = (file: string, message: string): string | undefined => {
  for (const name of packagesBehind(file)) {
    const backend = backendOfPackage(name)
    if (backend !== undefined) return `it uses the package ${name}. ${backendAdvice(backend)}`
  }
  const [backend, call] = backendOfCall(message) ?? []
  return backend && `it ${call}. ${backendAdvice(backend)}`
}

/**
 * The error for real code that does not run. If it uses another backend and no simulated one, no other advice can help, so the
 * message about that backend replaces the given one.
 *
 * @param path the file as the user wrote it
 */
export const withBackendAdvice = (path: string, file: string, error: InputError): InputError => {
  const sign = error.code === 'other-backend' ? undefined : otherBackendIn(file, error.message)
  if (sign === undefined || mayUseSimulatedBackend(file)) return error
  return new InputError(`${path}: ${sign}`, { code: 'other-backend' })
}

/** Runs `body`, which loads real code, and does that for its errors. */
export const explainingBackends = <Result>(
  path: string,
  file: string,
  body: () => Result,
): Result => {
  theRealm().usedOtherBackend = false
  try {
    return body()
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    if (theRealm().usedOtherBackend) throw new StartError(error.message, { code: 'other-backend' })
    const { message, code } = withBackendAdvice(path, file, error)
    throw new StartError(message, { code })
  }
}
