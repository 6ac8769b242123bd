/** Reads the packages that docs/real-code/supported.md names, and those that the tests install. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readManifest } from '../../../runs/files/manifest.ts'

const ROOT = join(import.meta.dirname, '../../..')

/** The page up to its first section, and the section "Packages". */
export const [TABLE = '', PACKAGES = ''] = readFileSync(
  join(ROOT, 'docs/real-code/supported.md'),
  'utf8',
).split(/^## /m)

/** Each version in words such as "`postgres` 3 and 4". */
export const packagesIn = (text: string) =>
  [...text.matchAll(/`([^`\s]+)`\s+(\d[\w.-]*\b(?:\s+and\s+\d[\w.-]*\b)?)/g)].flatMap(
    ([, name = '', versions = '']) =>
      versions.split(/\s+and\s+/).map((version) => ({ name, version })),
  )

const declared = ['package.json', '.ci/packages/package.json'].flatMap((file) => {
  const { dependencies, devDependencies } = readManifest(join(ROOT, file))
  return Object.entries({ ...dependencies, ...devDependencies })
})

/** The versions of a package that the tests install, each with its name in `node_modules`, such as `redlock4`. */
export const testedVersions = (name: string) =>
  declared.flatMap(([alias, range]) => {
    const [, real = alias, version = range] = /^npm:(.+)@(.+)$/.exec(range) ?? []
    return real === name ? [{ alias, version }] : []
  })
