/** The errors that the fault `refuse` can ask of Redis. */

import type { Reply } from '../../kernel/reply.ts'
import { CANNOT_SAVE, LOADING, NO_SCRIPT, OUT_OF_MEMORY, READ_ONLY } from './refusals.ts'
import type { RedisState } from './state.ts'

export const INJECTED_ERRORS = {
  OOM: OUT_OF_MEMORY,
  MISCONF: CANNOT_SAVE,
  READONLY: READ_ONLY,
  LOADING,
  NOSCRIPT: NO_SCRIPT,
} as const

/** The error, if a fault wants it now. It then holds for the whole request, also if a script catches it and tries again. */
export const injected = (
  { refuses, current }: RedisState,
  error: keyof typeof INJECTED_ERRORS,
): Reply<never> | undefined => {
  if (current === undefined) return undefined
  if (current.error !== error && refuses?.(error, current.connection) !== true) return undefined
  current.error = error
  return INJECTED_ERRORS[error]
}

/** The same for all errors that a write can get. */
export const injectedForWrite = (
  state: RedisState,
  needsMemory: boolean,
): Reply<never> | undefined =>
  (needsMemory ? injected(state, 'OOM') : undefined) ??
  injected(state, 'MISCONF') ??
  injected(state, 'READONLY')
