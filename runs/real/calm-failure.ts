/** Explains in one message why real code did not get a free lock. */

import type { TraceEvent } from '#sim'
import { InputError } from '../plan/errors.ts'
import type { CalmResult } from './calm-run.ts'
import { lineFor } from './module.ts'
import { backendAdvice, backendAt } from '../node/other-backends.ts'

const NOTES_MAX = 3

/** What the code did instead. */
const resultOf = (events: readonly TraceEvent[], isQueue: boolean): string => {
  for (const event of events) {
    if (event.kind === 'crashed' && event.why !== undefined)
      return `its process ended (${event.why})`
  }
  if (isQueue) return 'the handler was not called (do add and register use the same queue?)'
  return events.some(({ kind }) => kind === 'denied')
    ? 'acquire did not get the lock, which was free,'
    : 'acquire did not return'
}

const MISSING_TABLE = /relation \\"(.*?)\\" does not exist/

/** The advice if the database has answered that a table is missing. */
export const missingTableIn = (events: readonly TraceEvent[]): string | undefined => {
  const replies = events.flatMap((event) => (event.kind === 'reply-sent' ? [event.body] : []))
  const [, table] = MISSING_TABLE.exec(JSON.stringify(replies)) ?? []
  return (
    table &&
    `the table ${table} does not exist; create it with ${lineFor(`tables: 'CREATE TABLE ${table} (…)'`)}`
  )
}

/** The error for a run without faults in which no client got the lock. */
export const calmFailure = (path: string, calm: CalmResult, isQueue: boolean): InputError => {
  const { events } = calm
  const endpoints = Object.values(calm.endpoints).flat()
  const missing = calm.endpoints.sql.length > 0 ? missingTableIn(events) : undefined
  if (missing !== undefined) return new InputError(`${path}: ${missing}`)
  const notes = events.flatMap((event) => (event.kind === 'note' ? [event.text] : []))
  const where =
    endpoints.length === 0 ? 'it connected to no server' : `it connected to ${endpoints.join(', ')}`
  const printed = [...new Set(notes)].slice(0, NOTES_MAX).join('; ')
  const failure = `${path}: ${resultOf(events, isQueue)} in a run without faults; ${where}${printed === '' ? '' : `; notes: ${printed}`}`
  for (const endpoint of calm.endpoints.redis) {
    const backend = backendAt(endpoint)
    if (backend === undefined) continue
    const port = `the port of ${backend.name}. ${backendAdvice(backend)}`
    // If it also connects to a simulated backend, its lock may be there, and fail for another reason.
    return new InputError(
      endpoints.every((each) => backendAt(each) !== undefined)
        ? `${path}: it connects to ${endpoint}, ${port}`
        : `${failure}. ${endpoint} is ${port}`,
    )
  }
  return new InputError(failure)
}
