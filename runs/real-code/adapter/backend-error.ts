/** Explains the failure of real code whose lock is on a backend that is not simulated. */

import { dirname } from 'node:path'
import { manifestOfProject } from '../../files/manifest.ts'
import { readCode } from '../../files/read-text.ts'
import { nameIn, nodesIn, parseFile } from '../../files/syntax-tree.ts'
import { InputError } from '../../engine/plan/errors.ts'
import {
  backendAdvice,
  backendOfAnyPackage,
  backendOfCall,
  backendOfPackage,
  backendOfRequest,
  HTTP_BACKEND,
} from '../../user-code/modules/other-backends.ts'
import { theRealm } from '../../real-code/adapter/backends/index.ts'
import { packageFolder, projectFolder } from '../node/loader/project-view.ts'
import { importsIn } from '../../user-code/modules/imports-in.ts'
import { importsOf } from '../../user-code/load/imports.ts'
import { StartError } from '../../user-code/load/start-error.ts'
import { isOrm, isSimulated, packagesBehind } from '../../user-code/load/backend-clients.ts'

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

/** The error for an HTTP request of a lock. That for a job goes on with a semicolon. */
const UNANSWERED = /sent \S+ (\S+) to (\S+)(?=, but no service answers there\.)/

/** The sign that the code of a file uses another backend, and the advice for it. */
const otherBackendIn = (file: string, { message, code }: InputError): string | undefined => {
  const packages = packagesBehind(file)
  const hasOrm = packages.some(isOrm)
  const [sent, path = '', host = ''] = (!hasOrm && UNANSWERED.exec(message)) || []
  if (code === 'other-backend' && sent === undefined) return undefined
  const builtIn = importsOf(file).files.flatMap((one) => importsIn(one).map(({ id }) => id))
  for (const name of [...packages, ...builtIn.filter((id) => id.startsWith('node:'))]) {
    const backend = (hasOrm ? backendOfPackage : backendOfAnyPackage)(name)
    if (backend !== undefined) return `it uses the package ${name}. ${backendAdvice(backend)}`
  }
  if (sent !== undefined)
    return `it ${sent}, and has no client of Redis or PostgreSQL. ${backendAdvice(backendOfRequest({ host, path }) ?? HTTP_BACKEND)}`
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
  if (mayUseSimulatedBackend(file)) return error
  const sign = otherBackendIn(file, error)
  return sign === undefined ? error : new InputError(`${path}: ${sign}`, { code: 'other-backend' })
}

const OF_POSTGRES = /^(?:pg|pg-pool|pg-promise|postgres|slonik|@prisma\/client)$|postgres/

/**
 * For a lock that imports no client of a backend, the dependencies of its project show which one it gets.
 *
 * @param sendsSql whether its code shows that this client takes SQL
 * @throws InputError if they have such a client only for a backend that is not simulated
 */
export const refuseBackendOfProject = (path: string, file: string, sendsSql: boolean): void => {
  const { files, packages } = importsOf(file)
  const isClient = (name: string): boolean => isSimulated(name) || !!backendOfAnyPackage(name)
  if (packages.some(isClient) || files.some(hasRedisCode)) return
  const names = [packageFolder, projectFolder].flatMap((folderOf) => {
    const { dependencies, devDependencies } = manifestOfProject(folderOf(dirname(file)))
    return Object.keys({ ...dependencies, ...devDependencies })
  })
  const isSql = sendsSql || packages.some(isOrm)
  if (names.some((name) => OF_POSTGRES.test(name) || (!isSql && isSimulated(name)))) return
  for (const name of [...names.filter(backendOfPackage), ...names]) {
    const backend = backendOfAnyPackage(name)
    if (backend === undefined || backend.call || (isSql && backend.takesSql !== true)) continue
    throw new InputError(
      `${path}: its project depends on ${name}, and on no client of ${isSql ? '' : 'Redis or '}PostgreSQL. ${backendAdvice(backend)}`,
      { code: 'other-backend' },
    )
  }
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
    const known = theRealm().usedOtherBackend
      ? new InputError(error.message, { code: 'other-backend' })
      : error
    const { message, code } = withBackendAdvice(path, file, known)
    throw new StartError(message, { code })
  }
}
