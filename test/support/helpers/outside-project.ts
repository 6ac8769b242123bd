/** A project outside this repository in which locksim is installed from its tarball, without a network. */

import { spawnSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { inject } from 'vitest'
import { writeWhole } from '../../../runs/files/text-file.ts'
import { PACKAGE_FOLDER } from '../../../runs/files/version.ts'
import { neededBy } from './needed-packages.ts'

const ROOT = join(import.meta.dirname, '../../..')

/** The result of a command. */
export interface Ended {
  readonly status: number | null
  readonly out: string
  readonly err: string
}

/** A file of a tarball. */
interface PackedFile {
  readonly path: string
  readonly mode: number
}

export interface OutsideProject {
  readonly folder: string
  /** The files in the tarball of locksim. */
  readonly packed: readonly PackedFile[]
  /** Runs a program in the project; `node` is the installed Node. */
  exec(program: string, ...words: readonly string[]): Ended
  /** Runs a command line in a shell. */
  shell(line: string): Ended
  /** Runs the TypeScript compiler of this repository. */
  tsc(...words: readonly string[]): Ended
  /** Runs the vitest of this repository on a file of the project. */
  vitest(path: string): Ended
  write(path: string, text: string): void
  remove(): void
}

/** `.ci/run` runs the long tests on a newer Node, which is faster. The packed product is still tested on the installed one. */
const INSTALLED_NODE = process.env['LOCKSIM_INSTALLED_NODE'] ?? process.execPath

/** The environment without the variables that npm and vitest set for this repository. */
const plainEnvironment = (): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(npm_|vitest|vite_|node_env|force_color)/i.test(name),
    ),
  ),
  NO_COLOR: '1',
  ...(INSTALLED_NODE !== process.execPath && {
    PATH: `${dirname(INSTALLED_NODE)}${delimiter}${process.env['PATH']}`,
  }),
})

export const execute = (
  cwd: string,
  program: string,
  words: readonly string[],
  shell: boolean,
): Ended => {
  const { status, stdout, stderr, error } = spawnSync(program, words, {
    cwd,
    encoding: 'utf8',
    env: plainEnvironment(),
    shell,
  })
  if (error !== undefined) throw error
  return { status, out: stdout, err: stderr }
}

const succeeded = (what: string, { status, out, err }: Ended): string => {
  if (status !== 0) throw new Error(`${what} ended with ${status}:\n${out}\n${err}`)
  return out
}

/** Packs the built `dist`, unless another file of this test run has. */
const packOnce = (): { readonly path: string; readonly files: readonly PackedFile[] } => {
  const listing = join(inject('temporaryFolder'), 'packed.json')
  if (!existsSync(listing)) {
    const folder = mkdtempSync(join(inject('temporaryFolder'), 'packed-'))
    // Without scripts: they would build again and delete files that other tests use.
    const words = ['pack', '--json', '--ignore-scripts', ROOT]
    const [{ filename, files }] = JSON.parse(
      succeeded('npm pack', execute(folder, 'npm', words, process.platform === 'win32')),
    )
    writeWhole(listing, JSON.stringify({ path: join(folder, filename), files }))
  }
  return JSON.parse(readFileSync(listing, 'utf8'))
}

/**
 * Installs the packed locksim into an empty project, with its dependencies. These are copied from this repository, so
 * the test needs neither a network nor a cache.
 *
 * @param installed packages that the project uses itself
 */
export const outsideProject = (installed: readonly string[] = []): OutsideProject => {
  const above = mkdtempSync(join(tmpdir(), 'locksim-outside-'))
  const folder = join(above, 'project')
  mkdirSync(folder)
  const exec = (program: string, ...words: readonly string[]): Ended =>
    program === 'node'
      ? execute(folder, INSTALLED_NODE, words, false)
      : // On Windows npm and npx are scripts that need a shell.
        execute(folder, program, words, process.platform === 'win32')
  const write = (path: string, text: string): void => writeFileSync(join(folder, path), text)

  write('package.json', '{ "name": "outside", "private": true, "type": "module" }\n')
  const tarball = packOnce()
  const modules = join(folder, 'node_modules')
  mkdirSync(join(modules, 'locksim'), { recursive: true })
  succeeded(
    'tar',
    exec(
      'tar',
      ...['-xzf', tarball.path],
      ...['-C', join(modules, 'locksim'), '--strip-components', '1'],
    ),
  )
  const further = installed.flatMap((name) => [name, ...neededBy(join(ROOT, 'node_modules', name))])
  for (const name of new Set([...neededBy(PACKAGE_FOLDER), 'vitest', ...further])) {
    mkdirSync(dirname(join(modules, name)), { recursive: true })
    symlinkSync(join(ROOT, 'node_modules', name), join(modules, name), 'junction')
  }
  // Only creates the link to the command, for `npx`.
  succeeded('npm rebuild', exec('npm', 'rebuild', '--ignore-scripts', 'locksim'))
  return {
    folder,
    packed: tarball.files,
    exec,
    shell: (line) => execute(folder, line, [], true),
    tsc: (...words) => exec('node', join(ROOT, 'node_modules/typescript/bin/tsc'), ...words),
    vitest: (path) =>
      exec(
        'node',
        join(ROOT, 'node_modules/vitest/vitest.mjs'),
        // The default of 5 s is too short on a busy machine.
        ...['run', path, '--testTimeout', '0'],
      ),
    write,
    remove: () => rmSync(above, { recursive: true, force: true }),
  }
}
