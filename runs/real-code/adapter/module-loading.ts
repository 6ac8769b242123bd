/** Loads a module in a process of its own, and records what it does and where it stops. */

import { promiseHooks } from 'node:v8'
import * as v from 'valibot'
import { LOADING } from '../node/builtins/loading.ts'
import type { Loading } from '../node/builtins/loading.ts'
import type { Loader, Provided } from '../node/loader/modules.ts'
import { awaitErrors } from '../node/loader/top-level-await.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { theRealm } from './backends/index.ts'
import { firstSqlOf } from './migrations/read-migrations.ts'
import { settingsSchema } from './module-exports.ts'
import { loadWithServers } from './module-start.ts'
import { messageOf } from './running-module.ts'
import type { CallResult } from './running-module.ts'
import type { LoadFailure } from '../node/loader/load-advice.ts'

/** One attempt to load a module. */
export interface LoadResult {
  readonly loader: Loader
  readonly loading: Loading
  /** Empty if it has failed. */
  readonly exports: object
  /** The variable TZ after it. */
  readonly timeZone?: string | undefined
  readonly failure?: LoadFailure
}

interface LoadOptions {
  readonly provided?: Provided | undefined
  /** Whether errors get stacks. Only for a module that has failed before, so that no shared library keeps one. */
  readonly hasStacks?: boolean
}

const FRAMES_MAX = 200

/** Starts the record in the running process, and returns the function that ends it. */
const beginRecord = (loader: Loader): ((result: CallResult) => LoadResult) => {
  const { inside, modules, hasStacks } = theRealm()
  const loading: Loading = { printed: [], missing: new Set() }
  const process = inside.builtin('process') as NodeJS.Process
  Reflect.set(process, LOADING, loading)
  if (hasStacks) (inside.error('').constructor as ErrorConstructor).stackTraceLimit = FRAMES_MAX
  return ({ ok, value }) => {
    Reflect.deleteProperty(process, LOADING)
    if (ok) return { loader, loading, exports: value as object, timeZone: process.env['TZ'] }
    const behind = loader.importsBehind(value)
    const imports = behind.length > 0 ? behind : (loader.evaluations()?.unfinished ?? [])
    const failure = { ...loading, error: modules.view.realError(value), imports }
    return { loader, loading, exports: {}, failure }
  }
}

const attempt = (call: () => unknown): CallResult => {
  try {
    return { ok: true, value: call() }
  } catch (error) {
    return { ok: false, value: error }
  }
}

const loadAtOnce = (file: string, { provided }: LoadOptions): LoadResult => {
  const realm = theRealm()
  const loader = realm.modules.loader(provided)
  return realm.alone(() => {
    const promises: Promise<unknown>[] = []
    const stop = promiseHooks.onInit((promise) => promises.push(promise)) as () => void
    const end = beginRecord(loader)
    const result = end(attempt(() => loader.load(file)))
    realm.discard(promises)
    stop()
    return result
  })
}

/** The tables of a module are known only after a first attempt. */
const loadAwaiting = (file: string, tables = ''): LoadResult => {
  let end: ReturnType<typeof beginRecord> | undefined
  const ended = loadWithServers(file, tables, (loader) => void (end = beginRecord(loader)))
  // Without a record, the tables have kept the process from starting.
  if (end === undefined) throw new InputError(`${file}: ${messageOf(ended.value)}`)
  const result = end(ended)
  if (ended.ok || tables !== '') return result
  const { value } = theRealm().alone(() => attempt(() => result.loader.settings()))
  const stated = v.safeParse(
    v.object(v.pick(settingsSchema, ['migrations', 'tables']).entries),
    value,
  )
  const sql = stated.success ? firstSqlOf(file, file, stated.output).sql : ''
  return sql === '' ? result : loadAwaiting(file, sql)
}

/** Loads a module once. Only if it has top-level `await`, it gets servers and time. */
export const loadAlone = (file: string, options: LoadOptions = {}): LoadResult => {
  const realm = theRealm()
  const { stackTraceLimit } = Error
  realm.hasStacks = options.hasStacks === true
  if (realm.hasStacks) Error.stackTraceLimit = FRAMES_MAX
  try {
    realm.modules.awaiting.delete(file)
    const result = loadAtOnce(file, options)
    if (options.provided !== undefined || !awaitErrors.has(result.failure?.error as object))
      return result
    realm.modules.awaiting.add(file)
    return loadAwaiting(file)
  } finally {
    realm.hasStacks = false
    Error.stackTraceLimit = stackTraceLimit
  }
}
