/** The errors that the fault `refuse` can ask of PostgreSQL. */

import type { Session, SqlState } from './memory.ts'

export const INJECTED_ERRORS = ['57014', '40001', '40P01', '57P01'] as const

/** Whether a fault wants this error for the current statement of a session. */
export const isInjected = (
  { refuses }: SqlState,
  { request }: Session,
  error: (typeof INJECTED_ERRORS)[number],
): boolean => request !== undefined && refuses?.(error, request.connection) === true
