// The suites, chosen by the name of a file. All run the compiled files. CONTRIBUTING.md says what belongs where.
import { join } from 'node:path'
import { defineConfig } from 'vitest/config'
import type { TestUserConfig, ViteUserConfig } from 'vitest/config'
import { budgetReporter } from './test/support/runner/budget/budget.ts'
import { COUNTER } from './test/support/runner/budget/costs.ts'
import { compiledFiles } from './test/support/runner/compiled-files.ts'
import { seedOr } from './test/support/runner/seed.ts'
import { shortLivedPool } from './test/support/runner/short-lived-pool.ts'
import { SlowFirst } from './test/support/runner/slow-first.ts'
import { summary } from './test/support/runner/summary.ts'
import { V8_FLAGS } from './test/support/runner/v8-flags.ts'
import { TEST_MAX_MS } from './test/support/runner/watchdog.ts'

const named = (ending: string): string =>
  `{sim,algorithms,checkers,runs,bin,test,bench}/**/*${ending}`
export const runner = (...names: readonly string[]): string[] =>
  names.map((name) => `test/support/runner/${name}.ts`)

const SHORTCUTS = join(import.meta.dirname, 'test/support/runner/shortcuts/preload.cjs')

/** With this, `locksim` in the module of a lock is the copy that the test has loaded, and not the bundle. */
const conditions = ['locksim-modules', 'node']

/** A suite, with the settings that all have. */
export const suite = (settings: TestUserConfig): ViteUserConfig => ({
  plugins: [compiledFiles],
  ssr: { resolve: { conditions } },
  // The pages are written with Preact.
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  test: {
    // Processes, because locksim judges its threads by the memory and the processor time of their process.
    pool: 'forks',
    // Node loads these itself.
    server: { deps: { external: [/\/dist\/.*\.js$/] } },
    // Otherwise, the speed of the machine would decide what a command writes to standard error.
    // And outside of CI, commands and matchers would save their counterexamples in this folder.
    env: { LOCKSIM_PROGRESS: 'off', CI: 'true' },
    provide: { seed: seedOr(20_160_208), isSearch: settings.name === 'search' },
    setupFiles: runner('setup', 'watch-tests', 'budget/count-costs'),
    testTimeout: TEST_MAX_MS,
    hookTimeout: TEST_MAX_MS,
    ...settings,
    execArgv: ['--require', COUNTER, ...(settings.execArgv ?? [])],
  },
})

export default defineConfig({
  // For `--watch`: the build before a rerun must not cause another one.
  server: { watch: { ignored: ['**/dist/**'] } },
  test: {
    globalSetup: runner('fresh-build', 'temporary-folder'),
    maxWorkers: 2,
    sequence: { sequencer: SlowFirst },
    reporters: ['default', budgetReporter(), summary],
    // For `--watch`: vitest does not see what compiled files import.
    forceRerunTriggers: ['**/{sim,algorithms,checkers,runs,bin}/**/!(*.test).ts'],
    projects: [
      suite({
        name: 'quick',
        include: [named('.test.ts')],
        // The kit of a release runs the tests of its user in a project of their own.
        exclude: [named('.{long,isolated,search}.test.ts'), 'test/released/**'],
        // The files share processes and what they import. That halves the time.
        isolate: false,
        setupFiles: runner('setup', 'watch-tests', 'budget/count-costs', 'quick-rules'),
      }),
      suite({
        name: 'long',
        include: [named('.long.test.ts')],
        pool: shortLivedPool,
        isolate: false,
        execArgv: [...V8_FLAGS, '--require', SHORTCUTS],
        setupFiles: runner(
          'setup',
          'watch-tests',
          'budget/count-costs',
          'shortcuts/take-shortcuts',
          'shared-process',
        ),
        globalSetup: runner('further-packages'),
      }),
      suite({
        name: 'isolated',
        include: [named('.isolated.test.ts')],
        globalSetup: runner('further-packages'),
      }),
    ],
    coverage: {
      provider: 'v8',
      include: ['dist/{sim,algorithms,checkers,runs,bin}/**/*.js'],
    },
  },
})
