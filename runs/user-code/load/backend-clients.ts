/** Recognises the clients of backends among the packages that a file needs. */

import { dirname } from 'node:path'
import { installedManifest } from '../../files/manifest.ts'
import { backendOfPackage } from '../modules/other-backends.ts'
import { packageWith } from '../modules/package-file.ts'
import { importsOf } from './imports.ts'

/** Whether a package speaks the protocol of Redis or PostgreSQL. */
export const isSimulated = (name: string): boolean =>
  /redis|valkey|redlock|^(?:@upstash\/lock|@vercel\/kv|pg|pg-pool|pg-promise|postgres)$/.test(name)

/** Whether a package is a client that does not depend on the driver that it uses. */
export const isOrm = (name: string): boolean =>
  /^(?:@prisma\/client|knex|kysely|sequelize|typeorm|drizzle-orm)$/.test(name)

/** The packages that a file imports, followed by those on which they and its own package depend. */
export const packagesBehind = (
  file: string,
  packages = importsOf(file).packages,
): readonly string[] => {
  const needed = [packageWith(file) ?? [], packages].flat().flatMap((name) => {
    // The client of a backend may have an optional cache.
    if (backendOfPackage(name) !== undefined) return []
    const { peerDependencies, dependencies } = installedManifest(name, dirname(file)) ?? {}
    return Object.keys({ ...peerDependencies, ...dependencies })
  })
  return [...packages, ...needed]
}

/** Whether one of these packages, which a file imports, is the client of a backend or depends on one. */
export const hasBackendClient = (file: string, packages: readonly string[]): boolean =>
  packagesBehind(file, packages).some(
    (name) => isSimulated(name) || backendOfPackage(name) !== undefined,
  )
