/** The workflow for GitHub Actions that `new --ci` writes. */

import { posix } from 'node:path'
import { InputError } from '../../engine/plan/errors.ts'
import { posixWord } from '../../engine/plan/shell.ts'

/** How a project installs its packages and adds one, by its lock file. */
export const PACKAGE_MANAGERS = {
  'package-lock.json': { install: 'npm ci', add: 'npm install -D' },
  'pnpm-lock.yaml': {
    install: 'corepack enable && pnpm install --frozen-lockfile',
    add: 'pnpm add -D',
  },
  'yarn.lock': { install: 'corepack enable && yarn install --frozen-lockfile', add: 'yarn add -D' },
} as const

/** The project that a workflow checks. Its paths have forward slashes. */
export interface CheckedProject {
  /** Where the commands run, from the root of the repository; empty for the root. */
  readonly directory: string
  /** The folder of the counterexamples, from there. */
  readonly folder: string
  /** Its lock file, with its folder from the root of the repository; undefined if it has none. */
  readonly lockFile:
    | { readonly name: keyof typeof PACKAGE_MANAGERS; readonly directory: string }
    | undefined
}

const REPORTS = '--github --junit locks.xml --sarif locks.sarif --html locks'
const REPORT_PATHS = ['locks', 'locks.xml', 'locks.sarif']

/** Text as a value in YAML. */
const scalar = (text: string): string => (/^\w[\w ./&-]*$/.test(text) ? text : JSON.stringify(text))

const step = (command: string, directory: string): string =>
  `- run: ${scalar(command)}${directory === '' ? '' : `\n        working-directory: ${scalar(directory)}`}`

/** The usual `prisma.config.ts` needs this variable, although the command does not connect. */
const generatorStep = (command: string, directory: string): string => `
      ${step(command, directory)}
        env:
          DATABASE_URL: postgresql://localhost/unused`

/** The commands of such steps in the text of a workflow. */
export const generatorsIn = (workflow: string): readonly string[] =>
  workflow.match(/(?<=- run: )npx --no prisma generate.*/g) ?? []

/** It follows the installation, which empties `node_modules`. An entry cannot be replaced, so each commit saves its own. */
const cacheStep = (directories: readonly string[], name: string): string => `
      - uses: actions/cache@v6
        with:
          path: |
            ${[...new Set(directories)].map((one) => posix.join(one, 'node_modules/.cache/locksim')).join('\n            ')}
          key: ${name}-\${{ github.sha }}
          restore-keys: ${name}-`

/** GitHub's limit for the jobs of a matrix. */
export const SHARDS_MAX = 256

/** What shards add to a workflow. Without `fail-fast: false`, the first red shard would cancel the others. */
const matrixOf = (shards: number) =>
  shards === 1
    ? { strategy: '', flag: '', artifact: 'locks' }
    : {
        strategy: `
    strategy:
      fail-fast: false
      matrix:
        shard: [${Array.from({ length: shards }, (_, index) => index + 1).join(', ')}]`,
        flag: ` --shard \${{ matrix.shard }}/${shards}`,
        artifact: 'locks-${{ matrix.shard }}',
      }

/** The number of shards in the text of a workflow. */
export const shardsIn = (workflow: string): number =>
  Number(/--shard \$\{\{ matrix\.shard \}\}\/(\d{1,3})\b/.exec(workflow)?.[1] ?? 1)

/**
 * The text of the workflow. Without `--no`, npx would download any package called locksim if the project lacks it.
 *
 * @throws InputError for a folder whose name would be code in it
 */
export const workflowTemplate = (
  { directory, folder, lockFile }: CheckedProject,
  shards = 1,
  generators: readonly string[] = [],
  hasCache = true,
): string => {
  const unsafe = [directory, folder, ...generators].find((path) => /\$\{\{|[\r\n]/.test(path))
  if (unsafe !== undefined) {
    throw new InputError(
      `GitHub would evaluate the name of the folder ${JSON.stringify(unsafe)} in a workflow; use a folder without "\${{" and line breaks. Nothing was written`,
    )
  }
  // The action looks for a lock file in the root, and asks a package manager that is not installed yet.
  const canCache = lockFile?.name === 'package-lock.json' && lockFile.directory === ''
  const install = lockFile === undefined ? 'npm install' : PACKAGE_MANAGERS[lockFile.name].install
  const { strategy, flag, artifact } = matrixOf(shards)
  const cache = hasCache ? cacheStep([lockFile?.directory ?? directory, directory], artifact) : ''
  return `name: locks
on:
  push:
    branches: [main, master]
  pull_request:
permissions:
  contents: read
concurrency:
  group: locks-\${{ github.ref }}
  cancel-in-progress: true
jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 10${strategy}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          ${canCache ? 'cache: npm' : 'package-manager-cache: false'}
      ${step(install, lockFile?.directory ?? directory)}${generators.map((command) => generatorStep(command, directory)).join('')}${cache}
      ${step(`npx --no locksim check ${posixWord(folder)}${flag} ${REPORTS}${hasCache ? ' --cache' : ''}`, directory)}
      - uses: actions/upload-artifact@v7
        if: \${{ !cancelled() }}
        with:
          name: ${artifact}
          path: |
            ${REPORT_PATHS.map((path) => posix.join(directory, path)).join('\n            ')}
          if-no-files-found: ignore
`
}
