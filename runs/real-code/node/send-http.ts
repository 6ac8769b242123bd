/** HTTP requests to the services of the user's module, which run on the simulated machine of the store. */

import { SimulationError, wordsOf } from '#sim'
import type { HostAnswer, HostRequest } from '#sim'
import { withoutTraps } from '../../user-code/traps/traps.ts'
import { httpText } from './asked-text.ts'
import { accepted, isExport } from './collectors.ts'
import type { NodeProcess } from './node-process.ts'
import { backendAdvice, backendOfRequest } from '../../user-code/modules/other-backends.ts'
import type { SocketEvent, HttpRequest, HttpResponse, Pipe } from './outside.ts'
import { errorOf, errorWhileOpen, waiterFor } from './connect-socket.ts'
import { maskedData } from '../../engine/run/masked-events.ts'

/** A request as a service in the user's module gets it. */
interface ServiceRequest {
  readonly method: string
  /** With the query. */
  readonly path: string
  readonly headers: HttpRequest['headers']
  /** The parsed value for JSON, otherwise the text. */
  readonly body: unknown
}

/** Answers requests to one host. `memory` is its only state. */
export type Service = (request: ServiceRequest, memory: object) => unknown

interface Answer {
  readonly status?: number
  readonly headers?: HttpResponse['headers']
  readonly body?: unknown
}

const READS = ['GET', 'HEAD', 'OPTIONS']
const FIRST_ERROR = 400

const readBody = ({ headers, body }: HttpRequest): unknown => {
  const text = body.toString()
  if (text === '') return undefined
  if (!String(headers['content-type']).includes('json')) return text
  try {
    return JSON.parse(text) as unknown
  } catch {
    return text
  }
}

const responseOf = ({ status = 200, headers = {}, body }: Answer): HttpResponse => {
  const isText = typeof body === 'string'
  const type = isText ? 'text/plain' : 'application/json'
  const text = body === undefined ? '' : isText ? body : JSON.stringify(body)
  return { status, headers: { 'content-type': type, ...headers }, body: Buffer.from(text) }
}

/** Calls the module's service, outside of the process that sent the request. */
const answerBy = (
  nodeProcess: NodeProcess,
  service: Service,
  request: HttpRequest,
  memory: object,
): Answer => {
  const { method, path, headers } = request
  const where = `services.${request.host} (${method} ${path})`
  let answer: unknown
  try {
    const seen = { method, path, headers, body: readBody(request) }
    answer = withoutTraps(() => nodeProcess.realm.alone(() => service(seen, memory)))
  } catch (error) {
    throw new SimulationError(`${where} threw ${wordsOf(error)}`)
  }
  if (typeof (answer as { readonly then?: unknown } | null | undefined)?.then === 'function') {
    throw new SimulationError(
      `${where} returned a promise; it must return the response itself, without async`,
    )
  }
  return (answer ?? {}) as Answer
}

