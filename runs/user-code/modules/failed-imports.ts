/** Records the imports through which an error passes, because errors of simulated processes have no stack. */

import { isPackageFile } from './package-file.ts'

/** An import that was running when an error was thrown. */
export interface FailedImport {
  readonly id: string
  readonly from: string
}

export class FailedImports {
  private last: { readonly error: unknown; readonly imports: readonly FailedImport[] } | undefined

  add(error: unknown, failed: FailedImport): void {
    this.last = { error, imports: [...this.behind(error), failed] }
  }

  /** The imports of the last error, the innermost first; none for any other. */
  behind(error: unknown): readonly FailedImport[] {
    return this.last !== undefined && this.last.error === error ? this.last.imports : []
  }

  clear(): void {
    this.last = undefined
  }
}

/** The innermost of these imports that the user has written. */
export const ownImportIn = (imports: readonly FailedImport[]): FailedImport | undefined =>
  imports.find(({ from }) => !isPackageFile(from))
