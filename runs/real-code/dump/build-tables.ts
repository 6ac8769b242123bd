/** Creates the tables of a source in PGlite, each kind with its own tool. */

import { resolve } from 'node:path'
import { InputError } from '../../engine/plan/errors.ts'
import { isNamedEnvFile } from '../../files/env-file.ts'
import { relativeReference } from '../../files/module-path.ts'
import { isScript } from '../../engine/plan/reference.ts'
import { sourceFiles } from '../adapter/migrations/dump-file.ts'
import type { DumpSource } from '../adapter/migrations/dump-file.ts'
import { migrationSql } from '../adapter/migrations/read-migrations.ts'
import { Application } from './application.ts'
import { createOrmTables } from './orm-tables.ts'
import { runSql } from './pglite.ts'
import type { Pglite } from './pglite.ts'
import { prismaSql } from './prisma-sql.ts'
import { runPrograms } from './program-migrations.ts'
import { withOwnImports } from './table-code.ts'

const runMigrations = async (application: Application, files: readonly string[]): Promise<void> => {
  const { database, module } = application
  const nameOf = (file: string): string => relativeReference(file)
  const programs: string[] = []
  if (files.some(isScript)) await application.loadAlone()
  application.used.isBuilding = true
  for (const [index, file] of files.entries()) {
    if (!isScript(file))
      await runSql(database, module, nameOf(file), migrationSql(file, nameOf(file)).sql)
    else if (programs.push(file) > 0 && !isScript(files[index + 1] ?? ''))
      await runPrograms(application, programs.splice(0), nameOf)
  }
}

const build = async (application: Application, source: DumpSource, folder: string) => {
  const { database, module, used } = application
  if (source.from === 'entities') {
    const { sources, code } = await createOrmTables(application)
    const paths = sources.map((file) => relativeReference(file, folder))
    return { source: { ...source, paths }, inputs: used.inputsOf(code, sources) }
  }
  if (source.from === 'prisma') {
    for (const path of source.paths)
      await runSql(database, module, 'of Prisma', prismaSql(resolve(folder, path)))
    return { source, inputs: [] }
  }
  const files = sourceFiles(folder, source)
  await runMigrations(application, files)
  return { source, inputs: used.inputsOf(withOwnImports(files)) }
}

/** Returns the source with the paths that it has turned out to have, which start at `folder`, and all else that the tables depend on. */
export const buildTables = async (
  database: Pglite,
  module: string,
  source: DumpSource,
  folder: string,
) => {
  const application = new Application(database, module)
  const built = await application.explaining(() => build(application, source, folder))
  const imported = built.inputs.find(({ path }) => isNamedEnvFile(path))
  if (imported !== undefined)
    throw new InputError(
      `the tables depend on ${relativeReference(imported.path)}, whose secrets could get into the dump; replace it in \`locksim.mocks\``,
    )
  return {
    source: built.source,
    // The user has to edit the module, to name the dump in it.
    inputs: built.inputs.filter(({ path }) => path !== module),
    wantsEnvFile: application.used.wantsEnvFile,
  }
}
