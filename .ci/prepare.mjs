/**
 * Builds a clone before npm packs it, and first installs its packages if they are missing.
 *
 * package.json has no script `prepare`: npm warns about it in every project that installs locksim, and `npx` runs it in a
 * clone while other commands use the build. `postprepare` runs only after `npm ci` and `npm install` in a clone, which
 * includes the clone that npm makes for a git dependency.
 */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'

const isInstalled = existsSync('node_modules/typescript')
// The options of `npm pack` are passed on in the environment, so those that prevent an installation are reset.
const command = isInstalled ? 'npm run build' : 'npm ci --include=dev --no-dry-run'
if (!isInstalled) console.error('Installing the tools that build locksim. This takes a minute.')
// Standard output is for the name of the tarball.
const { status } = spawnSync(command, { shell: true, stdio: ['ignore', 2, 2] })
if (status !== 0) {
  console.error(`locksim could not be built. Run "npm ci" in ${process.cwd()}, then try again.`)
  process.exitCode = 1
}
