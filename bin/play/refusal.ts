/** Decides which requests the local server refuses, so that no other web site can use it. */

import type { IncomingHttpHeaders } from 'node:http'

/** Why a request is refused. */
export interface HttpRefusal {
  readonly status: number
  readonly error: string
}

/** What decides. */
export interface Asked {
  readonly method: string | undefined
  readonly headers: IncomingHttpHeaders
  /** Whether it is for data, and not for a page or one of its files. */
  readonly isForData: boolean
}

/** Longer than any plan that the page accepts. */
export const BODY_MAX_BYTES = 1_000_000

/**
 * The reason to refuse a request to the server at this port; undefined if there is none.
 *
 * The name in `Host` is checked because another site can let its own name point to this machine. `Origin` and
 * `Sec-Fetch-Site` name the site whose page sends the request. Only programs that are not browsers leave out both.
 */
export const refusalOf = (
  { method, headers, isForData }: Asked,
  port: number,
): HttpRefusal | undefined => {
  const { host, origin } = headers
  if (host !== `127.0.0.1:${port}` && host !== `localhost:${port}`) {
    return { status: 403, error: 'this server only answers at localhost' }
  }
  const site = headers['sec-fetch-site'] ?? 'none'
  const isOtherPage = isForData && site !== 'same-origin' && site !== 'none'
  if (isOtherPage || (origin !== undefined && origin !== `http://${host}`)) {
    return { status: 403, error: 'this server only answers its own page' }
  }
  if (method === 'POST' && isForData) {
    const type = headers['content-type']?.split(';')[0]?.trim().toLowerCase()
    if (type !== 'application/json') return { status: 415, error: 'expected application/json' }
    return Number(headers['content-length'] ?? 0) > BODY_MAX_BYTES
      ? { status: 413, error: `expected at most ${BODY_MAX_BYTES} bytes` }
      : undefined
  }
  return method === 'GET' || method === 'HEAD'
    ? undefined
    : { status: 405, error: `found ${method}, expected GET` }
}
