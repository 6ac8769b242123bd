/** Finds the folder for the setting `migrations`. */

import { existsSync } from 'node:fs'
import { basename, dirname, relative, sep } from 'node:path'
import { SimulationError } from '#sim'
import { readCode } from '../../../../files/read-text.ts'
import { InputError } from '../../../../engine/plan/errors.ts'
import { isSqlFile, journalOf } from '../../../../user-code/real/migrations/migration-files.ts'
import { Migrations } from '../../../../user-code/real/migrations/read-migrations.ts'

const folderOf = (file: string): readonly string[] => {
  const folder = dirname(file)
  if (['migration.sql', 'up.sql'].includes(basename(file))) return [dirname(folder)]
  return /migrations?$/i.test(folder) || existsSync(journalOf(folder)) ? [folder] : []
}

const creates = (folder: string, table: string): boolean => {
  try {
    return new Migrations(folder, ['.'])
      .database()
      .tableNames()
      .some((name) => name.toLowerCase() === table)
  } catch (error) {
    if (error instanceof InputError || error instanceof SimulationError) return false
    throw error
  }
}

/**
 * Among the folders of these files, the first whose migrations load and create a table; as a path from the module.
 *
 * @param mayBeFile whether a single file such as `schema.sql` will do, if there is no such folder
 */
export const wholeMigrations = (
  table: string,
  files: readonly string[],
  module: string,
  mayBeFile: boolean,
): string | undefined => {
  const naming = files.filter((file) => readCode(file).toLowerCase().includes(table))
  const single = naming.filter(
    (file) => mayBeFile && isSqlFile(file) && folderOf(file).length === 0,
  )
  const found = [...new Set(naming.flatMap(folderOf)), ...single].find((folder) =>
    creates(folder, table),
  )
  return (
    found &&
    relative(dirname(module), found)
      .replaceAll(sep, '/')
      .replace(/^(?!\.\.\/)/, './')
  )
}
