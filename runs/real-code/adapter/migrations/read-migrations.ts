/** The setting `migrations`: turns its files into the SQL that the database executes before `tables`. */

import { readdirSync, statSync } from 'node:fs'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { countOf } from '#checkers'
import { MigrationSession, scriptOf, serverWith } from '#migrations'
import type { ScriptPart } from '#migrations'
import { SimulationError } from '#sim'
import { EPOCH_MS } from '../../node/node-process.ts'
import { InputError } from '../../../engine/plan/errors.ts'
import { isScript } from '../../../engine/plan/reference.ts'
import { ownWork } from '../../../engine/run/heartbeat.ts'
import { theRealm } from '../backends/index.ts'
import type { Declared } from '../module-exports.ts'
import { checkFresh, dumpCommand, headerOf, isDump } from './dump-file.ts'
import type { DumpHeader } from './dump-file.ts'
import { pathsBehind } from './dump-inputs.ts'
import { candidatesIn, journalOf, listMigrations, sqlIn } from './migration-files.ts'
import { runTypeOrm } from './typeorm-migrations.ts'
import { looksLikeUndo } from './undo.ts'

/** Prisma creates this table before the first migration, and some migrations use it. */
const PRISMA_HISTORY = `CREATE TABLE IF NOT EXISTS _prisma_migrations (id varchar(36) PRIMARY KEY, checksum varchar(64) NOT NULL,
  finished_at timestamptz, migration_name varchar(255) NOT NULL, logs text, rolled_back_at timestamptz,
  started_at timestamptz NOT NULL DEFAULT now(), applied_steps_count int NOT NULL DEFAULT 0);`

type Listed = ReturnType<typeof listMigrations>['listed'][number]

const EMPTIES_SEARCH_PATH = "set_config('search_path', '', false)"

/** What a file of SQL makes the database execute, and what is doubtful about that. */
export const migrationSql = (file: string, name: string): ReturnType<typeof sqlIn> => {
  const { sql, ...doubt } = sqlIn(file)
  if (sql.startsWith('PGDMP') || sql.startsWith('toc.dat\0'))
    throw new InputError(
      `${name} is an archive of pg_dump, not SQL; convert it with \`pg_restore --schema-only -f schema.sql ${name}\``,
    )
  const needsHistory = name.endsWith('migration.sql') && sql.includes('_prisma_migrations')
  // A dump is restored in a session of its own.
  const reset = sql.includes(EMPTIES_SEARCH_PATH) ? '\n;RESET search_path' : ''
  return { ...doubt, sql: (needsHistory ? PRISMA_HISTORY : '') + sql + reset }
}

/** Migrations in their order. Those in SQL are executed only if something needs the database after them. */
export class Migrations {
  readonly parts: ScriptPart[] = []
  readonly files: string[] = []
  /** What was left out, or ran although it may be an undo. */
  readonly warnings: string[] = []
  private readonly session = new MigrationSession(EPOCH_MS)
  private executed = 0
  private readonly folder: string
  private readonly module: string
  /** The files that may be migrations, and that no dump accounts for. */
  private readonly candidates = new Set<string>()

  /** @param paths from `folder` to folders and files; those that begin with `!` are left out */
  constructor(folder: string, paths: readonly string[], module?: string) {
    this.folder = folder
    this.module = module ?? folder
    const { nameOf } = this
    const { listed, excluded, isWanted } = listMigrations(folder, paths)
    this.dependOn(excluded)
    for (const one of listed) {
      const { files } = one
      this.note(one)
      this.files.push(...files)
      if (files.some(isScript))
        this.executed = this.parts.push(...runTypeOrm(this.database(), files, nameOf, module))
      else for (const file of files) this.addSql(file)
    }
    const leftOut = [...this.candidates].filter(
      (file) => isWanted(file) && !this.files.includes(file),
    )
    if (leftOut.length > 0)
      this.warnings.push(
        `not run as migrations: ${leftOut.map(nameOf).join(', ')}; list each in \`locksim.migrations\`, with "!" in front if it must not run`,
      )
  }

  database(): MigrationSession {
    for (const part of this.parts.slice(this.executed)) ownWork(() => this.session.load(part))
    this.executed = this.parts.length
    return this.session
  }

