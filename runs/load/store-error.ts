/** Explains the failure of real code whose lock is on neither Redis nor PostgreSQL. */

import { dirname } from 'node:path'
import { installedManifest } from '../files/manifest.ts'
import { readCode } from '../files/read-text.ts'
import { InputError } from '../plan/errors.ts'
import { hasStoreAdvice, storeAdvice, storeOfCall, storeOfPackage } from '../node/other-stores.ts'
import { packageWith } from '../node/loader/package-file.ts'
import { importsOf } from './imports.ts'

const SIMULATED_PACKAGE = /redis|valkey|redlock|^(?:pg|pg-pool|pg-promise|postgres)$/
/** Code that gets its client as an argument may import no package for it. */
const REDIS_CODE = /redis|\bNX\b|setnx/i
const COMMENT = /\/\*[^]*?\*\/|(?<!:)\/\/.*/g

/** The packages that a file imports, followed by those on which they and its own package depend. */
const packagesBehind = (file: string, packages = importsOf(file).packages): readonly string[] => {
  const needed = [packageWith(file) ?? [], packages].flat().flatMap((name) => {
    // The client of a store may have an optional cache.
    if (storeOfPackage(name) !== undefined) return []
    const { peerDependencies, dependencies } = installedManifest(name, dirname(file)) ?? {}
    return Object.keys({ ...peerDependencies, ...dependencies })
  })
  return [...packages, ...needed]
}

/** Whether one of these packages, which a file imports, is the client of a store or depends on one. */
export const hasStoreClient = (file: string, packages: readonly string[]): boolean =>
  packagesBehind(file, packages).some(
    (name) => SIMULATED_PACKAGE.test(name) || storeOfPackage(name) !== undefined,
  )

/** Whether the code of a file may speak the protocol of Redis or PostgreSQL. */
export const mayUseSimulatedStore = (file: string): boolean => {
  const named = packagesBehind(file).filter((name) => SIMULATED_PACKAGE.test(name))
  // Code on the REST API of Upstash has the words of Redis, too.
  if (named.length > 0) return named.some((name) => storeOfPackage(name) === undefined)
  return importsOf(file).files.some((own) => REDIS_CODE.test(readCode(own).replace(COMMENT, '')))
}

/** The sign that the code of a file uses another store, and the advice for it. */
const otherStoreIn = (file: string, message: string): string | undefined => {
  for (const name of packagesBehind(file)) {
    const store = storeOfPackage(name)
    if (store !== undefined) return `it uses the package ${name}. ${storeAdvice(store)}`
  }
  const [store, call] = storeOfCall(message) ?? []
  return store && `it ${call}. ${storeAdvice(store)}`
}

/**
 * The message for real code that does not run. If it uses another store and neither of these, no other advice can help, so the
 * message about that store replaces the given one.
 *
 * @param path the file as the user wrote it
 */
export const withStoreAdvice = (path: string, file: string, message: string): string => {
  const sign = hasStoreAdvice(message) ? undefined : otherStoreIn(file, message)
  return sign === undefined || mayUseSimulatedStore(file) ? message : `${path}: ${sign}`
}

/** Runs `body`, which loads real code, and does that for its errors. */
export const explainingStores = <Result>(
  path: string,
  file: string,
  body: () => Result,
): Result => {
  try {
    return body()
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    const message = withStoreAdvice(path, file, error.message)
    throw message === error.message ? error : new InputError(message)
  }
}
