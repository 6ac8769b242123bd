/** Finds the folder for the setting `migrations`, and the sources from which PostgreSQL could build a table. */

import { existsSync } from 'node:fs'
import { basename, dirname, join, relative, sep } from 'node:path'
import type { MigrationSession } from '#migrations'
import { SimulationError } from '#sim'
import { readCode } from '../../../files/read-text.ts'
import { InputError } from '../../../engine/plan/errors.ts'
import { isScript } from '../../../engine/plan/reference.ts'
import { isPackageFile } from '../../../user-code/modules/package-file.ts'
import { packageFolder, projectFolder } from '../../node/loader/project-view.ts'
import { isDump } from '../../adapter/migrations/dump-file.ts'
import { entriesIn, isSqlFile, journalOf } from '../../adapter/migrations/migration-files.ts'
import { Migrations } from '../../adapter/migrations/read-migrations.ts'
import type { Target } from '../draft/draft.ts'

const BUILT = /^(?:dist|build|coverage)$/i
const OF_MIGRATIONS = /migrations?$/i
const NUMBERED = /^V?\d+[._-]/
const FOLDERS_DEEP = 6

const filesIn = (folder: string, depth = FOLDERS_DEEP): readonly string[] =>
  entriesIn(folder)
    .filter(({ name }) => !BUILT.test(name))
    .flatMap((entry) => {
      const path = join(folder, entry.name)
      if (!entry.isDirectory()) return path
      return depth === 0 ? [] : filesIn(path, depth - 1)
    })

/** The dump of another module is left out: it may have only the entities of that module. */
const migrationsIn = (folder: string): readonly string[] =>
  filesIn(folder).filter((file) =>
    isSqlFile(file) ? !isDump(file) : isScript(file) && OF_MIGRATIONS.test(dirname(file)),
  )

const folderOf = (file: string): readonly string[] => {
  const folder = dirname(file)
  if (['migration.sql', 'up.sql'].includes(basename(file))) return [dirname(folder)]
  const isSeries = OF_MIGRATIONS.test(folder) || NUMBERED.test(basename(file))
  return isSeries || existsSync(journalOf(folder)) ? [folder] : []
}

const load = (path: string): MigrationSession | undefined => {
  try {
    return new Migrations(path, ['.']).database()
  } catch (error) {
    if (error instanceof InputError || error instanceof SimulationError) return undefined
    throw error
  }
}

/** The migrations of the project around a lock or job. Names of tables are in small letters. */
export class WholeMigrations {
  private readonly target: Target
  private readonly sessions = new Map<string, MigrationSession | undefined>()
  private readonly found = new Map<string, readonly string[]>()

  constructor(target: Target) {
    this.target = target
  }

  /** The folders whose migrations name a table. After them, a single file such as `schema.sql` will do. */
  naming(table: string): readonly string[] {
    const known = this.found.get(table)
    if (known !== undefined) return known
    const files = this.folders()
      .flatMap(migrationsIn)
      .filter((file) => readCode(file).toLowerCase().includes(table))
    const single = files.filter((file) => isSqlFile(file) && folderOf(file).length === 0)
    const paths = [...new Set([...files.flatMap(folderOf), ...single])]
    this.found.set(table, paths)
    return paths
  }

  /** The first of them that loads and creates it; only the dump, if there is one. */
  creating(table: string): string | undefined {
    const { dump } = this.target
    return (dump === undefined ? this.naming(table) : [dump]).find((path) =>
      this.sessionOf(path)
        ?.tableNames()
        .some((name) => name.toLowerCase() === table),
    )
  }

  /** Undefined if they do not load. */
  sessionOf(path: string): MigrationSession | undefined {
    if (!this.sessions.has(path)) this.sessions.set(path, load(path))
    return this.sessions.get(path)
  }

  /**
   * The schema of Prisma that names a table: the folder if it has several files, then the main file, beside which the others may be
   * leftovers. A generated client has a copy further down.
   */
  prismaSchemas(table: string): readonly string[] {
    const all = this.folders()
      .flatMap((folder) => filesIn(folder))
      .filter((file) => file.endsWith('.prisma'))
    const mains = all.filter((file) => readCode(file).includes('datasource '))
    const found = mains
      .toSorted((one, other) => one.length - other.length)
      .map((main) => {
        const parts = all.filter(
          (one) => !mains.includes(one) && one.startsWith(dirname(main) + sep),
        )
        return { paths: parts.length > 0 ? [dirname(main), main] : [main], files: [main, ...parts] }
      })
      .find(({ files }) => files.some((file) => readCode(file).toLowerCase().includes(table)))
    return found?.paths ?? []
  }

  /** A path as the module has it. */
  fromModule(path: string): string {
    return relative(dirname(this.target.module), path)
      .replaceAll(sep, '/')
      .replace(/^(?!\.\.\/)/, './')
  }

  private folders(): readonly string[] {
    const { file } = this.target
    const own = packageFolder(dirname(file))
    return isPackageFile(file) ? [] : [...new Set([own, projectFolder(own)])]
  }
}
