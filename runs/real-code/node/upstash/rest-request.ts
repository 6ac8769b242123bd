/** Reads the commands in a request to the REST API of Upstash (upstash.com/docs/redis/features/restapi, for @upstash/redis 1.41). */

import type { HttpRequest } from '../outside.ts'

export type RestCommand = readonly Buffer[]

/** What a valid request asks for. */
export interface RestCall {
  readonly kind: 'command' | 'pipeline' | 'multi-exec'
  readonly commands: readonly RestCommand[]
  readonly encoding: 'utf8' | 'base64'
}

/** The answer to a request that does not reach Redis. */
export interface RestRefusal {
  readonly status: number
  readonly error: string
}

const METHODS = ['HEAD', 'GET', 'POST', 'PUT']

/** Commands that need a connection of their own. */
const STATEFUL =
  /^(?:auth|client|discard|exec|hello|monitor|multi|quit|reset|select|(?:un)?watch|[ps]?(?:un)?subscribe|b[lrz]m?pop\w*|blmove)$/i

const jsonIn = (body: Buffer): unknown => {
  try {
    return JSON.parse(body.toString())
  } catch {
    return undefined
  }
}

/** Empty if the value is no command. */
const commandOf = (value: unknown): RestCommand =>
  Array.isArray(value) && value.every((word) => typeof word !== 'object')
    ? value.map((word) => Buffer.from(String(word)))
    : []

const decoded = (segment: string): Buffer =>
  Buffer.from(
    segment.replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16))),
    'latin1',
  )

/** The path comes first, then the body, then the query: `/set/key?NX&EX=10`. */
const commandInPath = (route: string, query: URLSearchParams, body: Buffer): RestCommand => {
  const options = [...query].filter(([name]) => name !== '_token').flat()
  const rest = [body, ...commandOf(options)].filter(({ length }) => length > 0)
  return [...route.split('/').map(decoded), ...rest]
}

const listIn = (body: Buffer): readonly RestCommand[] => {
  const list = jsonIn(body)
  return Array.isArray(list) ? list.map(commandOf) : []
}

/** Any token is accepted. */
export const readRestCall = ({
  method,
  path,
  headers,
  body,
}: HttpRequest): RestCall | RestRefusal => {
  const [, route = '', search] = /^\/*([^?]*?)\/?(\?.*)?$/.exec(path) ?? []
  const query = new URLSearchParams(search)
  if (!METHODS.includes(method)) return { status: 405, error: 'Method Not Allowed' }
  if (headers['authorization'] === undefined && !query.has('_token'))
    return { status: 401, error: 'Unauthorized' }
  const kind = route === 'pipeline' || route === 'multi-exec' ? route : 'command'
  const commands =
    kind === 'command'
      ? [route === '' ? commandOf(jsonIn(body)) : commandInPath(route, query, body)]
      : listIn(body)
  if (commands.length === 0 || commands.some(({ length }) => length === 0))
    return { status: 400, error: 'ERR failed to parse command' }
  return { kind, commands, encoding: headers['upstash-encoding'] === 'base64' ? 'base64' : 'utf8' }
}

/** The part of a request that is not modelled, if there is one. */
export const unmodelledIn = (
  { headers }: HttpRequest,
  { commands }: RestCall,
): string | undefined => {
  const format = String(headers['upstash-response-format'] ?? 'json')
  if (format !== 'json') return `the response format ${format}`
  return commands.map(([name]) => String(name).toUpperCase()).find((name) => STATEFUL.test(name))
}
