/** Decides whether PostgreSQL should build the tables of a module, and from what. */

import { TABLES_SQL } from '#migrations'
import type { MigrationSession } from '#migrations'
import { importsOf } from '../../../user-code/load/imports.ts'
import type { DumpSource } from '../../adapter/migrations/dump-file.ts'
import type { LockTables } from './lock-tables.ts'

export interface WantedDump {
  /** A table that the dump must have. */
  readonly table: string
  /** The most likely first. Their paths start at the folder of the module. */
  readonly sources: readonly DumpSource[]
}

const ORMS = ['typeorm', 'sequelize', 'drizzle-orm']

/** Also through a package such as `@nestjs/typeorm`. */
const usesOrm = (file: string): boolean =>
  importsOf(file).packages.some((name) => ORMS.some((orm) => name.includes(orm)))

/** These tables and all to which they refer, because a row needs its parents. */
const withParents = (session: MigrationSession, tables: readonly string[]): readonly string[] => {
  const all = new Set(tables)
  for (const table of all)
    for (const { parent } of session.describe(table)?.foreignKeys ?? []) all.add(parent)
  return [...all]
}

/** The migrations load, but the model has lost track of a table that matters. */
const forGap = (tables: LockTables, problem: string, used: readonly string[]) =>
  [...tables.usedPaths].flatMap((path): WantedDump | [] => {
    const session = tables.migrations.sessionOf(path)
    if (session === undefined) return []
    const blamed = session.tableNames().filter((name) => problem.includes(`"${name}"`))
    const lost = [...blamed, ...withParents(session, used)]
      .map((name) => session.describe(name))
      .find((table) => table?.needsDump)
    const paths = [tables.migrations.fromModule(path)]
    return lost === undefined ? [] : { table: lost.name, sources: [{ from: 'migrations', paths }] }
  })

/** No migrations that load create a table. Statements from the source will do if they load. */
const forMissing = (tables: LockTables, problem: string) =>
  [...tables.missed.keys()].flatMap((table): WantedDump | [] => {
    const { migrations } = tables
    if (migrations.creating(table) !== undefined) return []
    const sourcesAt = (from: DumpSource['from'], paths: readonly string[]) =>
      paths.map((path) => ({ from, paths: [migrations.fromModule(path)] }))
    // They fail if they are from another database that the application once had.
    if (tables.definitionOf(table) !== undefined && !problem.includes(TABLES_SQL)) return []
    const modelled = sourcesAt('prisma', migrations.prismaSchemas(table))
    const others =
      modelled.length > 0
        ? modelled
        : [tables.target.file, tables.target.module].some(usesOrm)
          ? [{ from: 'entities' as const, paths: [] }]
          : []
    const sources = [...sourcesAt('migrations', migrations.naming(table)), ...others]
    return sources.length > 0 ? { table, sources } : []
  })

/**
 * @param problem why the best draft does not work
 * @param used for a job: the tables of its trial run
 */
export const wantedDump = (
  tables: LockTables,
  problem = '',
  used: readonly string[] = [],
): WantedDump | undefined => forGap(tables, problem, used)[0] ?? forMissing(tables, problem)[0]