  private readonly nameOf = (file: string): string =>
    relative(this.folder, file).replaceAll(sep, '/')

  /** Records the files on which the module depends, and the doubts about them. */
  private note({ path, files, isFolder }: Listed): void {
    theRealm().modules.noteUsed(isFolder ? [...files, journalOf(path)] : files)
    if (!isFolder) return
    for (const file of candidatesIn(path)) this.candidates.add(file)
    this.dependOnFolder(path)
    for (const name of files.filter((file) => looksLikeUndo(basename(file))).map(this.nameOf))
      this.warnings.push(
        `the migration ${name} ran, because no file beside it is what it would undo; leave it out with '!${name}'`,
      )
  }

  private dependOn(paths: readonly string[]): void {
    for (const path of paths) theRealm().modules.pathsOf(this.module).add(path)
  }

  /** A new or changed file anywhere in the folder may become a source. */
  private dependOnFolder(folder: string): void {
    const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    this.dependOn([folder, ...names.map((name) => join(folder, name))])
  }

  private addSql(file: string): void {
    const name = this.nameOf(file)
    const header = headerOf(file)
    if (header !== undefined) this.noteSources(file, header)
    const { sql, doubt } = migrationSql(file, name)
    if (doubt !== undefined) this.warnings.push(`the migration ${name} ${doubt}`)
    this.parts.push({ file: name, sql })
  }

  private noteSources(dump: string, header: DumpHeader): void {
    const files = checkFresh(dump, header, this.module)
    const inputs = pathsBehind(dump, header.inputs ?? {})
    theRealm().modules.noteUsed([...files, ...inputs.files])
    this.dependOn([...files, ...inputs.paths])
    if (header.from === 'prisma')
      for (const path of header.paths.map((one) => resolve(dirname(dump), one)))
        if (statSync(path).isDirectory()) this.dependOnFolder(path)
    if (header.inputs === undefined && files.some(isScript))
      this.warnings.push(
        `the dump ${this.nameOf(dump)} is from locksim 0.4.0, so a change in a file that its sources import or read goes unnoticed. Refresh it once: ${dumpCommand(this.module)}`,
      )
    if (header.settings !== undefined)
      this.warnings.push(
        `the dump ${this.nameOf(dump)} lacks what its migrations set for all sessions: ${header.settings.join(', ')}`,
      )
    if (header.from !== 'migrations') return
    const { listed, excluded, isWanted } = listMigrations(dirname(dump), header.paths)
    this.dependOn(excluded)
    for (const one of listed) this.note(one)
    for (const file of this.candidates)
      if (files.includes(file) || !isWanted(file)) this.candidates.delete(file)
  }
}

/** All SQL that the database of a module executes first, and what the answer says about it. */
interface FirstSql {
  readonly sql: string
  readonly inputs: readonly string[]
  readonly warnings: readonly string[]
}

/** Whether the model has failed at a migration that is not a dump already. */
const mayNeedDump = (error: Error, read: Migrations | undefined): boolean =>
  error instanceof SimulationError &&
  error.message.startsWith('the migration ') &&
  read?.files.some(isDump) !== true

/** @throws InputError if a migration cannot be read, or fails */
export const firstSqlOf = (
  path: string,
  file: string,
  { migrations, tables = '' }: Pick<Declared, 'migrations' | 'tables'>,
): FirstSql => {
  if (migrations === undefined) return { sql: tables, inputs: [], warnings: [] }
  let read: Migrations | undefined
  try {
    read = new Migrations(dirname(file), [migrations].flat(), file)
    const sql = scriptOf([...read.parts, { file: undefined, sql: tables }])
    // In the first run, this time would count as that of a lock that hangs.
    ownWork(() => serverWith(sql, EPOCH_MS))
    return {
      sql,
      inputs: [`${countOf(read.files.length, 'migration')} ran`],
      warnings: read.warnings,
    }
  } catch (error) {
    if (!(error instanceof InputError || error instanceof SimulationError)) throw error
    const advice = mayNeedDump(error, read)
      ? [`If PostgreSQL accepts these migrations, let it run them: ${dumpCommand(file)}`]
      : []
    throw new InputError(
      [`${path}: locksim.migrations: ${error.message}`, ...(read?.warnings ?? []), ...advice].join(
        '\n',
      ),
    )
  }
}
