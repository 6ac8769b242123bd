/** Loads a module with top-level `await` in a run without faults, because it may wait for its servers. */

import { SimulationError } from '#sim'
import type { TraceEvent } from '#sim'
import { InputError } from '../../engine/plan/errors.ts'
import { runCalm } from './calm-run.ts'
import { lockForm } from './forms/lock-form.ts'
import { refusing, unobservedLock } from './observe.ts'
import type { ModuleForm } from './real-lock.ts'
import type { CallResult, LoadWatch } from './running-module.ts'

/** Returns the exports of the module, or what has stopped it. */
export const loadWithServers = (
  file: string,
  tables: string,
  begin: LoadWatch['begin'],
): CallResult => {
  let result: CallResult | undefined
  const watch: LoadWatch = { begin, end: (ended) => void (result ??= ended) }
  const form: ModuleForm = {
    ...lockForm,
    client(source, lock) {
      // The run is repeated if it lacks a server.
      result = undefined
      return lockForm.client({ ...source, watch }, lock)
    },
  }
  const base = {
    name: 'module',
    functions: new Set([]),
    exportName: undefined,
    form,
    settings: undefined,
  }
  const see = (event: TraceEvent): void => {
    if (event.kind === 'crashed')
      watch.end({ ok: false, value: `its process ended (${event.why})` })
  }
  const lock = unobservedLock(file, { claims: [], tables }, base)
  const until = (): boolean => result !== undefined
  try {
    refusing('its top-level `await`', () =>
      runCalm(lock, () => [{ look: () => undefined, see }], { until }),
    )
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    if (result === undefined || result.ok)
      return { ok: false, value: new SimulationError(error.message) }
  }
  return result ?? { ok: false, value: 'a top-level `await` did not end in a run without faults' }
}
