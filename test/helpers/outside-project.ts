/** A project outside this repository in which locksim is installed from its tarball, without a network. */

import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { PACKAGE_FOLDER } from '../../runs/files/version.ts'
import { neededBy } from './needed-packages.ts'

const ROOT = join(import.meta.dirname, '../..')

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
  /** Runs a program in the project; `node` is the current Node. */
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

/** The environment without the variables that npm and vitest set for this repository. */
const plainEnvironment = (): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(npm_|vitest|vite_|node_env|force_color)/i.test(name),
    ),
  ),
  NO_COLOR: '1',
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

/**
 * Packs locksim and installs it into an empty project, with its dependencies. These are copied from this repository, so
 * the test needs neither a network nor a cache. The built `dist` is packed.
 *
 * @param installed packages that the project uses itself
 */
export const outsideProject = (installed: readonly string[] = []): OutsideProject => {
  const above = mkdtempSync(join(tmpdir(), 'locksim-outside-'))
  const folder = join(above, 'project')
  mkdirSync(folder)
  const exec = (program: string, ...words: readonly string[]): Ended =>
    program === 'node'
      ? execute(folder, process.execPath, words, false)
      : // On Windows npm and npx are scripts that need a shell.
        execute(folder, program, words, process.platform === 'win32')
  const write = (path: string, text: string): void => writeFileSync(join(folder, path), text)

  write('package.json', '{ "name": "outside", "private": true, "type": "module" }\n')
  // Without scripts: they would build again and delete files that other tests use.
  const written = succeeded(
    'npm pack',
    exec('npm', ...['pack', '--json', '--ignore-scripts', '--pack-destination', above, ROOT]),
  )
  const [tarball] = JSON.parse(written) as readonly {
    readonly filename: string
    readonly files: readonly PackedFile[]
  }[]
  const modules = join(folder, 'node_modules')
  mkdirSync(join(modules, 'locksim'), { recursive: true })
  succeeded(
    'tar',
    exec(
      'tar',
      ...['-xzf', join(above, tarball?.filename ?? '')],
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
    packed: tarball?.files ?? [],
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
