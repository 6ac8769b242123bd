/** Gives a test run a temporary folder of its own, so that it neither sees files of other programs nor leaves any behind. */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'

declare module 'vitest' {
  interface ProvidedContext {
    /** The temporary folder of this test run. */
    readonly temporaryFolder: string
  }
}

/** Creates the folder, and returns what removes it. `setup.ts` makes it known to the tests. */
export const setup = ({ provide }: TestProject): (() => void) => {
  // A short name, because browsers create sockets below it, whose paths are limited.
  const folder = mkdtempSync(join(tmpdir(), 'locksim-'))
  provide('temporaryFolder', folder)
  return () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
}
