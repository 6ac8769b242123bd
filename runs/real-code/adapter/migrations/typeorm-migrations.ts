/** Runs the migration classes of TypeORM in a simulated process, and returns the SQL that they send. */

import type { MigrationSession, ScriptPart } from '#migrations'
import { randomChoice, SimulationError } from '#sim'
import { readCode } from '../../../files/read-text.ts'
import { parseFile } from '../../../files/syntax-tree.ts'
import type { Loader } from '../../node/loader/modules.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { resolveImport } from '../../../user-code/modules/resolve-import.ts'
import { EPOCH_MS } from '../../node/node-process.ts'
import { NULL_PROCESS } from '../../node/realm.ts'
import { InputError } from '../../../engine/plan/errors.ts'
import { theRealm } from '../backends/index.ts'
import { messageOf } from '../running-module.ts'
import type { CallResult } from '../running-module.ts'
import { RecordingRunner } from './query-runner.ts'
import type { TypeOrm } from './query-runner.ts'
import { stringsOfUp } from './source-strings.ts'

interface Instance {
  readonly name?: string
  up(queryRunner: object): unknown
}

interface Migration {
  readonly file: string
  readonly instance: Instance
  /** The number at the end of its name. */
  readonly timestamp: number
}

const TIMESTAMP_DIGITS = 13
const OTHER_IMPORT = /(?:^(?:import|\}).* from |require\()['"](?!typeorm)/m
const RANDOM_STEPS = 2 ** 31

const isClass = (value: unknown): value is new () => Partial<Instance> =>
  typeof value === 'function' && /^class\b/.test(String(value))

const migrationsIn = (loader: Loader, file: string): readonly Migration[] => {
  const exports = loader.load(file)
  const found = [...new Set<unknown>([exports, ...Object.values(exports)])]
    .filter(isClass)
    .flatMap((Class) => {
      const instance = new Class()
      const timestamp = Number((instance.name ?? Class.name).slice(-TIMESTAMP_DIGITS))
      return instance.up === undefined ? [] : { file, instance: instance as Instance, timestamp }
    })
  if (found.length > 0) return found
  throw new InputError(
    'it exports no class with the method `up`. For knex, Kysely and Sequelize, let PostgreSQL run the migrations: `npx locksim new --dump <module>`. For other tools, name the output of `pg_dump --schema-only`',
  )
}

/** The strings of a migration, and of the files that it shares with others. */
const stringsBehind = (file: string, helpers: readonly string[]): readonly string[] =>
  [file, ...helpers].flatMap((each) => stringsOfUp(parseFile(each)))

const runUp = ({ instance }: Migration, { queryRunner }: RecordingRunner): CallResult => {
  const realm = theRealm()
  let result: CallResult = { ok: false, value: 'it waits for something other than its queries' }
  realm.inside.call(
    () => instance.up(queryRunner),
    [],
    (ok, value) => void (result = { ok, value }),
  )
  realm.discard([])
  return result
}

/** Applies `env` and `mocks` of a module to the process. They take effect before its imports, so it need not load to its end. */
const applySurroundings = (loader: Loader, module: string): void => {
  theRealm().inside.call(
    () => loader.load(module),
    [],
    () => undefined,
  )
}

/** @param module whose surroundings the migrations get, if they import code of the application */
const runAll = (
  session: MigrationSession,
  files: readonly string[],
  nameOf: (file: string) => string,
  module: string | undefined,
): readonly ScriptPart[] => {
  const loader = theRealm().modules.loader()
  if (module !== undefined && files.some((file) => OTHER_IMPORT.test(readCode(file))))
    applySurroundings(loader, module)
  const failure = (file: string, error: unknown): Error =>
    error instanceof SimulationError
      ? error
      : new InputError(`the migration ${nameOf(file)} fails: ${messageOf(error)}`)
  const migrations = files.flatMap((file) => {
    try {
      return migrationsIn(loader, file)
    } catch (error) {
      throw failure(file, messageOf(error))
    }
  })
  const helpers = loader.files().filter((file) => !files.includes(file) && !isPackageFile(file))
  return migrations
    .toSorted((one, other) => one.timestamp - other.timestamp)
    .map((migration) => {
      const { file } = migration
      const runner = new RecordingRunner(
        session,
        () => loader.load(resolveImport('typeorm', file, false)) as TypeOrm,
      )
      session.begin(nameOf(file))
      const { ok, value } = runUp(migration, runner)
      if (runner.refusal !== undefined || (!ok && !runner.isLost))
        throw failure(file, runner.refusal ?? value)
      const rest = runner.isLost ? session.standIn(stringsBehind(file, helpers)) : ''
      session.execute(rest)
      session.commit()
      return { file: nameOf(file), sql: [...runner.statements, rest].join('\n;') }
    })
}

/** Its clock and its random numbers are the same each time. */
export const runTypeOrm: typeof runAll = (...given) => {
  const stream = randomChoice(0).stream('migrations')
  const process = {
    ...NULL_PROCESS,
    wallMs: () => EPOCH_MS,
    random: () => stream.pick(RANDOM_STEPS) / RANDOM_STEPS,
  }
  return theRealm().alone(() => runAll(...given), process)
}
