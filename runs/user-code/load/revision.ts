/** Versions of a module in the Git history of its project. */

import { execFileSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { env } from 'node:process'
import { algorithms } from '#algorithms'
import { OWNER, removeLeftovers } from '../../files/leftovers.ts'
import { relativeReference } from '../../files/module-path.ts'
import { didYouMean, InputError } from '../../engine/plan/errors.ts'
import { isPathReference, splitReference } from '../../engine/plan/reference.ts'

/** A module as it was in a revision, in a temporary folder. */
export interface OldVersion {
  /** The path of the module, with its export if the user named one. */
  readonly reference: string
  /** Replaces paths in the temporary folder by the current ones, with `prefix` in front. */
  readonly named: (text: string, prefix: string) => string
  /** Deletes the folder. */
  readonly remove: () => void
}

/** `main:./my-lock.ts`, but not `C:\my-lock.ts`. */
const WITH_REVISION = /^([^:\s][^:\s]+):(.+)$/

/** The revision and the path in a reference such as `main:./my-lock.ts`; undefined for any other reference. */
export const splitRevision = (
  reference: string,
): { readonly revision: string; readonly path: string } | undefined => {
  const [, revision, path] = WITH_REVISION.exec(reference) ?? []
  return revision === undefined || path === undefined || !isPathReference(path)
    ? undefined
    : { revision, path }
}

/** Set by Git for hooks. They would select another repository or index. */
const OF_HOOKS = ['GIT_DIR', 'GIT_WORK_TREE', 'GIT_INDEX_FILE', 'GIT_PREFIX'] as const

const ENVIRONMENT = {
  ...env,
  ...Object.fromEntries(OF_HOOKS.map((name) => [name, undefined])),
  LC_ALL: 'C',
  // Nothing is written to the repository, and no large files are downloaded.
  GIT_OPTIONAL_LOCKS: '0',
  GIT_LFS_SKIP_SMUDGE: '1',
}

/** Runs Git; a failure is described in its own words. */
const git = (
  folder: string,
  words: readonly string[],
  { index, input }: { readonly index?: string; readonly input?: string } = {},
): string => {
  try {
    return execFileSync('git', ['-C', folder, ...words], {
      encoding: 'utf8',
      maxBuffer: Infinity,
      stdio: 'pipe',
      env: index === undefined ? ENVIRONMENT : { ...ENVIRONMENT, GIT_INDEX_FILE: index },
      ...(input === undefined ? {} : { input }),
    })
  } catch (error) {
    const { code, stderr = '' } = error as { readonly code?: string; readonly stderr?: string }
    if (code === 'ENOENT') throw new InputError('cannot run git; is it installed?')
    throw new InputError(stderr.trim().replace(/^fatal: /, ''))
  }
}

/** The output of Git; undefined if it fails. */
export const tryGit = (folder: string, words: readonly string[]): string | undefined => {
  try {
    return git(folder, words)
  } catch {
    return undefined
  }
}

/** What may be meant by a revision that does not exist. */
const NAMES = algorithms.map(({ name }) => name)

const NAME_A_COPY = 'name a file with the old version'

const commitOf = (root: string, revision: string): string => {
  const found = tryGit(root, ['rev-parse', '--verify', '--quiet', `${revision}^{commit}`])
  if (found !== undefined) return found.trim()
  if (tryGit(root, ['rev-list', '--all', '--max-count=1']) === '') {
    throw new InputError(
      `there is no commit in this repository yet; commit the lock before you change it, or ${NAME_A_COPY}`,
    )
  }
  const isShallow = tryGit(root, ['rev-parse', '--is-shallow-repository'])?.trim() === 'true'
  throw new InputError(
    `there is no Git revision "${revision}"${didYouMean(revision, NAMES)}${
      isShallow
        ? ': this clone has only part of the history; `git fetch --unshallow` gets the rest, in GitHub Actions the option `fetch-depth: 0` of actions/checkout'
        : ''
    }`,
  )
}

/** The name of a file in this commit, if it was renamed since. */
const earlierName = (root: string, commit: string, file: string): string | undefined => {
  const renamed = git(root, ['diff', '--name-status', '-z', '-M', '--diff-filter=R', commit])
  const words = renamed.split('\0')
  const index = words.findIndex((word, at) => at % 3 === 2 && word === file)
  return words[index - 1]
}

/** Larger files are no code. */
const BYTES_MAX = 1 << 20

/** The files of a commit that may be code, relative to the root of the repository. */
const filesIn = (root: string, commit: string): readonly string[] =>
  git(root, ['ls-tree', '-r', '-l', '-z', '--full-tree', commit])
    .split('\0')
    .flatMap((entry) => {
      const [, bytes, file] = /^\d+ blob \w+ +(\d+)\t([^]+)$/.exec(entry) ?? []
      return file === undefined || Number(bytes) > BYTES_MAX ? [] : [file]
    })

/** The root of a repository, and a copy of its files. */
interface Copy {
  readonly root: string
  readonly copy: string
}

/**
 * Links the packages that are installed in a folder. Packages of the repository itself, which workspaces link there, are
 * taken from the copy.
 */
const linkPackages = (from: string, to: string, { root, copy }: Copy): void => {
  mkdirSync(to, { recursive: true })
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const { name } = entry
    const [installed, linked] = [join(from, name), join(to, name)]
    if (entry.isFile() || name.startsWith('.') || existsSync(linked)) continue
    if (name.startsWith('@')) {
      linkPackages(installed, linked, { root, copy })
    } else if (existsSync(installed)) {
      const real = realpathSync(installed)
      const inside = relative(root, real)
      const isOwn = !inside.startsWith('..') && !inside.split(sep).includes('node_modules')
      symlinkSync(isOwn ? join(copy, inside) : real, linked, 'junction')
    }
  }
}

