/** Sends the requests of the global `fetch`. */

import type { SocketEvent, HttpResponse } from '../outside.ts'
import { host, outside } from './environment.ts'
import { coded, connectionError, systemError } from './node-errors.ts'

const { STATUS_CODES } = host.builtin('http')

interface Options {
  readonly origin: string | URL
  readonly path: string
  readonly method: string
  readonly query?: Readonly<Record<string, string>>
  /** As an object, or names and values in turn. */
  readonly headers?: Readonly<Record<string, string>> | readonly string[] | null
  readonly body?: string | AsyncIterable<Uint8Array | string> | null
}

interface Handler {
  onConnect(abort: (reason?: Error) => void): void
  onHeaders(status: number, headers: readonly Buffer[], resume: () => void, text: string): boolean
  onData(chunk: Buffer): boolean
  onComplete(trailers: readonly []): void
  onError(error: Error): void
}

const bodyOf = async (body: Options['body']): Promise<Buffer> => {
  if (typeof body === 'string' || body instanceof host.global.Uint8Array) return Buffer.from(body)
  const chunks: Uint8Array[] = []
  for await (const chunk of body ?? []) chunks.push(Buffer.from(chunk as string))
  return Buffer.concat(chunks)
}

const headersOf = (headers: Options['headers']): Readonly<Record<string, string>> => {
  const pairs = Array.isArray(headers)
    ? (headers as readonly string[]).flatMap((name, at, list) =>
        at % 2 === 0 ? [[name, list[at + 1] ?? ''] as const] : [],
      )
    : Object.entries((headers ?? {}) as Readonly<Record<string, string>>)
  return Object.fromEntries(pairs.map(([name, value]) => [name.toLowerCase(), value]))
}

const pathOf = ({ path, query }: Options): string =>
  query === undefined ? path : `${path}?${new URLSearchParams(query).toString()}`

const answer = (handler: Handler, response: HttpResponse): void => {
  const headers = Object.entries(response.headers).flatMap(([name, value]) =>
    [value].flat().flatMap((each) => [Buffer.from(name), Buffer.from(each as string)]),
  )
  const text = STATUS_CODES[response.status] ?? ''
  handler.onHeaders(response.status, headers, () => undefined, text)
  if (response.body.length > 0) handler.onData(response.body)
  handler.onComplete([])
}

const undiciError = (name: string, message: string, code: string): Error =>
  coded(Object.assign(new Error(message), { name }), code)

const closedEarly = (): Error => undiciError('SocketError', 'other side closed', 'UND_ERR_SOCKET')

/** The defaults of undici's `connectTimeout` and `headersTimeout`. */
const TIMEOUTS_MS = { Connect: 10_000, Headers: 300_000 }

/** Sends each request on a connection of its own. */
const dispatch = (options: Options, handler: Handler): boolean => {
  const { origin, method, body } = options
  const [path, headers] = [pathOf(options), headersOf(options.headers)]
  const url = new URL(origin)
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80))
  let isOpen = false
  let cancel = (): void => undefined
  let isOver = false
  let stopTimer = (): void => undefined
  const abort = (reason?: Error): void => {
    if (isOver) return
    isOver = true
    cancel()
    handler.onError(reason ?? new Error('aborted'))
  }
  const waitFor = (what: keyof typeof TIMEOUTS_MS): void => {
    stopTimer()
    stopTimer = outside.setTimeout(TIMEOUTS_MS[what], () =>
      abort(
        undiciError(
          `${what}TimeoutError`,
          `${what} Timeout Error`,
          `UND_ERR_${what.toUpperCase()}_TIMEOUT`,
        ),
      ),
    )
  }
  handler.onConnect(abort)
  const onEvent = (event: SocketEvent): void => {
    if (event.kind === 'connect') {
      isOpen = true
      if (!isOver) waitFor('Headers')
      return
    }
    isOver = true
    cancel()
    if (event.kind === 'response') answer(handler, event.response)
    else if (event.kind !== 'error') handler.onError(closedEarly())
    else if (isOpen) handler.onError(systemError('read', event.code))
    else handler.onError(connectionError(event.code, url.hostname, port))
  }
  const send = (bytes: Buffer): void => {
    if (isOver) return
    const pipe = outside.connect('services', url.hostname, port, onEvent)
    cancel = () => {
      stopTimer()
      pipe.close()
    }
    waitFor('Connect')
    pipe.request?.({ method, host: url.hostname, path, headers, body: bytes })
  }
  bodyOf(body).then(send, (error: Error) => handler.onError(error))
  return true
}

// The library looks for it under this name, and otherwise opens its own connections.
Reflect.set(globalThis, Symbol.for('undici.globalDispatcher.1'), { dispatch })
