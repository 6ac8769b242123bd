/** The tests for drawn mutants: those next to the mutated files, because they are fast. */

import { suite } from '../../../vitest.config.ts'

export default suite({
  globalSetup: ['test/support/runner/temporary-folder.ts'],
  // The mutation tool ends tests that hang.
  setupFiles: ['test/support/runner/setup.ts'],
  include: [
    'checkers/*.test.ts',
    'runs/output/{*,!(pages)/**/*}.test.ts',
    'runs/**/{outcome,campaign-outcome,fuzz-outcome,cells}.test.ts',
  ],
  // Loads the whole simulated world to test broken checkers.
  exclude: ['checkers/mutants.test.ts'],
})
