/** The generators at full size. */

import { runner, suite } from '../../../../vitest.config.ts'
import { V8_FLAGS } from '../v8-flags.ts'
import { TEST_MAX_MS } from '../watchdog.ts'
import { GENERATORS } from './generators.ts'

export default suite({
  name: 'search',
  include: GENERATORS.map(({ file }) => file),
  execArgv: [...V8_FLAGS],
  globalSetup: runner('fresh-build', 'temporary-folder', 'further-packages'),
  setupFiles: runner('setup', 'watch-tests', 'shared-process'),
  ...('LOCKSIM_TURN' in process.env && { runner: 'test/support/runner/search/turn-runner.ts' }),
  testTimeout: 3 * TEST_MAX_MS,
})
