/** Finds the files of migrations, in the order in which their tool executes them. */

import { existsSync, readdirSync, statSync } from 'node:fs'
import type { Dirent } from 'node:fs'
import { basename, dirname, join, resolve, sep } from 'node:path'
import * as v from 'valibot'
import { readCode } from '../../../files/read-text.ts'
import { InputError } from '../../../engine/plan/errors.ts'
import { isScript } from '../../../engine/plan/reference.ts'
import { isUndoFile, upPartOf } from './undo.ts'

/** Hidden files, packages, declarations and tests. */
export const NO_MIGRATION = /^\.|^node_modules$|\.(?:d|spec|test)\.[cm]?[jt]s$/i
const HAS_UP = /\bup\s*[(=:]|\bclass \w+\d{13}\b/
const OF_TYPEORM = /\bclass\b[^]*(?:\d{13}\b|\bMigrationInterface\b)/
/** Flyway runs these after all versions. */
const RUNS_LAST = /^R__|^afterMigrate/

export const isSqlFile = (file: string): boolean => /\.sql$/i.test(file)

const journalSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ entries: v.array(v.object({ tag: v.string() })) }),
)

/** Drizzle's list of its migrations. */
export const journalOf = (folder: string): string => join(folder, 'meta', '_journal.json')

/** The SQL of a file, without the part that undoes it. Prisma and Drizzle execute their files whole. */
export const sqlIn = (file: string): ReturnType<typeof upPartOf> => {
  const sql = readCode(file)
  const isWhole = basename(file) === 'migration.sql' || existsSync(journalOf(dirname(file)))
  return isWhole ? { sql } : upPartOf(sql)
}

/** The entries of a folder in the order of their numbers, without those that undo another. */
export const entriesIn = (folder: string): readonly Dirent[] => {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(
    ({ name }) => !NO_MIGRATION.test(name),
  )
  const names = entries.map(({ name }) => name)
  const rank = ({ name }: Dirent): number => Number(RUNS_LAST.test(name))
  return entries
    .filter(({ name }) => !isUndoFile(name, names))
    .sort(
      (one, other) =>
        rank(one) - rank(other) || one.name.localeCompare(other.name, 'en', { numeric: true }),
    )
}

const isProgram = (file: string): boolean => isScript(file) && HAS_UP.test(readCode(file))

/** All files in a folder and below that may be migrations, whether or not they are executed. */
export const candidatesIn = (folder: string): readonly string[] =>
  entriesIn(folder).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return candidatesIn(path)
    return isSqlFile(path) || isProgram(path) ? path : []
  })

const listedIn = (folder: string): readonly string[] => {
  const journal = v.safeParse(journalSchema, readCode(journalOf(folder)))
  if (!journal.success)
    throw new InputError(
      `${journalOf(folder)} is not a journal of Drizzle: expected JSON with \`entries\``,
    )
  return journal.output.entries.flatMap(({ tag }) => migrationFiles(join(folder, `${tag}.sql`)))
}

const filesIn = (folder: string): readonly string[] => {
  if (existsSync(journalOf(folder))) return listedIn(folder)
  const names = readdirSync(folder).toSorted()
  const ofPrisma = names.map((name) => join(folder, name, 'migration.sql')).filter(existsSync)
  if (ofPrisma.length > 0) return ofPrisma
  const all = candidatesIn(folder)
  const files = all.filter((file) => dirname(file) === resolve(folder))
  const programs = files.filter(isScript)
  if (programs.some((file) => OF_TYPEORM.test(readCode(file)))) return programs
  const withFolders = all.filter((file) => basename(file) === 'up.sql')
  return [files.filter(isSqlFile), withFolders].find(({ length }) => length > 0) ?? programs
}

/** @throws InputError if there is no such file or folder */
const existing = (path: string): string => {
  if (!existsSync(path))
    throw new InputError(`${path} does not exist; a path starts at the folder of the module`)
  return path
}

/**
 * The migrations of a folder, or the file itself. All are SQL, or all are programs.
 *
 * @throws InputError if there is none
 */
const migrationFiles = (path: string): readonly string[] => {
  const files = statSync(existing(path)).isDirectory() ? filesIn(path) : [path]
  if (files.length > 0) return files
  throw new InputError(
    `${path} has no migrations; expected .sql files, folders with a migration.sql, or classes of TypeORM`,
  )
}

/** The files for each path of the setting `migrations`. Those that begin with `!` are left out. */
export const listMigrations = (folder: string, paths: readonly string[]) => {
  const excluded = paths
    .filter((path) => path.startsWith('!'))
    .map((path) => existing(resolve(folder, path.slice(1))))
  const isWanted = (file: string): boolean =>
    !excluded.some((path) => file === path || file.startsWith(path + sep))
  const listed = paths
    .filter((path) => !path.startsWith('!'))
    .map((path) => resolve(folder, path))
    .map((path) => ({
      path,
      files: migrationFiles(path).filter(isWanted),
      isFolder: statSync(path).isDirectory(),
    }))
  return { listed, excluded, isWanted }
}

/** A schema of Prisma is a file, or a folder of files. */
export const prismaFilesAt = (path: string): readonly string[] =>
  statSync(existing(path)).isDirectory()
    ? readdirSync(path, { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.prisma'))
        .map((name) => join(path, name))
        .toSorted()
    : [path]
