/** The code of a lock as recorded with a counterexample: a hash per file, a version per package. */

import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import { filesOf } from '../engine/plan/loaded.ts'
import { isPathReference } from '../engine/plan/reference.ts'
import { readManifest } from './manifest.ts'
import { rebaseReference, relativeReference } from './module-path.ts'
import { isNamedEnvFile } from './env-file.ts'

/** Hashes by file path, relative to the current folder, and versions by package name. */
export type LockCode = Readonly<Record<string, string>>

const HASH_DIGITS = 16

/** Line ends are ignored, because Git may write different ones on another machine. */
export const hashOfCode = (text: string): string =>
  createHash('sha256').update(text.replaceAll('\r', '')).digest('hex').slice(0, HASH_DIGITS)

/** `/home/me/app/node_modules/ioredis/built/index.js`: its folder, and the name. */
const IN_PACKAGE = /^(.*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+))[\\/]/

const versionIn = (folder: string): string | undefined => {
  const manifest = join(folder, 'package.json')
  return existsSync(manifest) ? readManifest(manifest).version : undefined
}

/** The current code of a user's lock; undefined for a built-in lock, which changes only with locksim. */
export const codeOf = async (algorithm: AnyAlgorithm): Promise<LockCode | undefined> => {
  const files = await filesOf(algorithm)
  if (files === undefined) return undefined
  const isOfMachine = (file: string): boolean =>
    isNamedEnvFile(file) || algorithm.realCode?.notes.envFiles?.has(file) === true
  const versions = new Map<string, string | undefined>()
  const entries = new Map<string, string>()
  for (const file of files.filter((each) => existsSync(each) && !isOfMachine(each))) {
    const [, folder, name] = IN_PACKAGE.exec(file) ?? []
    // A generated folder, such as `node_modules/.prisma`, has no version that would follow its code.
    const version = folder && (versions.get(folder) ?? versionIn(folder))
    if (folder !== undefined) versions.set(folder, version)
    if (version === undefined || name === undefined) {
      entries.set(relativeReference(file), hashOfCode(readFileSync(file, 'utf8')))
    } else if (!entries.has(name.replace('\\', '/'))) entries.set(name.replace('\\', '/'), version)
  }
  return Object.fromEntries([...entries].sort(([one], [other]) => (one < other ? -1 : 1)))
}

/** Converts the paths of recorded code from one folder to another. */
export const rebaseCode = (code: LockCode, from: string, to: string): LockCode =>
  Object.fromEntries(
    Object.entries(code).map(([name, mark]) => [rebaseReference(name, from, to), mark]),
  )

const allChanges = (recorded: LockCode, now: LockCode): readonly string[] =>
  Object.keys({ ...recorded, ...now }).flatMap((name) => {
    const [was, is] = [recorded[name], now[name]]
    // Records of 0.3.0 have a hash of `.env`.
    if (is === was || isNamedEnvFile(name)) return []
    if (was === undefined) return [`${name} (new)`]
    if (is === undefined) return [`${name} (no longer used)`]
    return isPathReference(name) ? [name] : [`${name} (was ${was}, is ${is})`]
  })

/**
 * Lists files and packages that have changed since the code was recorded. Which indirect packages are loaded depends on the
 * machine and on the version of locksim, so it is no change if only some were added or are missing.
 */
export const changesSince = (recorded: LockCode, now: LockCode): readonly string[] => {
  const comparable = (code: LockCode, other: LockCode): LockCode =>
    Object.fromEntries(
      Object.entries(code).filter(([name]) => isPathReference(name) || Object.hasOwn(other, name)),
    )
  const isSame = allChanges(comparable(recorded, now), comparable(now, recorded)).length === 0
  return isSame ? [] : allChanges(recorded, now)
}
