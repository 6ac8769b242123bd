/** Removes the declarations that no export of the package leads to: two thirds of them. */
import { execSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { resolve } from 'node:path'

const { exports, imports } = JSON.parse(readFileSync('package.json', 'utf8'))
const entries = Object.values({ ...exports, ...imports }).flatMap(({ types }) => types ?? [])
const listed = execSync(
  `tsc --ignoreConfig --listFilesOnly --module nodenext ${entries.join(' ')}`,
  { encoding: 'utf8' },
)
const needed = new Set(listed.split(/\r?\n/).map((path) => resolve(path)))
for (const name of readdirSync('dist', { recursive: true })) {
  const path = resolve('dist', name)
  if (path.endsWith('.d.ts') && !needed.has(path)) rmSync(path)
}
