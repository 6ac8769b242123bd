/** The tests for drawn mutants: those next to the mutated files, because they are fast. */

import { defineConfig } from 'vitest/config'

import base from '../../vitest.config.ts'

// Projects would bring their own lists of files.
const { projects: _projects, ...settings } = base.test ?? {}

export default defineConfig({
  ...base,
  test: {
    ...settings,
    include: [
      'checkers/*.test.ts',
      'runs/report/**/*.test.ts',
      'runs/*/{outcome,campaign-outcome,fuzz-outcome,cells}.test.ts',
    ],
    // Loads the whole simulated world to test broken checkers.
    exclude: ['checkers/mutants.test.ts'],
  },
})
