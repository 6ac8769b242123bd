/** Replies: every call says whether what it asked for has happened, certainly has not, or may have. */

/**
 * The outcome of a call. After a `timeout` (or a connection reset while the request was under way) the request **may have been executed**:
 * many published lock bugs come from treating it as a failure.
 */
export type Reply<Value> =
  | { readonly ok: true; readonly value: Value }
  | {
      readonly ok: false
      readonly why: 'refused'
      readonly happened: 'no'
      /** The error code of the real server, e.g. `ER_DUP_ENTRY`, `NODEEXISTS`, `connection refused`. */
      readonly code: string
    }
  | {
      readonly ok: false
      readonly why: 'timeout'
      readonly happened: 'unknown'
      readonly code: 'timeout' | 'connection reset'
    }

/** The reply to a request that was executed. */
export const ok = <Value>(value: Value): Reply<Value> => ({ ok: true, value })

/** The reply to a request that was certainly not executed. */
export const refused = (code: string): Reply<never> => ({
  ok: false,
  why: 'refused',
  happened: 'no',
  code,
})

/** The result of a call without an answer in time. */
export const TIMEOUT: Reply<never> = {
  ok: false,
  why: 'timeout',
  happened: 'unknown',
  code: 'timeout',
}

/** The result of a call whose connection broke before the answer came. */
export const CONNECTION_RESET: Reply<never> = {
  ok: false,
  why: 'timeout',
  happened: 'unknown',
  code: 'connection reset',
}
