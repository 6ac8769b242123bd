/** Builds a clone when npm installs, links or packs it. */
import { execSync } from 'node:child_process'
import { existsSync } from 'node:fs'

/** The file that a build writes last. */
const LAST_FILE = 'dist/bundle/site/run.html'

// The first `npx locksim` in a clone links it into the cache of npx, right after `npm ci` has built it.
const isBuiltForNpx = process.env.npm_command === 'exec' && existsSync(LAST_FILE)
if (!isBuiltForNpx) execSync('npm run build', { stdio: 'inherit' })
