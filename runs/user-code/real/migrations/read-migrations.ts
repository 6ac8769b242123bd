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
import { candidatesIn, existing, journalOf, migrationFiles, sqlIn } from './migration-files.ts'
import { runTypeOrm } from './typeorm-migrations.ts'
import { looksLikeUndo } from './undo.ts'

/** Prisma creates this table before the first migration, and some migrations use it. */
const PRISMA_HISTORY = `CREATE TABLE IF NOT EXISTS _prisma_migrations (id varchar(36) PRIMARY KEY, checksum varchar(64) NOT NULL,
  finished_at timestamptz, migration_name varchar(255) NOT NULL, logs text, rolled_back_at timestamptz,
  started_at timestamptz NOT NULL DEFAULT now(), applied_steps_count int NOT NULL DEFAULT 0);`

const EMPTIES_SEARCH_PATH = "set_config('search_path', '', false)"

/** Migrations in their order. Those in SQL are executed only if something needs the database after them. */
export class Migrations {
  readonly parts: ScriptPart[] = []
  readonly files: string[] = []
  /** What was left out, or ran although it may be an undo. */
  readonly warnings: string[] = []
  private readonly session = new MigrationSession(EPOCH_MS)
  private executed = 0

  /** @param paths from `folder` to folders and files; those that begin with `!` are left out */
  constructor(folder: string, paths: readonly string[], module?: string) {
    const nameOf = (file: string): string => relative(folder, file).replaceAll(sep, '/')
    const excluded = paths
      .filter((path) => path.startsWith('!'))
      .map((path) => existing(resolve(folder, path.slice(1))))
    const isWanted = (file: string): boolean =>
      !excluded.some((path) => file === path || file.startsWith(path + sep))
    const seen = new Set<string>()
    for (const path of paths
      .filter((each) => !each.startsWith('!'))
      .map((each) => resolve(folder, each))) {
      const files = migrationFiles(path).filter(isWanted)
      const isFolder = statSync(path).isDirectory()
      if (isFolder) for (const file of candidatesIn(path)) seen.add(file)
      this.files.push(...files)
      theRealm().modules.noteUsed(isFolder ? [...files, journalOf(path)] : files)
      // A new or changed file anywhere in the folder may become a migration.
      for (const name of isFolder
        ? ['', ...readdirSync(path, { recursive: true, encoding: 'utf8' })]
        : [])
        theRealm()
          .modules.pathsOf(module ?? folder)
          .add(join(path, name))
      if (files.some(isScript))
        this.executed = this.parts.push(...runTypeOrm(this.database(), files, nameOf, module))
      else for (const file of files) this.addSql(nameOf(file), sqlIn(file))
      for (const file of files.filter((each) => isFolder && looksLikeUndo(basename(each))))
        this.warnings.push(
          `the migration ${nameOf(file)} ran, because no file beside it is what it would undo; leave it out with '!${nameOf(file)}'`,
        )
    }
    const leftOut = [...seen].filter((file) => isWanted(file) && !this.files.includes(file))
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

  private addSql(file: string, { sql, doubt }: ReturnType<typeof sqlIn>): void {
    if (sql.startsWith('PGDMP') || sql.startsWith('toc.dat\0'))
      throw new InputError(
        `${file} is an archive of pg_dump, not SQL; convert it with \`pg_restore --schema-only -f schema.sql ${file}\``,
      )
    if (doubt !== undefined) this.warnings.push(`the migration ${file} ${doubt}`)
    const needsHistory = file.endsWith('migration.sql') && sql.includes('_prisma_migrations')
    // A dump is restored in a session of its own.
    const reset = sql.includes(EMPTIES_SEARCH_PATH) ? '\n;RESET search_path' : ''
    this.parts.push({ file, sql: (needsHistory ? PRISMA_HISTORY : '') + sql + reset })
  }
}

/** All SQL that the database of a module executes first, and what the answer says about it. */
interface FirstSql {
  readonly sql: string
  readonly inputs: readonly string[]
  readonly warnings: readonly string[]
}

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
    throw new InputError(
      [`${path}: locksim.migrations: ${error.message}`, ...(read?.warnings ?? [])].join('\n'),
    )
  }
}
