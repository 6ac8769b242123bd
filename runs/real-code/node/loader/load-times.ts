/** Measures how long a process needs to evaluate each file of a project. Only advice may depend on these times. */

import type { ModuleFile } from './module-files.ts'

/** Runs replace the function. */
const nowMs = performance.now.bind(performance)

export class LoadTimes {
  /** For each file, the time without its imports in the fastest process. The others were compiled or disturbed meanwhile. */
  readonly ownMs = new Map<ModuleFile, number>()
  private importsMs = 0

  measure(file: ModuleFile, evaluate: () => void): void {
    const [beganMs, before] = [nowMs(), this.importsMs]
    this.importsMs = 0
    try {
      evaluate()
    } finally {
      const ms = nowMs() - beganMs
      if (file.packageFolder === undefined && !file.isShared)
        this.ownMs.set(file, Math.min(ms - this.importsMs, this.ownMs.get(file) ?? Infinity))
      this.importsMs = before + ms
    }
  }
}
