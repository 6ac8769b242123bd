/** The two versions of a lock that a user names: files, exports, built-in locks, or Git revisions. */

import { resolve } from 'node:path'
import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { codeOf } from '../../files/lock-code.ts'
import { absoluteReference } from '../../files/module-path.ts'
import { didYouMean, InputError } from '../../engine/plan/errors.ts'
import { isPathReference, splitReference } from '../../engine/plan/reference.ts'
import { fileHint, refuseMissing } from './load-locks.ts'
import { checkOut, splitRevision } from './revision.ts'
import type { OldVersion } from './revision.ts'

/** References to both versions, which `loadAlgorithms` can load until they are closed. */
export interface OpenVersions {
  readonly before: string
  readonly after: string
  /** Whether this version is deleted when they are closed. */
  readonly isTemporary: (version: 'before' | 'after') => boolean
  /** Replaces the paths of temporary files by what the user knows: `main:./my-lock.ts`. */
  readonly named: (text: string) => string
  /** Whether both versions, once they are loaded, are the same module with the same code, also in all files that it uses. */
  readonly areEqual: (before: AnyAlgorithm, after: AnyAlgorithm) => Promise<boolean>
  /** Deletes the files of old versions. */
  readonly close: () => void
}

const isLock = (reference: string): boolean => algorithms.some(({ name }) => name === reference)

/** The revision and the path that a reference means, if it is not the version in a file. */
const revisionIn = (reference: string, other: string): ReturnType<typeof splitRevision> => {
  const written = splitRevision(reference)
  if (written !== undefined || isPathReference(reference) || isLock(reference)) return written
  const old = splitRevision(other)
  if (old !== undefined) return { revision: reference, path: old.path }
  if (isPathReference(other)) {
    const { path } = splitReference(other)
    refuseMissing(path, resolve(path))
    return { revision: reference, path: other }
  }
  const hint =
    fileHint(reference) ||
    didYouMean(
      reference,
      algorithms.map(({ name }) => name),
    )
  throw new InputError(
    `"${reference}" is not a lock${hint}; for a Git revision, name the file as well: \`${reference}:./my-lock.ts\``,
  )
}

/**
 * Opens both versions. A Git revision alone means the same module as the other version.
 *
 * @throws InputError for a revision or a file that does not exist, and if both versions are the same
 */
export const openVersions = (before: string, after: string): OpenVersions => {
  if (before === after || absoluteReference(before) === absoluteReference(after)) {
    throw new InputError(
      `both versions are ${after}; name an older one first, e.g. \`npx locksim diff main ${after}\``,
    )
  }
  const opened: (OldVersion & { readonly revision: string })[] = []
  const close = (): void => opened.forEach(({ remove }) => remove())
  const open = (reference: string, other: string): string => {
    const old = revisionIn(reference, other)
    if (old === undefined) return reference
    const version = checkOut(old.revision, old.path)
    opened.push({ ...version, revision: old.revision })
    return version.reference
  }
  /** Paths of the current files. */
  const current = (text: string): string => opened.reduce((all, { named }) => named(all, ''), text)
  const codeNow = async (lock: AnyAlgorithm): Promise<string> =>
    current(JSON.stringify(await codeOf(lock)))
  try {
    const references = { before: open(before, after), after: open(after, before) }
    const isSameModule =
      absoluteReference(current(references.before)) === absoluteReference(current(references.after))
    return {
      ...references,
      isTemporary: (version) => references[version] !== { before, after }[version],
      close,
      named: (text) =>
        opened.reduce((all, { named, revision }) => named(all, `${revision}:`), text),
      areEqual: async (old, now) => isSameModule && (await codeNow(old)) === (await codeNow(now)),
    }
  } catch (error) {
    close()
    throw error
  }
}
