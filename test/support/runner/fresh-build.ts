/** Tests run the build, so it is made again if a source has changed. */

import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import type { TestProject } from 'vitest/node'

const buildIfStale = (): void => {
  // With the NODE_ENV of vitest, Vite would build the pages for development.
  const { NODE_ENV: _mode, ...env } = process.env
  const { status } = spawnSync('npm run --silent build -- --if-stale', {
    cwd: join(import.meta.dirname, '../../..'),
    env,
    shell: true,
    stdio: ['ignore', 2, 2],
  })
  if (status !== 0) throw new Error('The build has failed, see above. No test was run.')
}

/** Vitest calls this before the first test. */
export const setup = (project: TestProject): void => {
  buildIfStale()
  project.onTestsRerun(buildIfStale)
}
