/** Explains in one message why real code did not get a free lock. */

import { InputError } from '../../engine/plan/errors.ts'
import { backends } from './backends/index.ts'
import type { CalmResult } from './calm-run.ts'
import { backendAdvice, backendAt } from '../../user-code/modules/other-backends.ts'
import type { ModuleForm } from './real-lock.ts'

const NOTES_MAX = 3

/** The error for a run without faults in which no client got the lock. */
export const calmFailure = (path: string, calm: CalmResult, form: ModuleForm): InputError => {
  const { events } = calm
  const endpoints = Object.values(calm.endpoints).flat()
  const [missing] = Object.values(backends).flatMap((one) => one.missingIn?.(events) ?? [])
  if (missing !== undefined) return new InputError(`${path}: ${missing}`)
  const notes = events.flatMap((event) => (event.kind === 'note' ? [event.text] : []))
  const where =
    endpoints.length === 0 ? 'it connected to no server' : `it connected to ${endpoints.join(', ')}`
  const printed = [...new Set(notes)].slice(0, NOTES_MAX).join('; ')
  const [ended] = events.flatMap((event) => (event.kind === 'crashed' && event.why) || [])
  const isDenied = events.some(({ kind }) => kind === 'denied')
  const result = ended === undefined ? form.whyNoGrant(isDenied) : `its process ended (${ended})`
  const failure = `${path}: ${result} in a run without faults; ${where}${printed === '' ? '' : `; notes: ${printed}`}`
  const [reason] = Object.values(backends).flatMap((one) => one.whyRefused?.(events) ?? [])
  if (reason !== undefined) return new InputError(`${failure}. ${reason}`)
  for (const endpoint of calm.endpoints.redis) {
    const backend = backendAt(endpoint)
    if (backend === undefined) continue
    const port = `the port of ${backend.name}. ${backendAdvice(backend)}`
    // If it also connects to a simulated backend, its lock may be there, and fail for another reason.
    return new InputError(
      endpoints.every((each) => backendAt(each) !== undefined)
        ? `${path}: it connects to ${endpoint}, ${port}`
        : `${failure}. ${endpoint} is ${port}`,
      { code: 'other-backend' },
    )
  }
  return new InputError(failure, ended === undefined && !isDenied ? { code: 'bad-setup' } : {})
}
