/** The errors that the fault `refuse` can ask of Redis. */

import type { Reply } from '../../kernel/reply.ts'
import { CANNOT_SAVE, LOADING, NO_SCRIPT, OUT_OF_MEMORY, READ_ONLY } from './refusals.ts'
import type { RedisState } from './state.ts'

export const INJECTED_ERRORS = {
  /**
   * Commands that may need memory (`SET`, but not `DEL` or `PEXPIRE`), a script whose first write
   * is one of them, and all commands after `MULTI`.
   */
  OOM: OUT_OF_MEMORY,
  /** Writes, also in scripts, and `PING`. */
  MISCONF: CANNOT_SAVE,
  /** Writes, also in scripts. */
  READONLY: READ_ONLY,
  /** Commands on keys, scripts and `PING`. With `forMs`, `INFO` says `loading:1`. */
  LOADING,
  /**
   * `EVALSHA`, because the server forgets all scripts. Built-in models send `EVAL`, so it does not
   * affect them.
   */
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
