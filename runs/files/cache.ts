/** The cache on disk. It has code that is executed, so only folders that no other user can write are used. */

import { createHash } from 'node:crypto'
import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import type { Stats } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import { PACKAGE_FOLDER, VERSION } from './version.ts'

const { XDG_CACHE_HOME, HOME, LOCALAPPDATA } = process.env
/** Undefined on Windows, where the mode of a file does not say who can write it. */
const USER = process.getuid?.()

/** The outermost `node_modules`, because pnpm nests them. */
const PACKAGES =
  /^.*?[\\/]node_modules(?=[\\/])/.exec(PACKAGE_FOLDER)?.[0] ?? join(PACKAGE_FOLDER, 'node_modules')

/** The user's own folder is for read-only and shared installations. */
const PLACES =
  USER === undefined
    ? [LOCALAPPDATA]
    : [join(PACKAGES, '.cache'), XDG_CACHE_HOME, HOME && join(HOME, '.cache')]

const isPrivate = ({ uid, mode }: Stats): boolean =>
  USER === undefined || (uid === USER && (mode & 0o022) === 0)

/** Not recursive: a home that does not exist must not be made. */
const made = (folder: string, mode: number): string => {
  try {
    if (!existsSync(folder)) mkdirSync(folder, { mode })
  } catch {
    // Another process may have been first.
  }
  return folder
}

const isUsable = (place: string, kind: string): boolean => {
  try {
    if (USER !== undefined && (statSync(made(place, 0o775)).mode & 0o002) !== 0) return false
    return [join(place, 'locksim'), join(place, 'locksim', kind)].every((folder) => {
      const status = lstatSync(made(folder, 0o700))
      accessSync(folder, constants.W_OK)
      return status.isDirectory() && isPrivate(status)
    })
  } catch {
    return false
  }
}

/** Makes the folder for one kind of entry; undefined if there is no safe place. */
export const cacheFolder = (kind: string): string | undefined => {
  const place = PLACES.find((one) => one !== undefined && isAbsolute(one) && isUsable(one, kind))
  return place && join(place, 'locksim', kind)
}

/** Increased when the same source gives different code. */
const FORM = 5

/** The option `fsCache` of jiti. Each kind of module has its own folder, because the same source is compiled differently for each. */
export const transformCacheOf = (kind: 'models' | 'real-code'): string | false =>
  cacheFolder(`${kind}-${VERSION}-${FORM}`) ?? false

const CHECKSUM_BYTES = 20

const checksumOf = (key: string, data: Uint8Array | string = ''): Buffer =>
  createHash('sha1').update(key).update(data).digest()

/** On a full disk, the file is created although nothing can be written to it. */
const removeDraft = (draft: string): void => {
  try {
    rmSync(draft, { force: true })
  } catch {
    // The folder has become read-only.
  }
}

/**
 * One file of a cache. It reads as undefined if it is missing, damaged, or written with another key.
 *
 * @param name what it is for; a new key replaces the entry of the same name
 */
export const cacheEntry = (folder: string, name: string, key: string) => {
  const path = join(folder, checksumOf(name).toString('hex'))
  return {
    read(): Buffer | undefined {
      try {
        const status = lstatSync(path)
        if (!status.isFile() || !isPrivate(status)) return undefined
        const bytes = readFileSync(path)
        const data = bytes.subarray(0, -CHECKSUM_BYTES)
        return checksumOf(key, data).equals(bytes.subarray(-CHECKSUM_BYTES)) ? data : undefined
      } catch {
        return undefined
      }
    },
    write(data: Uint8Array): void {
      const draft = `${path}.${process.pid}`
      try {
        writeFileSync(draft, Buffer.concat([data, checksumOf(key, data)]), { mode: 0o600 })
        renameSync(draft, path)
      } catch {
        // The next command does the work again.
        removeDraft(draft)
      }
    },
  }
}
