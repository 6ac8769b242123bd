/** The workflow for GitHub Actions that `new --ci` writes. */

import { commandLine } from '../plan/repeat.ts'

/** How a project installs its packages, by its lock file. */
export const INSTALL_BY_LOCK_FILE = {
  'package-lock.json': 'npm ci',
  'pnpm-lock.yaml': 'corepack enable && pnpm install --frozen-lockfile',
  'yarn.lock': 'corepack enable && yarn install --frozen-lockfile',
} as const

/** The project that a workflow checks. Its paths have forward slashes. */
export interface CheckedProject {
  /** Where the commands run, from the root of the repository; empty for the root. */
  readonly directory: string
  /** The folder of the counterexamples, from there. */
  readonly folder: string
  /** Its lock file, with its folder from the root of the repository; undefined if it has none. */
  readonly lockFile:
    { readonly name: keyof typeof INSTALL_BY_LOCK_FILE; readonly directory: string } | undefined
}

const REPORTS = ['--github', '--junit', 'locks.xml', '--sarif', 'locks.sarif', '--html', 'locks']

/** Text as a value in YAML. */
const scalar = (text: string): string =>
  /^\w[\w ./&*-]*$/.test(text) ? text : JSON.stringify(text)

const step = (command: string, directory: string): string =>
  `- run: ${scalar(command)}${directory === '' ? '' : `\n        working-directory: ${scalar(directory)}`}`

/** The text of the workflow. */
export const workflowTemplate = ({ directory, folder, lockFile }: CheckedProject): string => {
  // The action looks for a lock file in the root, and asks a package manager that is not installed yet.
  const canCache = lockFile?.name === 'package-lock.json' && lockFile.directory === ''
  const install = lockFile === undefined ? 'npm install' : INSTALL_BY_LOCK_FILE[lockFile.name]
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
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          ${canCache ? 'cache: npm' : 'package-manager-cache: false'}
      ${step(install, lockFile?.directory ?? directory)}
      ${step(commandLine(['check', folder, ...REPORTS]), directory)}
      - uses: actions/upload-artifact@v4
        if: \${{ !cancelled() }}
        with:
          name: locks
          path: ${scalar(directory === '' ? 'locks*' : `${directory}/locks*`)}
          if-no-files-found: ignore
`
}
