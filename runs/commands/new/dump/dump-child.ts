/** The program that makes one dump. It is a process of its own, because PGlite needs 500 MB, flags for V8, and another clock. */

import { dirname } from 'node:path'
import { relativeReference } from '../../../files/module-path.ts'
import { InputError } from '../../../engine/plan/errors.ts'
import { isScript } from '../../../engine/plan/reference.ts'
import { dumpText, sourceFiles } from '../../../user-code/real/migrations/dump-file.ts'
import type { DumpSource } from '../../../user-code/real/migrations/dump-file.ts'
import { migrationSql } from '../../../user-code/real/migrations/read-migrations.ts'
import { Application } from './application.ts'
import { dumpBeside } from './make-dump.ts'
import type { DumpAnswer, DumpTask } from './make-dump.ts'
import { sourceOf } from './module-source.ts'
import { createOrmTables } from './orm-tables.ts'
import { dumpOf, runSql, startPglite } from './pglite.ts'
import type { Database } from './pglite.ts'
import { runPrograms } from './program-migrations.ts'
import { MIGRATED_MS } from './served-process.ts'

/** Returns the source with the paths that it has turned out to have. They start at `folder`. */
const build = async (
  database: Database,
  module: string,
  source: DumpSource,
  folder: string,
): Promise<DumpSource> => {
  const application = new Application(database, module)
  if (source.from === 'entities') {
    const files = await createOrmTables(application)
    return { ...source, paths: files.map((file) => relativeReference(file, folder)) }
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

const answer = async (task: DumpTask): Promise<DumpAnswer> => {
  const { module } = task
  // Otherwise a lease that a migration begins with now() would end years after the run.
  const startMs = performance.now()
  Date.now = () => MIGRATED_MS + Math.floor(performance.now() - startMs)
  try {
    const database = await startPglite(module)
    const wanted = task.source ? { source: task.source } : await sourceOf(database, module)
    const file = wanted.file ?? dumpBeside(module)
    const source = await build(database, module, wanted.source, dirname(file))
    const { tables, settings, sql } = await dumpOf(database, module)
    const header = { ...source, ...(settings.length > 0 && { settings }) }
    const text = dumpText(dirname(file), header, sql)
    return { file, text, source, tables, isNamed: wanted.file !== undefined }
  } catch (error) {
    if (error instanceof InputError) return { failure: error.message }
    throw error
  }
}

process.once('message', (task: DumpTask) => {
  void answer(task).then((answered) => process.send?.(answered, () => process.exit(0)))
})
process.once('disconnect', () => process.exit(1))
