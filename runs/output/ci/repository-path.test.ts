import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest'
import { inRepository } from './repository-path.ts'

const root = realpathSync(mkdtempSync(join(tmpdir(), 'locksim-root-')))
const folder = join(root, 'services', 'locks')
mkdirSync(join(folder, 'own', '.git'), { recursive: true })
afterAll(() => rmSync(root, { recursive: true, force: true }))
afterEach(() => void vi.unstubAllEnvs())

describe('the path of a file for GitHub', () => {
  it('begins at the workspace, also if locksim runs in a folder below it', () => {
    vi.stubEnv('GITHUB_WORKSPACE', root)
    expect(inRepository('my-lock.ts', folder)).toBe('services/locks/my-lock.ts')
    expect(inRepository('../shared.ts', folder)).toBe('services/shared.ts')
  })

  it('begins at the repository if that was checked out into a folder of the workspace', () => {
    vi.stubEnv('GITHUB_WORKSPACE', root)
    expect(inRepository('src/..my-lock.ts', join(folder, 'own'))).toBe('src/..my-lock.ts')
  })

  it('is absolute for a file outside of the repository', () => {
    expect(inRepository('../shared.ts', join(folder, 'own'))).toBe(
      join(folder, 'shared.ts').replaceAll('\\', '/'),
    )
  })
})
