/** Writes text files completely or not at all. */

import {
  accessSync,
  constants,
  mkdirSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { isNativeError } from 'node:util/types'
import { InputError } from '../engine/plan/errors.ts'
import { OWNER, removeLeftovers } from './leftovers.ts'

/** Number of characters that are written at once. */
export const CHUNK_CHARACTERS = 1 << 16

const MEANINGS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or folder',
  EACCES: 'permission denied',
  EPERM: 'not permitted',
  EISDIR: 'it is a folder',
  ENOTDIR: 'part of the path is not a folder',
  EEXIST: 'a file with that name already exists',
  ENOSPC: 'no space left on the device',
  EFBIG: 'the file is larger than allowed',
  EDQUOT: 'the disk quota is exceeded',
  EROFS: 'the file system is read-only',
  EPIPE: 'the reader has closed the pipe',
  EADDRINUSE: 'another program uses it',
}

/** Turns an error of the operating system into an `InputError` in words. */
export const fileError = (doing: string, path: string, error: unknown): InputError => {
  const code = isNativeError(error) ? (error as NodeJS.ErrnoException).code : undefined
  const why = (code === undefined ? undefined : MEANINGS[code]) ?? code ?? String(error)
  return new InputError(`cannot ${doing} ${path}: ${why}`)
}

/**
 * Creates a folder and its parents. Node's own `recursive` option loops forever on file systems that refuse new folders,
 * such as /proc.
 */
export const makeFolder = (path: string): void => {
  const status = statSync(path, { throwIfNoEntry: false })
  if (status?.isDirectory() === true) return
  // Node's own error for this differs between versions.
  if (status !== undefined) throw Object.assign(new Error('ENOTDIR'), { code: 'ENOTDIR' })
  if (dirname(path) !== path) makeFolder(dirname(path))
  mkdirSync(path)
}

/**
 * Creates a folder for files that are written later, so that a mistake in its name is known at once.
 *
 * @throws InputError if no files can be written there
 */
export const makeWritable = (folder: string): void => {
  try {
    makeFolder(folder)
    accessSync(folder, constants.W_OK)
  } catch (error) {
    throw fileError('write to the folder', folder, error)
  }
}

/** The new text of a file while it is being written. The file itself changes only when the text is complete. */
export interface Draft {
  /** Where to write the text. */
  readonly path: string
  /** The permissions of the file; undefined if it is new. */
  readonly mode: number | undefined
  /** Replaces the file by the text. */
  publish(): void
  /** Deletes the text, if it was not published. */
  remove(): void
}

/** Devices, and the open files of a process such as /dev/stdout. */
const SPECIAL = /^\/(?:proc|dev(?!\/shm))\//

/**
 * Begins to replace a file, or to create it. A pipe or a device cannot be replaced, and is written directly.
 *
 * @param nameOf the name of the draft, from that of the file
 */
export const draftOf = (path: string, nameOf: (name: string) => string): Draft => {
  const status = statSync(path, { throwIfNoEntry: false })
  if (SPECIAL.test(resolve(path)) || status?.isFile() === false) {
    return { path, mode: undefined, publish: () => undefined, remove: () => undefined }
  }
  // A symbolic link stays one.
  const target = status === undefined ? path : realpathSync(path)
  const draft = join(dirname(target), nameOf(basename(target)))
  return {
    path: draft,
    mode: status?.mode,
    publish: () => renameSync(draft, target),
    remove: () => rmSync(draft, { force: true }),
  }
}

/**
 * Writes a file, and creates its folder if necessary. A reader sees either the old text or the new one, also if the process
 * is killed or the disk is full.
 *
 * @throws InputError when it cannot be written
 */
export const writeWhole = (path: string, text: string): void => {
  try {
    makeFolder(dirname(path))
    const draft = draftOf(path, (name) => `.${name}.${OWNER}.tmp`)
    removeLeftovers(dirname(draft.path), (name) => /^\..+\.tmp$/.test(name))
    try {
      writeFileSync(draft.path, text, { mode: draft.mode })
      draft.publish()
    } finally {
      draft.remove()
    }
  } catch (error) {
    throw fileError('write', path, error)
  }
}

/** Writes a whole text, even to a non-blocking pipe with a slow reader. */
export const writeAll = (file: number, text: string): void => {
  let bytes = Buffer.from(text)
  while (bytes.length > 0) {
    try {
      bytes = bytes.subarray(writeSync(file, bytes))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error
    }
  }
}
