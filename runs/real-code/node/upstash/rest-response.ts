/** Turns the replies of Redis into a response of the REST API of Upstash. */

import type { HttpResponse } from '../outside.ts'
import type { RestCall } from './rest-request.ts'

type RestValue = null | number | string | { readonly error: string } | readonly RestValue[]

/** The value of one whole reply in RESP2. */
const valueIn = (bytes: Buffer, encoding: RestCall['encoding']): RestValue => {
  let at = 0
  const take = (end: number): Buffer => {
    const part = bytes.subarray(at, end)
    at = end + '\r\n'.length
    return part
  }
  const next = (): RestValue => {
    const line = take(bytes.indexOf('\r\n', at)).toString()
    const [sign, text] = [line[0], line.slice(1)]
    if (sign === '-') return { error: text }
    if (sign === '+') return text === 'OK' ? text : Buffer.from(text).toString(encoding)
    const number = Number(text)
    if (sign === ':') return number
    if (number < 0) return null
    return sign === '$'
      ? take(at + number).toString(encoding)
      : Array.from({ length: number }, next)
  }
  return next()
}

const isError = (value: RestValue): boolean =>
  typeof value === 'object' && value !== null && 'error' in value

const entryOf = (value: RestValue): unknown => (isError(value) ? value : { result: value })

export const jsonResponse = (status: number, body: unknown): HttpResponse => ({
  status,
  headers: { 'content-type': 'application/json' },
  body: Buffer.from(JSON.stringify(body)),
})

/** For a transaction, the replies include those to MULTI and EXEC. */
export const restResponse = (
  { kind, encoding }: RestCall,
  replies: readonly Buffer[],
): HttpResponse => {
  const values = replies.map((reply) => valueIn(reply, encoding))
  if (kind === 'pipeline') return jsonResponse(200, values.map(entryOf))
  const error = values.find(isError)
  if (error !== undefined) return jsonResponse(400, error)
  const last = values.at(-1) ?? null
  return jsonResponse(200, kind === 'command' ? entryOf(last) : [last].flat().map(entryOf))
}
