/** Validates the exports of a module that uses real code as a lock. */

import { didYouMean, InputError } from '../plan/errors.ts'
import { describeValue } from '../plan/issues.ts'
import { LOADING } from '../node/builtins/loading.ts'
import type { Loading } from '../node/builtins/loading.ts'
import { moduleError } from '../node/loader/module-error.ts'
import type { Provided } from '../node/loader/modules.ts'
import { theRealm } from './backends/index.ts'
import { lockForm } from './forms/lock-form.ts'
import { queueForm } from './forms/queue-form.ts'
import { schedulerForm } from './forms/scheduler-form.ts'
import { checkedExport, FUNCTIONS, namedExports, partOf, settingsSchema } from './module-exports.ts'
import type { ModuleExports } from './module-exports.ts'
import type { ModuleForm } from './real-lock.ts'

/** The forms of a module. The first one that applies counts; without one, it is a lock. */
const FORMS = [queueForm, schedulerForm]

const formOf = (exports: ModuleExports): ModuleForm =>
  FORMS.find((form) => form.applies(exports)) ?? lockForm

const listed = (exports: ModuleExports): string => {
  const names = Object.keys(exports).filter((name) => name !== '__esModule')
  return names.length === 0
    ? 'it exports nothing'
    : `it exports ${names.map((name) => `${name} (${describeValue(exports[name])})`).join(', ')}`
}

/**
 * Loads a module, without servers, and returns its exports.
 *
 * @throws InputError for a module that cannot be loaded
 */
export const exportsOf = (path: string, file: string, provided?: Provided): ModuleExports => {
  const realm = theRealm()
  const loading: Loading = { printed: [], missing: new Set() }
  const load = (): object => {
    const process = realm.inside.builtin('process') as object
    Reflect.set(process, LOADING, loading)
    const exports = realm.modules.loader(undefined, provided).load(file)
    Reflect.deleteProperty(process, LOADING)
    return exports
  }
  try {
    return namedExports(realm.alone(load))
  } catch (error) {
    throw moduleError(path, file, realm.modules.view.realError(error), loading)
  }
}

/** Names of exports that are locks: with `acquire`, or with all functions of another form. */
export const locksIn = (exports: ModuleExports): readonly string[] =>
  Object.keys(exports).filter((name) => {
    const has = (method: string): boolean => typeof partOf(exports, name)?.[method] === 'function'
    return has('acquire') || formOf(partOf(exports, name) ?? {}).needed.every(([one]) => has(one))
  })

/** The exports of the lock that the user named, or of the module if it is the lock. */
const chosenFrom = (
  path: string,
  all: ModuleExports,
  exportName: string | undefined,
): ModuleExports => {
  if (exportName !== undefined) {
    const chosen = partOf(all, exportName)
    if (chosen !== undefined) return chosen
    throw new InputError(
      `${path}: there is no export "${exportName}"${didYouMean(exportName, Object.keys(all))} with the functions \`acquire\` and \`release\`; ${listed(all)}`,
    )
  }
  const locks = locksIn(all)
  if ('acquire' in all || formOf(all).needed.every(([name]) => name in all) || locks.length === 0)
    return all
  const names = locks.map((name) => `${path}#${name}`).join(', ')
  throw new InputError(`${path}: found locks in its exports; choose one: ${names}`)
}

/**
 * Checks the exports of a module.
 *
 * @param exportName the export that is the lock, if the module has several
 * @throws InputError for a module that cannot be loaded, or lacks a required export
 */
export const inspectModule = (path: string, file: string, exportName?: string) => {
  const exports = chosenFrom(path, exportsOf(path, file), exportName)
  const functions = new Set(FUNCTIONS.filter((name) => typeof exports[name] === 'function'))
  const form = formOf(exports)
  const settings = form.settingsIn?.(path, exports)
  for (const [name, example] of form.needed) {
    if (typeof exports[name] === 'function') continue
    throw new InputError(
      `${path}: no function "${name}"; ${listed(exports)}; add \`export const ${name} = ${example}\``,
    )
  }
  const declared = checkedExport(path, 'locksim', settingsSchema, exports['locksim'] ?? {})
  const takesLost = functions.has('acquire') && (exports['acquire'] as () => unknown).length > 1
  return { declared, form, settings, functions, takesLost }
}
