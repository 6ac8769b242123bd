/** The lock files of npm name nothing that it would warn about, and work with any registry. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'

interface LockedPackage {
  readonly resolved?: string
  readonly deprecated?: string
  readonly hasInstallScript?: boolean
}

const jsonOf = (...path: readonly string[]): unknown =>
  JSON.parse(readFileSync(join(import.meta.dirname, '../..', ...path), 'utf8'))

describe.each(['.', '.ci/packages', '.ci/stryker'])('the lock file in %s', (folder) => {
  const namesOf = (matches: (locked: LockedPackage) => boolean): readonly string[] => {
    const { packages } = jsonOf(folder, 'package-lock.json') as {
      packages: Record<string, LockedPackage>
    }
    return Object.entries(packages)
      .filter(([, locked]) => matches(locked))
      .map(([path]) => path.replace(/.*node_modules\//, ''))
  }

  it('has no deprecated package', () => {
    expect(namesOf(({ deprecated }) => deprecated !== undefined)).toEqual([])
  })

  it('has no install script that package.json neither allows nor denies', () => {
    const { allowScripts = {} } = jsonOf(folder, 'package.json') as { allowScripts?: object }
    const scripted = namesOf(({ hasInstallScript }) => hasInstallScript === true)
    expect(scripted.filter((name) => !(name in allowScripts))).toEqual([])
  })

  it('names no registry', () => {
    expect(namesOf(({ resolved = '' }) => resolved.includes('://'))).toEqual([])
  })
})
