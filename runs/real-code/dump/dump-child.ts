/** The program that makes one dump. It is a process of its own, because PGlite needs 500 MB, flags for V8, and another clock. */

import { dirname } from 'node:path'
import { InputError } from '../../engine/plan/errors.ts'
import { dumpText } from '../adapter/migrations/dump-file.ts'
import { buildTables } from './build-tables.ts'
import { dumpBeside } from './make-dump.ts'
import type { DumpAnswer, DumpTask } from './make-dump.ts'
import { sourceOf } from './module-source.ts'
import { dumpOf, startPglite } from './pglite.ts'
import { MIGRATED_MS } from './served-process.ts'

const answer = async (task: DumpTask): Promise<DumpAnswer> => {
  const { module } = task
  // Otherwise a lease that a migration begins with now() would end years after the run.
  const startMs = performance.now()
  Date.now = () => MIGRATED_MS + Math.floor(performance.now() - startMs)
  try {
    const database = await startPglite(module)
    const wanted = task.source ? { source: task.source } : await sourceOf(database, module)
    const file = wanted.file ?? dumpBeside(module)
    const { source, inputs, wantsEnvFile } = await buildTables(
      database,
      module,
      wanted.source,
      dirname(file),
    )
    const { tables, settings, sql } = await dumpOf(database, module)
    const header = { ...source, ...(settings.length > 0 && { settings }) }
    const text = dumpText(file, header, sql, inputs)
    return { file, text, source, tables, wantsEnvFile, isNamed: wanted.file !== undefined }
  } catch (error) {
    if (error instanceof InputError) return { failure: error.message }
    throw error
  }
}

process.once('message', (task: DumpTask) => {
  void answer(task).then((answered) => process.send?.(answered, () => process.exit(0)))
})
process.once('disconnect', () => process.exit(1))
