/** Converts module paths between folders. */

import { isAbsolute, relative, resolve, sep } from 'node:path'
import { cwd } from 'node:process'
import { isPathReference, splitReference } from '../engine/plan/reference.ts'

/**
 * Whether a path names another computer: `\\\\host\\share\\lock.js`, `//host/lock.js`, `file://host/lock.js`. Files may come from
 * other systems, so this does not depend on the current one.
 */
export const isNetworkPath = (path: string): boolean => /^(?:file:)?[\\/]{2}/i.test(path)

const withExport = (path: string, exportName: string | undefined): string =>
  exportName === undefined ? path : `${path}#${exportName}`

/** Makes a path reference absolute that is relative to a folder. */
export const absoluteReference = (reference: string, folder: string = cwd()): string => {
  const { path, exportName } = splitReference(reference)
  return withExport(resolve(folder, path), exportName)
}

/**
 * Makes an absolute reference relative to a folder: with forward slashes, and with `./` or `../` in front, to distinguish it
 * from a name. It stays absolute if there is no relative path, as between two drives.
 */
export const relativeReference = (absolute: string, folder: string = cwd()): string => {
  const { path, exportName } = splitReference(absolute)
  const seen = relative(folder, path)
  if (isAbsolute(seen)) return absolute
  const slashed = seen.replaceAll('\\', '/')
  return withExport(slashed.startsWith('../') ? slashed : `./${slashed}`, exportName)
}

/** Converts a reference that is relative to one folder to another folder. Names and network paths do not change. */
export const rebaseReference = (reference: string, from: string, to: string): string =>
  isPathReference(reference) && !isNetworkPath(reference)
    ? relativeReference(absoluteReference(reference, from), to)
    : reference

/** A document with the name of a lock: a plan, the header of a trace, a counterexample. */
interface Naming {
  readonly algorithm: string
}

const rebased = <Document extends Naming>(document: Document, from: string, to: string) => {
  const algorithm = rebaseReference(document.algorithm, from, to)
  return algorithm === document.algorithm ? document : { ...document, algorithm }
}

/** Prepares a document, such as a plan, for a file in this folder: module paths become relative to the file. */
export const asWrittenIn = <Document extends Naming>(folder: string, document: Document) =>
  rebased(document, cwd(), resolve(folder))

/** Converts a document that was read from a file in this folder: module paths become relative to the current folder. */
export const asReadFrom = <Document extends Naming>(folder: string, document: Document) =>
  rebased(document, resolve(folder), cwd())

/** A path with forward slashes, for reports. */
export const slashed = (path: string): string => (sep === '/' ? path : path.replaceAll(sep, '/'))
