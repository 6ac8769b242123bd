/** Creates the tables of a source in PGlite, each kind with its own tool. */

import { resolve } from 'node:path'
import { relativeReference } from '../../../files/module-path.ts'
import { isScript } from '../../../engine/plan/reference.ts'
import { sourceFiles } from '../../../user-code/real/migrations/dump-file.ts'
import type { DumpSource } from '../../../user-code/real/migrations/dump-file.ts'
import { migrationSql } from '../../../user-code/real/migrations/read-migrations.ts'
import { Application } from './application.ts'
import { createOrmTables } from './orm-tables.ts'
import { runSql } from './pglite.ts'
import type { Pglite } from './pglite.ts'
import { prismaSql } from './prisma-sql.ts'
import { runPrograms } from './program-migrations.ts'

/** Returns the source with the paths that it has turned out to have. They start at `folder`. */
export const buildTables = async (
  database: Pglite,
  module: string,
  source: DumpSource,
  folder: string,
): Promise<DumpSource> => {
  const application = new Application(database, module)
  if (source.from === 'entities') {
    const files = await createOrmTables(application)
    return { ...source, paths: files.map((file) => relativeReference(file, folder)) }
  }
  if (source.from === 'prisma') {
    for (const path of source.paths)
      await runSql(database, module, 'of Prisma', prismaSql(resolve(folder, path)))
    return source
  }
  const files = sourceFiles(folder, source)
  const nameOf = (file: string): string => relativeReference(file)
  const programs: string[] = []
  if (files.some(isScript)) await application.loadAlone()
  for (const [index, file] of files.entries()) {
    if (!isScript(file))
      await runSql(database, module, nameOf(file), migrationSql(file, nameOf(file)).sql)
    else if (programs.push(file) > 0 && !isScript(files[index + 1] ?? ''))
      await runPrograms(application, programs.splice(0), nameOf)
  }
  return source
}
