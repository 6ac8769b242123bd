/** Installs the packages that long tests need and `npm ci` leaves out. */

import { execFileSync } from 'node:child_process'
import { join } from 'node:path'

/** Vitest calls this before the first test. If it fails, no test runs. */
export const setup = (): void => {
  const script = join(import.meta.dirname, '../../../.ci/packages/install.mjs')
  execFileSync(process.execPath, [script], { stdio: 'inherit' })
}
