/** The modules of one process that are still waiting at a top-level `await`, or for an import that is. */

import type { FailedImport, FailedImports } from '../../../user-code/modules/failed-imports.ts'

interface Module {
  readonly exports: unknown
  readonly parent: Module | null
}

/** What the code from `awaitingBody` calls. */
export interface Evaluation {
  /** The result of the last import, and the promise for its end. */
  exports?: unknown
  imported?: Promise<unknown> | undefined
  mustWait(exports: unknown): boolean
  fail(error: unknown): void
  end(): void
}

interface Waiting {
  readonly module: Module
  readonly promise: Promise<unknown>
  readonly importedAs: FailedImport | undefined
}

const isImportedBy = (module: Module | null, other: Module): boolean =>
  module !== null && (module === other || isImportedBy(module.parent, other))

export class Evaluations {
  /** The import that has started last. */
  importing: FailedImport | undefined
  private readonly failed: FailedImports
  /** By their exports, which a mock may pass on. One that has failed stays, for later importers. */
  private readonly waiting = new Map<unknown, Waiting>()

  constructor(failed: FailedImports) {
    this.failed = failed
  }

  /** The imports that have not ended, the innermost first. */
  get unfinished(): readonly FailedImport[] {
    const all = [...this.waiting.values()]
    const depthOf = ({ module }: Waiting): number =>
      all.filter((other) => isImportedBy(module, other.module)).length
    return all
      .toSorted((one, other) => depthOf(other) - depthOf(one))
      .flatMap(({ importedAs }) => importedAs ?? [])
  }

  /** The end of the module with these exports; undefined if it has ended, or if waiting would close a cycle. */
  endOf(exports: unknown, importer: Module | null = null): Promise<unknown> | undefined {
    const found = this.waiting.get(exports)
    return found === undefined || isImportedBy(importer, found.module) ? undefined : found.promise
  }

  /** Runs the body of a module until it ends or waits. */
  run(module: Module, body: (evaluation: Evaluation) => Promise<unknown>): void {
    const { importing: importedAs, waiting } = this
    const { exports } = module
    const errors: unknown[] = []
    let hasEnded = false
    const evaluation: Evaluation = {
      mustWait: (imported) => {
        evaluation.exports = imported
        evaluation.imported = this.endOf(imported, module)
        return evaluation.imported !== undefined
      },
      fail: (error) => {
        errors.push(error)
        if (!waiting.has(exports)) return
        if (importedAs !== undefined) this.failed.add(error, importedAs)
        throw error
      },
      end() {
        hasEnded = true
        if (errors.length === 0) waiting.delete(exports)
      },
    }
    const promise = body(evaluation)
    if (errors.length > 0) throw errors[0]
    if (hasEnded) return
    if (module.exports !== exports) throw new Error(NEEDS_IMPORT)
    waiting.set(exports, { module, promise, importedAs })
  }
}

/** The error for CommonJS that depends on top-level `await`. */
export const NEEDS_IMPORT = 'CommonJS cannot wait for top-level `await`; use `import` and `export`'
