/** Lets a process evaluate only those files of a framework whose exports it uses. */

import { FrameworkSurvey } from './framework-survey.ts'
import type { Exports, IndexFile, SurveyedProcess } from './framework-survey.ts'

/** A module that a process imports for the first time. */
interface Import {
  readonly file: string
  readonly module: { readonly exports: unknown }
  evaluate(): void
  /** The exports of another file in the same process. */
  load(file: string): unknown
}

/** Gives an index file its exports, each of which loads its file at the first use. */
const exportLazily = ({ reexports, eager }: IndexFile, imported: Import): void => {
  const { exports } = imported.module
  Object.defineProperty(exports, '__esModule', { value: true })
  for (const { name, file, nameThere, configurable } of reexports) {
    let origin: Exports | undefined
    const get = (): unknown => (origin ??= imported.load(file) as Exports)[nameThere]
    Object.defineProperty(exports, name, { enumerable: true, configurable, get })
  }
  for (const file of eager) imported.load(file)
}

/**
 * The frameworks of one program. Unlike a shared library, each process has its own copy of what it uses, so that no state
 * can leak. The first load, which only inspects the program's exports, evaluates everything.
 */
export class LazyFrameworks {
  /** Files of the program that a process may never evaluate. */
  deferred: readonly string[] = []
  private indexFiles: ReadonlyMap<string, IndexFile> | undefined
  private survey: FrameworkSurvey | undefined

  /** Runs the function that loads the program. */
  loading<Result>(surveyed: () => SurveyedProcess, load: () => Result): Result {
    if (this.indexFiles !== undefined) return load()
    const survey = new FrameworkSurvey(surveyed())
    this.survey = survey
    try {
      const result = load()
      this.indexFiles = survey.indexFiles()
      this.deferred = survey.deferredFiles()
      return result
    } finally {
      this.survey = undefined
    }
  }

  /** Called for each import, also of a file that is loaded already. */
  imported(file: string): void {
    this.survey?.imported(file)
  }

  /** Gives a module its exports. */
  evaluate(imported: Import): void {
    const index = this.indexFiles?.get(imported.file)
    if (index !== undefined) return exportLazily(index, imported)
    if (this.survey === undefined) return imported.evaluate()
    this.survey.evaluate(imported.file, () => {
      imported.evaluate()
      return imported.module.exports
    })
  }
}
