/** `check --cache`: remembers the locks that have passed, with a digest of all that their results follow from. */

import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { warn } from '../../engine/plan/warn.ts'
import { buildOfLocksim } from '../../files/build.ts'
import { cacheEntry, cacheFolder } from '../../files/cache.ts'
import type { LockInputs } from '../../user-code/load/lock-inputs.ts'
import { findImport } from '../../user-code/modules/resolve-import.ts'
import type { RecordedLock } from './folder.ts'
import type { LockCheck } from './lock-task.ts'

interface Passed {
  readonly check: LockCheck
  readonly inputs: LockInputs
  readonly digest: string
}

/**
 * A digest of contents, because Git and npm change the times of files. Undefined if one cannot be read, or was changed after
 * `beganMs`: the runs may then have seen another content.
 */
const digestOf = ({ paths, imports }: LockInputs, beganMs = Infinity): string | undefined => {
  const hash = createHash('sha256')
  try {
    for (const path of paths) {
      const status = statSync(path, { throwIfNoEntry: false })
      if (status !== undefined && status.ctimeMs > beganMs) return undefined
      const content = status?.isFile()
        ? readFileSync(path)
        : status && readdirSync(path).toSorted().join('/')
      hash.update(`${typeof content} ${content?.length}\n`).update(content ?? '')
    }
  } catch {
    return undefined
  }
  return hash.update(JSON.stringify(imports.map((one) => findImport(...one)))).digest('hex')
}

export interface CheckCache {
  /** The last result of a lock, if it has passed and nothing has changed since. */
  get(lock: RecordedLock): LockCheck | undefined
  put(lock: RecordedLock, check: LockCheck, inputs: LockInputs): void
}

/**
 * Opens the cache for a folder of records, before any of its locks is loaded.
 *
 * @param options all that affect a result
 */
export const openCheckCache = (records: string, options: object): CheckCache | undefined => {
  const folder = cacheFolder('check')
  if (folder === undefined) {
    warn('--cache has no effect: it needs node_modules/.cache or ~/.cache, writable by you alone')
    return undefined
  }
  const beganMs = Date.now()
  const entryOf = ({ algorithm, record, recordPath, files }: RecordedLock) => {
    const key = [
      buildOfLocksim(),
      process.version,
      process.cwd(),
      options,
      algorithm,
      record,
      recordPath,
      files,
    ]
    return cacheEntry(folder, `${resolve(records)}\n${algorithm}`, JSON.stringify(key))
  }
  return {
    get(lock) {
      const data = entryOf(lock).read()
      if (data === undefined) return undefined
      const { check, inputs, digest } = deserialize(data) as Passed
      return digestOf(inputs) === digest ? { ...check, isCached: true } : undefined
    },
    put(lock, check, inputs) {
      const digest = check.differences.length === 0 ? digestOf(inputs, beganMs) : undefined
      if (digest !== undefined)
        entryOf(lock).write(serialize({ check, inputs, digest } satisfies Passed))
    },
  }
}
