/** The checks that Node makes of the arguments of a socket. */

import type { Endpoint } from './endpoint.ts'
import { checkType, coded, wrongType } from './node-errors.ts'

/** Throws if an endpoint has neither a path nor a valid port. */
export const checkEndpoint = ({ path, port }: Endpoint): void => {
  if (path) return
  if (port === undefined) {
    const message = 'The "options" or "port" or "path" argument must be specified'
    throw coded(new TypeError(message), 'ERR_MISSING_ARGS')
  }
  if (typeof port !== 'number' && typeof port !== 'string') {
    throw wrongType('options.port', 'one of type number or string', port)
  }
  const number = String(port).trim() === '' ? NaN : Number(port)
  if (Number.isInteger(number) && number >= 0 && number < 65_536) return
  const shown = typeof port === 'string' ? `'${port}'` : port
  const message = `Port should be >= 0 and < 65536. Received type ${typeof port} (${shown}).`
  throw coded(new RangeError(message), 'ERR_SOCKET_BAD_PORT')
}

/** Throws if a value is not a valid timeout. */
export const checkTimeout = (ms: number): void => {
  checkType('msecs', 'number', ms)
  if (ms >= 0 && Number.isFinite(ms)) return
  const message = `The value of "msecs" is out of range. It must be a non-negative finite number. Received ${ms}`
  throw coded(new RangeError(message), 'ERR_OUT_OF_RANGE')
}
