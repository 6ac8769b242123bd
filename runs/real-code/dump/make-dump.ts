/** Lets PGlite build the tables of a module in a child process, and writes the dump. */

import { fork } from 'node:child_process'
import { existsSync, realpathSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { countOf } from '#checkers'
import { relativeReference } from '../../files/module-path.ts'
import { writeWhole } from '../../files/text-file.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { isScript } from '../../engine/plan/reference.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { refuseMissing } from '../../user-code/load/load-locks.ts'
import { isDump } from '../adapter/migrations/dump-file.ts'
import type { DumpSource } from '../adapter/migrations/dump-file.ts'
import { missingPglite } from './pglite.ts'
import { checkPrismaEngine } from './prisma-sql.ts'

export interface DumpTask {
  /** The absolute path of the module. */
  readonly module: string
  /** With paths from the folder of the module. By default it follows from the setting `migrations`. */
  readonly source?: DumpSource
}

interface MadeDump {
  /** Its absolute path. */
  readonly file: string
  readonly text: string
  readonly source: DumpSource
  readonly tables: readonly string[]
  /** Whether the code has asked for a `.env` file, and got an empty one. */
  readonly wantsEnvFile: boolean
  /** Whether the module names it already. */
  readonly isNamed: boolean
}

export type DumpAnswer = MadeDump | { readonly failure: string }

/** Optimising the code of PGlite takes longer than to run it once. */
export const V8_FLAGS = ['--liftoff', '--no-wasm-tier-up', '--no-wasm-dynamic-tiering']
export const EMPTY_ENV =
  '`.env` files are empty while a dump is built, so that no secret gets into it. If the code needs a variable, give it a made-up value in `locksim.env`.'
const MINUTES_MAX = 10
const OUTPUT_MAX = 2_000

/** `bank.schema.sql` for `bank.sim.ts`. */
export const dumpBeside = (module: string): string => {
  const [name, ...more] = basename(module).split('.').slice(0, -1)
  return join(
    dirname(module),
    [name, ...more.filter((one) => one !== 'sim'), 'schema.sql'].join('.'),
  )
}

const askChild = (task: DumpTask, signal: AbortSignal | undefined): Promise<DumpAnswer> =>
  new Promise((done, fail) => {
    const child = fork(fileURLToPath(new URL('./dump-child.js', import.meta.url)), {
      execArgv: V8_FLAGS,
      env: { ...process.env, TZ: 'UTC' },
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      timeout: MINUTES_MAX * 60_000,
      killSignal: 'SIGKILL',
      signal,
    })
    let output = ''
    child.stderr?.on('data', (text) => void (output = (output + String(text)).slice(-OUTPUT_MAX)))
    child.on('message', (answer) => done(answer as DumpAnswer)).on('error', fail)
    child.on('close', () =>
      done({
        failure: child.killed
          ? `PGlite did not end within ${MINUTES_MAX} minutes; does a migration or the module have an endless loop?`
          : `the process of PGlite ended early; it needs about 1 GB of memory\n${output.trim()}`,
      }),
    )
    child.send(task)
  })

/**
 * Writes nothing.
 *
 * @throws InputError if PGlite is missing, or the source fails in it
 */
export const makeDump = async (task: DumpTask, signal?: AbortSignal): Promise<MadeDump> => {
  const { module, source } = task
  if (source?.from === 'prisma')
    for (const path of source.paths) checkPrismaEngine(resolve(dirname(module), path))
  const install = missingPglite(module)
  if (install !== undefined)
    throw new InputError(
      `a dump needs PGlite, which is not installed. Run \`${install}\`, ${source === undefined ? '' : 'delete the module, '}and try again`,
    )
  const answer = await askChild(task, signal)
  if ('failure' in answer) throw new InputError(answer.failure)
  return answer
}

/** @throws InputError if its file is one of the user */
export const saveDump = ({ file, text }: MadeDump): void => {
  if (existsSync(file) && !isDump(file))
    throw new InputError(
      `${relativeReference(file)} exists, and is not a dump of locksim; rename it, so that the dump can have that name`,
    )
  writeWhole(file, text)
}

const COUNTED = {
  migrations: 'the migrations in',
  entities: 'the entities in',
  prisma: 'the models in',
}
const PATHS_SHOWN = 3

/** What a dump has, as a sentence without its end. */
export const dumpWords = ({ file, source, tables }: MadeDump): string => {
  const paths = source.paths.filter((path) => !path.startsWith('!'))
  const shown = paths
    .slice(0, PATHS_SHOWN)
    .map((path) => relativeReference(resolve(dirname(file), path)))
  const more = paths.length > PATHS_SHOWN ? ` and ${paths.length - PATHS_SHOWN} more` : ''
  return `${countOf(tables.length, 'table')}, which PGlite built from ${COUNTED[source.from]} ${shown.join(', ')}${more}`
}

/** `new --dump`: writes or refreshes the dump of a module, and leaves the module as it is. */
export const createDump = async (path: string, signal?: AbortSignal) => {
  const module = resolve(path)
  refuseMissing(path, module)
  if (!isScript(module))
    throw new InputError(
      `${path} is not a module; --dump takes the module whose \`migrations\` name the dump or the migrations, such as ./bank.sim.ts`,
    )
  const made = await makeDump({ module: realpathSync.native(module) }, signal)
  saveDump(made)
  const setting = `migrations: '${relativeReference(made.file, dirname(realpathSync.native(module)))}'`
  const change =
    made.source.from === 'entities'
      ? `add \`${setting}\` to the export \`locksim\``
      : `replace the setting \`migrations\` with \`${setting}\``
  return {
    file: relativeReference(made.file),
    steps: [
      `It has ${dumpWords(made)}.`,
      ...(made.wantsEnvFile ? [EMPTY_ENV] : []),
      ...(made.isNamed ? [] : [`In ${path}, ${change}.`]),
    ],
    next: [commandLine(['fuzz', path])],
  }
}
