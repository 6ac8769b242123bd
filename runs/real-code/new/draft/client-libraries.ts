/** Chooses the client library for a lock. */

import { dirname } from 'node:path'
import { installedManifest } from '../../../files/manifest.ts'
import { importsOf } from '../../../user-code/load/imports.ts'
import { installedVersion } from '../../../user-code/modules/installed.ts'

const LIBRARIES: readonly string[] = ['ioredis', 'redis']

/** The lowest major version of `redis` that has promises and `connect()`. */
const REDIS_WITH_PROMISES = 4

/** The highest major version that a version or a range names; 0 for `*`. */
const majorOf = (range: string): number =>
  Math.max(0, ...[...range.matchAll(/(?<![\d.])\d+/g)].map(Number))

/** Those of these client libraries that are installed. */
export const installedLibraries = (
  libraries: readonly string[],
  folder: string,
): readonly string[] =>
  libraries.flatMap((library) => {
    const version = installedVersion(library, folder)
    if (version === undefined) return []
    const major = Number.parseInt(version)
    if (library === 'redis') return major < REDIS_WITH_PROMISES ? 'redis 3' : library
    // Version 5 and later have a named export.
    return major < 5 ? 'ioredis 4' : library
  })

/** The client libraries that a file imports; both if it imports none. */
const librariesOfFile = (file: string): readonly string[] => {
  const { packages } = importsOf(file)
  const imported = LIBRARIES.filter((library) => packages.includes(library))
  return imported.length > 0 ? imported : LIBRARIES
}

/**
 * The client libraries that a package is written for.
 *
 * @param file its entry
 * @param folder the folder of the new module
 */
export const librariesOfPackage = (
  name: string,
  file: string,
  folder: string,
): readonly string[] => {
  const { peerDependencies, dependencies, devDependencies } = installedManifest(name, folder) ?? {}
  // A wrapper, for example for a framework, passes the client on to the package with the lock.
  const ofWrapped = Object.keys(dependencies ?? {})
    .filter((other) => /lock|mutex|semaphore/.test(other))
    .map((other) => installedManifest(other, dirname(file))?.peerDependencies)
  for (const ranges of [peerDependencies, dependencies, devDependencies, ...ofWrapped]) {
    const named = [...LIBRARIES, '@upstash/redis'].filter(
      (library) => ranges?.[library] !== undefined,
    )
    if (named.length === 0) continue
    const mayCallBack = majorOf(ranges?.['redis'] ?? '') < REDIS_WITH_PROMISES
    const hasOld = installedLibraries(['redis'], folder).includes('redis 3')
    // ioredis still takes the callbacks and arguments of the old versions of redis.
    return named.includes('redis') && mayCallBack && !hasOld ? LIBRARIES : named
  }
  return librariesOfFile(file)
}
