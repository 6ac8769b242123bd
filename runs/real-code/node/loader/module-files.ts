/** What a thread knows of the files of programs. It is worked out once, because each process loads them again. */

import { dirname, sep } from 'node:path'
import { readCode } from '../../../files/read-text.ts'
import type { ClientLibraries } from '../patches/library-patch.ts'
import type { Compiled } from './compile.ts'
import { withOwnRegistry } from './metadata-registry.ts'
import { packageFolderOf, packageWith } from '../../../user-code/modules/package-file.ts'
import { withPrismaPatches } from '../../../user-code/modules/prisma-runtime.ts'
import { packageOf, resolveImport } from '../../../user-code/modules/resolve-import.ts'

/** The files that specifiers lead to; undefined for one that was not found. */
type Targets = Map<string, ModuleFile | undefined>

export interface ModuleFile {
  readonly path: string
  /** The folder of its package; undefined for the user's own code. */
  readonly packageFolder: string | undefined
  /** Whether it belongs to a client library without visible state, which all processes share. */
  readonly isShared: boolean
  readonly required: Targets
  readonly imported: Targets
  text: string | undefined
  compiled: Compiled | undefined
}

export class ModuleFiles {
  private readonly libraries: readonly ClientLibraries[]
  private readonly files = new Map<string, ModuleFile>()
  /** By folder and specifier. */
  private readonly found = new Map<string, ModuleFile>()
  /** Packages ask for optional ones, such as `pg-native`, in each process. */
  private readonly missing = new Map<string, Error>()
  private readonly folders = new Set<string>()

  constructor(libraries: readonly ClientLibraries[]) {
    this.libraries = libraries
  }

  known(path: string): ModuleFile | undefined {
    return this.files.get(path)
  }

  at(path: string): ModuleFile {
    const known = this.files.get(path)
    if (known !== undefined) return known
    const name = packageWith(path) ?? ''
    const file: ModuleFile = {
      path,
      packageFolder: packageFolderOf(path),
      isShared: this.libraries.some(({ stateless }) => stateless.test(name)),
      required: new Map(),
      imported: new Map(),
      text: undefined,
      compiled: undefined,
    }
    this.files.set(path, file)
    return file
  }

  /** @throws the same error as Node if there is no such file */
  resolve(id: string, from: ModuleFile, isImport: boolean): ModuleFile {
    const targets = isImport ? from.imported : from.required
    const known = targets.get(id)
    if (known !== undefined) return known
    const key = `${dirname(from.path)}\n${id}\n${isImport}`
    targets.set(id, undefined)
    const missing = this.missing.get(key)
    if (missing !== undefined) throw copyOf(missing)
    try {
      const file = this.found.get(key) ?? this.at(resolveImport(id, from.path, isImport))
      this.found.set(key, file)
      targets.set(id, file)
      return file
    } catch (error) {
      if (from.packageFolder !== undefined) this.missing.set(key, copyOf(error as Error))
      throw error
    }
  }

  textOf(file: ModuleFile): string {
    if (file.text !== undefined) return file.text
    file.text = withPrismaPatches(file.path, withOwnRegistry(file.path, readCode(file.path)))
    this.admit(file)
    return file.text
  }

  /** Lets programs read the project or package of this file. */
  admit({ path }: ModuleFile): void {
    this.folders.add(packageOf(dirname(path)).folder)
  }

  /** Whether a path is in one of those. */
  isInPackages(path: string): boolean {
    return [...this.folders].some((folder) => path === folder || path.startsWith(folder + sep))
  }
}

/** Programs may change the errors that they catch. */
const copyOf = (error: Error): Error => Object.assign(new Error(error.message), error)

/** These files, and all that they have imported so far. */
export const withImports = (files: Iterable<ModuleFile>): ReadonlySet<ModuleFile> => {
  const found = new Set(files)
  for (const { required, imported } of found)
    for (const file of [...required.values(), ...imported.values()]) if (file) found.add(file)
  return found
}
