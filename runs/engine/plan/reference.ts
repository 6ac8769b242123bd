/** References to locks: the name of a built-in lock, or the path of a module. */

const SPLIT = /^(.*\.[cm]?[jt]sx?)#([^#/\\]+)$/i
const MODULE_FILE = /\.[cm]?[jt]sx?$/i
const PATH_START = /^(\.{1,2}|[a-z]:)?[/\\]/i

/** Whether a file is JavaScript or TypeScript, by its name. */
export const isScript = (path: string): boolean => MODULE_FILE.test(path)

/** The two parts of a path reference: `./locks.ts#first` is the export `first` of the module `./locks.ts`. */
export interface ModuleReference {
  readonly path: string
  readonly exportName: string | undefined
}

/** Splits a path reference. */
export const splitReference = (reference: string): ModuleReference => {
  const [, path = reference, exportName] = SPLIT.exec(reference) ?? []
  return { path, exportName }
}

/** Whether this is the path of a module and not the name of a lock: it starts like a path, or ends like a source file. */
export const isPathReference = (reference: string): boolean =>
  PATH_START.test(reference) || isScript(splitReference(reference).path)
