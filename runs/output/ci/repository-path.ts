/** Paths as readers in CI expect them: GitHub and GitLab know a file only by its path in the repository. */

import { existsSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, resolve } from 'node:path'
import { cwd, env } from 'node:process'
import { slashed } from '../../files/module-path.ts'

/**
 * The root of the repository that contains the current folder. GitHub's checkout has no `.git` if Git is not installed, and
 * is then the workspace. Outside of a repository it is the current folder.
 */
const repositoryRoot = (current: string): string => {
  for (let folder = current; ; folder = dirname(folder)) {
    if (existsSync(join(folder, '.git')) || folder === env['GITHUB_WORKSPACE']) return folder
    if (dirname(folder) === folder) return current
  }
}

/** The path in the repository, with forward slashes. A file outside of it keeps its absolute path. */
export const inRepository = (path: string, current: string = cwd()): string => {
  const absolute = resolve(current, path)
  const seen = relative(repositoryRoot(current), absolute)
  return slashed(/^\.\.(?:[\\/]|$)/.test(seen) || isAbsolute(seen) ? absolute : seen)
}
