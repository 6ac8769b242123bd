/** Lists what a release still lacks. `npm publish` runs this, and stops here unless it is a dry run. */
import { readFileSync } from 'node:fs'

const { version, ...manifest } = JSON.parse(readFileSync('package.json', 'utf8'))
const missing = [
  ...['repository', 'homepage', 'bugs']
    .filter((field) => manifest[field] === undefined)
    .map((field) => `package.json: the field "${field}"`),
  ...(readFileSync('CHANGELOG.md', 'utf8').includes(`\n## ${version}`)
    ? []
    : [`CHANGELOG.md: a section "## ${version}"`]),
  ...(readFileSync('runs/commands/new/install.ts', 'utf8').includes('IS_PUBLISHED: boolean = true')
    ? []
    : ['runs/commands/new/install.ts: IS_PUBLISHED = true']),
]
if (missing.length > 0) {
  console.error(`Missing for a release of ${version}, see "Publishing" in CONTRIBUTING.md:`)
  for (const line of missing) console.error(`  ${line}`)
  if (process.env.npm_config_dry_run !== 'true') process.exitCode = 1
}