/** The nearest folder with installed packages, in this folder or above it. */
const packagesAbove = (folder: string): string | undefined => {
  const packages = join(folder, 'node_modules')
  if (existsSync(packages)) return packages
  return dirname(folder) === folder ? undefined : packagesAbove(dirname(folder))
}

/** Links the installed packages, which are not in Git, for the whole repository and for each package in it. */
const linkAllPackages = (files: readonly string[], { root, copy }: Copy): void => {
  const shared = packagesAbove(root)
  if (shared !== undefined) linkPackages(shared, join(copy, 'node_modules'), { root, copy })
  for (const file of files) {
    if (basename(file) !== 'package.json' || dirname(file) === '.') continue
    const packages = join(root, dirname(file), 'node_modules')
    if (existsSync(packages)) {
      linkPackages(packages, join(copy, dirname(file), 'node_modules'), { root, copy })
    }
  }
}

/** Replaces the paths in the copy by those in the repository, as seen from the current folder. */
const namedIn = ({ root, copy }: Copy): OldVersion['named'] => {
  const folders = [`${relativeReference(copy)}/`, `${copy}${sep}`]
  return (text, prefix) =>
    folders.reduce((before, folder) => {
      const [start = '', ...rest] = before.split(folder)
      const named = rest.map((part) =>
        part.replace(
          /^[^\s"'`:;,()#]*/,
          (path) => `${prefix}${relativeReference(join(root, path))}`,
        ),
      )
      return [start, ...named].join('')
    }, text)
}

const rootOf = (folder: string, revision: string): string => {
  try {
    return realpathSync(git(folder, ['rev-parse', '--show-toplevel']).replace(/\r?\n$/, ''))
  } catch (error) {
    const why = (error as Error).message
    throw new InputError(
      `cannot open "${revision}" as a Git revision: ${why}; without Git, ${NAME_A_COPY}`,
    )
  }
}

/** How the name of a temporary folder begins. */
const COPY = 'locksim-version-'

/**
 * Checks out the files of a revision into a temporary folder, which is deleted at the latest when the process ends, or by the
 * next one if it was killed. The repository does not change.
 *
 * @throws InputError if there is no such revision, or the module was not in it
 */
export const checkOut = (revision: string, reference: string): OldVersion => {
  const { path, exportName } = splitReference(reference)
  const file = resolve(path)
  const folder = dirname(file)
  const start = existsSync(folder) ? realpathSync(folder) : realpathSync('.')
  const root = rootOf(start, revision)
  const commit = commitOf(root, revision)
  const module = relative(
    root,
    existsSync(folder) ? join(realpathSync(folder), basename(file)) : file,
  )
  const inGit = module.replaceAll(sep, '/')
  if (tryGit(root, ['cat-file', '-e', `${commit}:${inGit}`]) === undefined) {
    const earlier = earlierName(root, commit, inGit)
    const hint =
      earlier === undefined
        ? `; commit it before you change the lock, or ${NAME_A_COPY}`
        : `; it was ${relativeReference(join(root, earlier))}, so write \`${revision}:${relativeReference(join(root, earlier))}\``
    throw new InputError(`${path} does not exist in ${revision}${hint}`)
  }
  removeLeftovers(tmpdir(), (name) => name.startsWith(COPY))
  const copy = realpathSync(mkdtempSync(join(tmpdir(), `${COPY}${OWNER}-`)))
  const remove = (): void => {
    rmSync(copy, { recursive: true, force: true })
    process.off('exit', remove)
  }
  process.on('exit', remove)
  try {
    // With an index of its own: `git worktree` would add an entry to the repository, and `git stash` would touch the user's files.
    const index = join(copy, '.git-index')
    const files = filesIn(root, commit)
    git(root, ['read-tree', commit], { index })
    git(root, ['checkout-index', '-z', '--stdin', `--prefix=${copy}/`], {
      index,
      input: files.join('\0'),
    })
    linkAllPackages(files, { root, copy })
  } catch (error) {
    remove()
    throw error
  }
  const found = join(copy, module)
  return {
    reference: exportName === undefined ? found : `${found}#${exportName}`,
    named: namedIn({ root, copy }),
    remove,
  }
}
