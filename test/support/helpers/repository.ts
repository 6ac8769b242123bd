/** A Git repository in a temporary folder, for tests of `diff`. */

import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'

/** A repository with the branch `main`. */
export interface Repository {
  readonly root: string
  /** Runs Git, and returns what it prints. */
  git(...words: readonly string[]): string
  /** Writes files by their path in the repository, and returns the path of the first. */
  write(files: Readonly<Record<string, string>>): string
  /** Commits everything. */
  commit(): void
  remove(): void
}

/** Creates an empty repository. */
export const openRepository = (): Repository => {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'locksim-repository-')))
  const git = (...words: readonly string[]): string =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.org', ...words], {
      cwd: root,
      encoding: 'utf8',
      stdio: 'pipe',
    })
  git('init', '--quiet', '--initial-branch', 'main')
  return {
    root,
    git,
    write(files) {
      const paths = Object.entries(files).map(([name, text]) => {
        const path = join(root, name)
        mkdirSync(dirname(path), { recursive: true })
        writeFileSync(path, text)
        return path
      })
      return paths[0] ?? root
    },
    commit() {
      git('add', '--all')
      git('commit', '--quiet', '--message', 'change')
    },
    remove: () => rmSync(root, { recursive: true, force: true }),
  }
}
