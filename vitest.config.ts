// Tests run on the source: `#sim` and friends resolve to the .ts files, so no build is needed.
import { readdirSync, readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import { defineConfig } from 'vitest/config'
import { BaseSequencer } from 'vitest/node'
import type { TestSpecification } from 'vitest/node'

const conditions = ['locksim-source', 'module', 'node', 'development|production']

const FOLDERS = ['sim', 'algorithms', 'checkers', 'runs', 'bin', 'test', 'bench']
const ALL = `{${FOLDERS.join()}}/**/*.test.ts`
/** These change the thread that they run in, so they import everything for themselves. */
const ALONE = ['test/extending.test.ts', 'runs/sandbox/traps.test.ts']
/** What takes long, or starts many processes: `npm run test:long`. */
const LONG = '**/*.long.test.ts'
/** Only `npm run test:long` needs them. */
const FURTHER_PACKAGES = 'test/further-packages.ts'
// Tests of users of a release: its check.mjs runs them in a project of their own.
const OF_USERS = 'test/released/**'
/** These have more cases than `npm test` tries: `npm run test:long` tries the others. */
const SAMPLED = FOLDERS.flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => `${folder}/${path.replaceAll('\\', '/')}`)
    .filter((path) => path.endsWith('.test.ts') && !path.includes('node_modules'))
    .filter((path) => readFileSync(path, 'utf8').includes('/helpers/sample.ts')),
)

/** Short files that take long. Vitest would begin them last, when there is nothing left to run beside them. */
const SLOW = [
  'test/answers/truth.long.test.ts',
  'test/diff.long.test.ts',
  'runs/view/hostile.test.ts',
  'runs/view/play/play-address.long.test.ts',
  'test/determinism.long.test.ts',
  'test/differential/drawn.long.test.ts',
  'test/harmless-request.long.test.ts',
]

class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isSlow = ({ moduleId }: TestSpecification): boolean =>
      SLOW.some((path) => moduleId.endsWith(`/${path}`))
    const sorted = await super.sort(files)
    return [...sorted.filter(isSlow), ...sorted.filter((file) => !isSlow(file))]
  }
}

/** Whether this is a module of ours that is no test. */
const isSource = (path: string): boolean =>
  /(?<!\.test)\.ts$/.test(path) &&
  !path.includes('/node_modules/') &&
  FOLDERS.some((folder) => path.includes(`/${folder}/`))

/**
 * Makes exports plain values when their module has been evaluated. Vitest calls a function for each use of an export, and
 * several for one that an index passes on, which slows simulations by a quarter.
 */
const plainExports: Plugin = {
  name: 'plain-exports',
  enforce: 'post',
  transform: (code, id) =>
    isSource(id)
      ? {
          code: `${code}
import * as exportsOfThis from ${JSON.stringify(id)}
for (const name of Object.keys(exportsOfThis)) {
  const value = exportsOfThis[name]
  Object.defineProperty(exportsOfThis, name, { value, writable: true, enumerable: true, configurable: true })
}`,
          map: null,
        }
      : undefined,
}

export default defineConfig({
  plugins: [plainExports],
  resolve: { conditions },
  ssr: { resolve: { conditions } },
  // The page is written with Preact.
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  test: {
    globalSetup: ['test/temporary-folder.ts'],
    setupFiles: ['test/setup.ts'],
    pool: 'threads',
    maxWorkers: 2,
    sequence: { sequencer: SlowFirst },
    // Only to end a test that hangs. On a busy machine the longest take many minutes.
    testTimeout: 3_600_000,
    hookTimeout: 3_600_000,
    projects: [
      {
        extends: true,
        test: {
          name: 'shared',
          include: [ALL],
          exclude: [LONG, OF_USERS, ...ALONE],
          // The files share threads and what they import. That halves the time.
          isolate: false,
        },
      },
      {
        extends: true,
        test: {
          name: 'long',
          include: [LONG, ...ALONE],
          exclude: ['node_modules/**'],
          globalSetup: [FURTHER_PACKAGES],
        },
      },
      {
        extends: true,
        test: {
          name: 'others',
          include: SAMPLED,
          globalSetup: [FURTHER_PACKAGES],
          isolate: false,
          env: { LOCKSIM_CASES: 'others' },
        },
      },
    ],
    coverage: {
      provider: 'v8',
      include: ['{sim,algorithms,checkers,runs,bin}/**/*.ts'],
      exclude: ['**/*.test.ts'],
    },
  },
})
