/** Validates the exports of a module that uses real code as a lock. */

import { didYouMean, InputError } from '../../engine/plan/errors.ts'
import type { Provided } from '../node/loader/modules.ts'
import { exportsText, formOf, hasForm, hasOnlyOperation } from './forms/index.ts'
import { firstSqlOf } from './migrations/read-migrations.ts'
import { checkedExport, FUNCTIONS, namedExports, partOf, settingsSchema } from './module-exports.ts'
import type { ModuleExports } from './module-exports.ts'
import { loadAlone } from './module-loading.ts'
import type { LoadResult } from './module-loading.ts'
import { checkEarlySettings } from './module-mocks.ts'
import { loadError } from '../node/loader/load-advice.ts'

const loadOrThrow = (path: string, file: string, provided?: Provided): LoadResult => {
  const result = loadAlone(file, { provided })
  if (result.failure === undefined) return result
  const { failure = result.failure } = loadAlone(file, { provided, hasStacks: true })
  throw loadError(path, file, failure)
}

/**
 * Loads a module and returns its exports.
 *
 * @throws InputError for a module that cannot be loaded
 */
export const exportsOf = (path: string, file: string, provided?: Provided): ModuleExports =>
  namedExports(loadOrThrow(path, file, provided).exports)

/** Names of exports that are locks: with `acquire`, or with all functions of another form. */
export const locksIn = (exports: ModuleExports): readonly string[] =>
  Object.keys(exports).filter((name) => hasForm(partOf(exports, name) ?? {}))

/** The exports of the lock that the user named, or of the module if it is the lock. */
const chosenFrom = (
  path: string,
  all: ModuleExports,
  exportName: string | undefined,
): ModuleExports => {
  const locks = locksIn(all)
  const parts = [all, ...locks.map((name) => partOf(all, name) ?? {})].filter(hasForm)
  const operations = parts.filter(hasOnlyOperation).length
  const hasLocks = operations === 0 || operations < parts.length
  if (exportName !== undefined) {
    const chosen = partOf(all, exportName)
    if (chosen !== undefined) return chosen
    const functions = hasLocks ? '`acquire` and `release`' : '`job` and `invariant`'
    throw new InputError(
      `${path}: there is no export "${exportName}"${didYouMean(exportName, Object.keys(all))} with the functions ${functions}; ${exportsText(all)}`,
    )
  }
  if ('acquire' in all || hasForm(all) || locks.length === 0) return all
  const names = locks.map((name) => `${path}#${name}`).join(', ')
  const kinds = [...(hasLocks ? ['locks'] : []), ...(operations > 0 ? ['operations'] : [])]
  throw new InputError(`${path}: found ${kinds.join(' and ')} in its exports; choose one: ${names}`)
}

/**
 * Checks the exports of a module.
 *
 * @param exportName the export that is the lock, if the module has several
 * @throws InputError for a module that cannot be loaded, or lacks a required export
 */
export const inspectModule = (path: string, file: string, exportName?: string) => {
  const loaded = loadOrThrow(path, file)
  const exports = chosenFrom(path, namedExports(loaded.exports), exportName)
  const functions = new Set(FUNCTIONS.filter((name) => typeof exports[name] === 'function'))
  const { form, warnings } = formOf(path, exports)
  const settings = form.settingsIn?.(path, exports)
  const declared = checkedExport(path, 'locksim', settingsSchema, exports['locksim'] ?? {})
  checkEarlySettings(path, exports['locksim'], loaded.loader)
  const clash = (['work', 'token'] as const).find((name) => functions.has(name))
  if (declared.worksInTransaction === true && clash !== undefined)
    throw new InputError(
      `${path}: with worksInTransaction, locksim's own work changes a row, and sends no token; remove the export \`${clash}\`, or that setting`,
    )
  const takesLost = functions.has('acquire') && (exports['acquire'] as () => unknown).length > 1
  const first = firstSqlOf(path, file, declared)
  if (declared.migrations !== undefined) declared.tables = first.sql
  return {
    declared,
    form,
    settings,
    functions,
    takesLost,
    inputs: first.inputs,
    warnings: [...warnings, ...first.warnings],
    timeZone: loaded.timeZone,
  }
}
