/** Builds `dist/`. With `--if-stale`, only if the last build was made from other files than today's. */
import { execSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { digestOfSources, isBuiltFrom, markBuiltFrom } from './sources.mjs'

// Taken first, so that an edit during the build leaves it stale.
const digest = digestOfSources()

if (process.argv.includes('--if-stale')) {
  if (isBuiltFrom(digest)) process.exit(0)
  console.error('Building locksim, because dist/ is missing or was built from other sources.')
}

rmSync('dist', { recursive: true, force: true })
try {
  // Each checker would infer the same types for the declarations. With GOGC, the compiler collects garbage less often.
  execSync('tsc -p tsconfig.build.json --checkers 1', {
    stdio: 'inherit',
    env: { GOGC: '400', ...process.env },
  })
} catch {
  // The compiler has printed its errors.
  process.exit(1)
}
await import('./declarations.mjs')
await import('./bundle.mjs')
await import('../dist/docs/generate/site.js')
markBuiltFrom(digest)
