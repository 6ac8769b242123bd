/** What the dump of an existing module is made from. */

import { dirname } from 'node:path'
import * as v from 'valibot'
import { relativeReference } from '../../files/module-path.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { headerOf } from '../adapter/migrations/dump-file.ts'
import type { DumpSource } from '../adapter/migrations/dump-file.ts'
import { listMigrations } from '../adapter/migrations/migration-files.ts'
import { namedExports, settingsSchema } from '../adapter/module-exports.ts'
import { messageOf } from '../adapter/running-module.ts'
import { Application } from './application.ts'
import type { Pglite } from './pglite.ts'

/** A module that waits for its servers has its settings before its end. */
const pathsIn = async (database: Pglite, module: string): Promise<readonly string[]> => {
  const application = new Application(database, module)
  const { loader, process } = application
  await application.explaining(async () => {
    const failure = await application.loadAlone()
    if (failure !== undefined && loader.settings() === undefined)
      throw new InputError(`${relativeReference(module)} does not load: ${messageOf(failure)}`)
  })
  const settings = await process.call(
    () => loader.settings() ?? namedExports(loader.load(module))['locksim'] ?? {},
  )
  const stated = v.safeParse(v.object(v.pick(settingsSchema, ['migrations']).entries), settings)
  if (stated.success) return [stated.output.migrations ?? []].flat()
  throw new InputError(
    `${relativeReference(module)}: locksim.migrations must be a path, or a list of paths`,
  )
}

/** The source of the dump that it names, with that file; or else its migrations, or else its entities. */
export const sourceOf = async (
  database: Pglite,
  module: string,
): Promise<{ readonly source: DumpSource; readonly file?: string }> => {
  const paths = await pathsIn(database, module)
  const [named, another] = listMigrations(dirname(module), paths)
    .listed.flatMap(({ files }) => files)
    .flatMap((file) => {
      const header = headerOf(file)
      return header === undefined
        ? []
        : { file, source: { from: header.from, paths: header.paths } }
    })
  if (another !== undefined)
    throw new InputError(`${relativeReference(module)} names several dumps; keep one of them`)
  return (
    named ?? { source: { from: paths.length > 0 ? 'migrations' : 'entities', paths: [...paths] } }
  )
}