/** A request for the model of the store; `service` answers when it arrives. */
const KEY_IN_BODY = /idempoten\w*\W+[^"&]+/i

const payloadOf = ({ headers, body }: HttpRequest): NonNullable<HostRequest['payload']> => {
  const [names, text] = [Object.keys(headers), body.toString()]
  const keyName = names.find((name) => /idempoten|dedup|paypal-request-id/.test(name))
  return {
    content: text.replace(KEY_IN_BODY, ''),
    idempotencyKey: keyName === undefined ? KEY_IN_BODY.exec(text)?.[0] : String(headers[keyName]),
    isConditional: names.some((name) => /^if-|fenc|^(?:x-)?version/.test(name)),
  }
}

const bodyOf = (nodeProcess: NodeProcess, service: Service, asked: HttpRequest): HostRequest => ({
  op: 'host',
  host: asked.host,
  what: `${asked.method} ${asked.path}`,
  writes: !READS.includes(asked.method),
  ...(nodeProcess.environment.statesRequests === true && { payload: payloadOf(asked) }),
  answer(memory, errorStatus): HostAnswer {
    const response = responseOf(
      errorStatus === undefined
        ? answerBy(nodeProcess, service, asked, memory)
        : { status: errorStatus, body: 'Internal Server Error' },
    )
    return { isDone: response.status < FIRST_ERROR, response }
  },
})

const withoutService = ({ realm, environment }: NodeProcess, request: HttpRequest): string => {
  const { method, path, host } = request
  const sent = `sent ${method} ${path} to ${host}, but no service answers there`
  const remedy = `add \`export const services = { '${host}': (request) => ({ status: 200 }) }\` to its module`
  const backend = backendOfRequest(request)
  realm.usedOtherBackend ||= backend !== undefined
  if (backend === undefined && environment.statesRequests === true) return `${sent}; ${remedy}`
  const limit = backend ? backendAdvice(backend) : 'The lock itself must be on Redis or PostgreSQL'
  // Such a service would grant a lock to everybody.
  return `${sent}. If the request is not part of the lock, ${remedy}. ${limit}`
}

const isLast = ({ headers }: HttpRequest | HttpResponse): boolean =>
  /\bclose\b/i.test(String(headers['connection']))

/** Opens a connection that carries whole requests and responses, one at a time. */
export const connectToServices = (
  nodeProcess: NodeProcess,
  onEvent: (event: SocketEvent) => void,
): Pipe => {
  const { frame } = nodeProcess.realm
  let state: 'opening' | 'open' | 'closed' = 'opening'
  /** Sends the request that was made before the connection was open. */
  let early: (() => void) | undefined
  const tell = (event: SocketEvent): void => {
    if (state !== 'closed') onEvent(event)
  }
  const ended = (): void => tell({ kind: 'end' })
  const hangUp = (): void => void nodeProcess.setImmediate(ended)
  const { machine } = nodeProcess.environment
  const socket = machine.socket('store', 0, () => nodeProcess.inbox.put({ frame, run: ended }))

  const request = (asked: HttpRequest): void => {
    const service = nodeProcess.environment.serviceOf(asked.host)
    if (service === undefined) {
      if (isExport(asked)) nodeProcess.setImmediate(() => tell(accepted()))
      else nodeProcess.giveUp(withoutService(nodeProcess, asked))
      return
    }
    const { origin } = nodeProcess.frameOfRequest()
    const source = nodeProcess.realm.lineNow?.()?.text ?? nodeProcess.realm.frame?.line
    const answered = waiterFor(nodeProcess, nodeProcess.realm.frame, (reply) => {
      const code = errorWhileOpen(reply)
      if (code !== undefined) tell({ kind: 'error', code })
      if (!reply.ok) return
      const response = reply.value as HttpResponse
      tell({ kind: 'response', response })
      if (isLast(asked) || isLast(response)) hangUp()
    })
    const send = (): void => {
      nodeProcess.announce(
        origin,
        socket.server,
        () => httpText(maskedData(asked, nodeProcess.mask)),
        source,
      )
      nodeProcess.asked.push(() =>
        socket.send(bodyOf(nodeProcess, service, asked), origin, answered),
      )
    }
    if (state === 'open') send()
    else early = send
  }

  const opened = waiterFor(nodeProcess, frame, (reply) => {
    const code = errorOf(reply)
    if (code !== undefined) tell({ kind: 'error', code })
    else if (state === 'opening') {
      state = 'open'
      onEvent({ kind: 'connect' })
      if (state === 'open') early?.()
    }
  })
  nodeProcess.asked.push(() => socket.open(opened))
  return {
    request,
    write: () =>
      nodeProcess.giveUp(
        'wrote to a socket of an HTTP stub, which takes only whole requests; use node:http or fetch()',
      ),
    end: hangUp,
    close() {
      state = 'closed'
      nodeProcess.asked.push(() => socket.close())
    },
  }
}
