import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { nameOfIndex } from './index-name.ts'

/** The name for a file in the folder `app`, which has this `package.json`. */
const nameOf = (file: string, manifest: string): string => {
  const root = join(dirname(realModule({ 'other.txt': '' })), 'app')
  mkdirSync(root)
  writeFileSync(join(root, 'package.json'), manifest)
  return nameOfIndex(join(root, file))
}

describe('a lock in a file called index', () => {
  it.each(['index.js', 'src/index.ts', 'lib/index.js', 'dist/index.js'])(
    'has the name of its package in %s',
    (file) => expect(nameOf(file, '{ "name": "@acme/job-lock" }')).toBe('job-lock'),
  )

  it.each([
    '"main": "build/esm/index.js"',
    '"exports": { ".": { "import": "./build/esm/index.js" } }',
  ])('has the name of its package if it is the entry: %s', (entry) =>
    expect(nameOf('build/esm/index.js', `{ "name": "job-lock", ${entry} }`)).toBe('job-lock'),
  )

  it('has the name of its package if package.json has a byte order mark', () => {
    expect(nameOf('index.js', '\uFEFF{ "name": "job-lock" }')).toBe('job-lock')
  })

  it('has the name of its folder elsewhere', () => {
    const manifest = '{ "name": "shop", "exports": { "./locks": "./locks/index.js" } }'
    expect(nameOf('locks/index.js', manifest)).toBe('locks')
    expect(nameOf('src/_job locks/index.ts', manifest)).toBe('job-locks')
  })

  it.each(['{}', '{ broken', 'null'])(
    'has the name of the package’s folder if package.json is %s',
    (manifest) => expect(nameOf('src/index.js', manifest)).toBe('app'),
  )
})
