/** Ends a run for what a simulated process cannot do. The user cannot change a package, so for one the error names its mock. */

import { endRun, refuse } from '../../user-code/traps/traps.ts'
import { ownImportIn } from '../../user-code/modules/failed-imports.ts'
import type { FailedImport } from '../../user-code/modules/failed-imports.ts'
import { mockAdvice, packageRefusals } from './loader/load-advice.ts'
import type { ModuleFile } from './loader/module-files.ts'
import type { Modules } from './loader/modules.ts'
import { isPackageFile, packageWith } from '../../user-code/modules/package-file.ts'
import { backendRefusal } from '../../user-code/modules/other-backends.ts'
import type { Refusal } from './outside.ts'
import { filesOnStack, lineOfProgram } from './source-line.ts'

interface RefusingRealm {
  readonly modules: Modules
  usedOtherBackend: boolean
}

/** The nearest import in the user's own code that leads from a program to the file of a package. */
const importBehind = (program: ModuleFile, path: string): FailedImport | undefined => {
  const found = new Map<ModuleFile, FailedImport | undefined>([[program, undefined]])
  for (const [file, behind] of found) {
    if (file.path === path) return behind
    for (const [id, target] of [...file.imported, ...file.required])
      if (target !== undefined && !found.has(target))
        found.set(target, file.packageFolder === undefined ? { id, from: file.path } : behind)
  }
  return undefined
}

export class Refusals {
  /** The imports of the packages that were refused so far, by specifier. */
  imports = new Map<string, FailedImport>()
  /** The message for the package that was refused last. */
  last: string | undefined
  private readonly realm: RefusingRealm

  constructor(realm: RefusingRealm) {
    this.realm = realm
  }

  /** Refuses the call that the running code makes. */
  call(name: string, refusal: Refusal): never {
    const isLoaded = (file: string): boolean => this.realm.modules.isLoaded(file)
    const files = filesOnStack(isLoaded)
    const own = files.findIndex((file) => !isPackageFile(file))
    const inner = own < 0 ? files : files.slice(0, own)
    const outermost = inner.at(-1)
    const packages = files.flatMap((file) => packageWith(file) ?? [])
    const ofBackend = backendRefusal(name, packages)
    if (ofBackend !== undefined) {
      this.realm.usedOtherBackend = true
      this.noteImportOf(outermost)
      return endRun(name, ofBackend)
    }
    const line = lineOfProgram(isLoaded)
    if (outermost === undefined) return refuse({ name, ...refusal }, line)
    return this.package(outermost, `called ${name}, which ${refusal.because} (${line})`, name)
  }

  /** Refuses the package with this file. `problem` completes "the package x …". */
  package(file: string, problem: string, effect = 'package'): never {
    const advice = mockAdvice(this.noteImportOf(file), this.realm.modules.program)
    this.last = `the package ${packageWith(file)} ${problem}${advice}`
    try {
      return endRun(effect, this.last)
    } catch (error) {
      packageRefusals.add(error as object)
      throw error
    }
  }

  /** An import that has failed after the module was loaded, and has thrown this error, counts as refused. */
  noteFailedImport(error: unknown): void {
    const imported = ownImportIn(this.realm.modules.failed.behind(error))
    if (imported !== undefined) this.imports.set(imported.id, imported)
  }

  private noteImportOf(file = ''): FailedImport | undefined {
    const { files, program } = this.realm.modules
    const imported = importBehind(files.at(program), file)
    if (imported !== undefined) this.imports.set(imported.id, imported)
    return imported
  }
}
