/** The workflow that `new --ci` writes, for different projects. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { shardsIn, workflowTemplate } from './workflow-template.ts'

const NPM = { name: 'package-lock.json', directory: '' } as const

describe('the workflow', () => {
  it('is the one that this repository uses', () => {
    const ours = readFileSync(
      join(import.meta.dirname, '../../../.github/workflows/locks.yml'),
      'utf8',
    )
    expect(workflowTemplate({ directory: '', folder: 'test/corpus', lockFile: NPM })).toBe(ours)
  })

  it('installs in the root of a workspace, and checks in the package', () => {
    const lockFile = { name: 'pnpm-lock.yaml', directory: '' } as const
    const text = workflowTemplate({ directory: 'apps/api', folder: 'found', lockFile })
    expect(text).toContain('pnpm install --frozen-lockfile\n      - uses: actions/cache')
    expect(text).toContain('--html locks --cache\n        working-directory: apps/api\n')
    expect(text).toContain(' apps/api/locks.xml\n')
    expect(text).not.toContain('cache: npm')
  })

  it('has a job and an artifact for each shard, and lets all of them finish', () => {
    const text = workflowTemplate({ directory: '', folder: 'found', lockFile: NPM }, 3)
    expect(text).toContain(
      '\n    strategy:\n      fail-fast: false\n      matrix:\n        shard: [1, 2, 3]\n    steps:\n',
    )
    expect(text).toContain('check found --shard ${{ matrix.shard }}/3 --github')
    expect(text).toContain(' name: locks-${{ matrix.shard }}\n')
    expect(shardsIn(text)).toBe(3)
  })

  it('does not use npm ci without a lock file', () => {
    const text = workflowTemplate({ directory: '', folder: 'found', lockFile: undefined })
    expect(text).toContain('- run: npm install\n')
  })

  it('quotes a folder for the shell and for YAML', () => {
    const text = workflowTemplate({ directory: '', folder: 'a #1', lockFile: NPM })
    expect(text).toContain(`- run: "npx --no locksim check 'a #1' --github`)
  })
})
