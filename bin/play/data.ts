/** The data of the local server: answers to the requests that `runs/output/pages/play/protocol.ts` describes. */

import type { IncomingMessage, ServerResponse } from 'node:http'
import { parseJson } from '../../runs/files/parse-json.ts'
import { InputError } from '../../runs/engine/plan/errors.ts'
import type { PlayQuestion } from '../../runs/commands/play/play-task.ts'
import type { OwnLocks } from './own-locks.ts'
import { BODY_MAX_BYTES } from './refusal.ts'

const bodyOf = async (request: IncomingMessage): Promise<unknown> => {
  const chunks: Buffer[] = []
  let length = 0
  for await (const chunk of request as AsyncIterable<Buffer>) {
    length += chunk.length
    if (length > BODY_MAX_BYTES) {
      throw new InputError(`the request has more than ${BODY_MAX_BYTES} bytes`)
    }
    chunks.push(chunk)
  }
  const body = parseJson(Buffer.concat(chunks).toString('utf8'), 'the request')
  if (typeof body === 'object' && body !== null) return body
  throw new InputError('the request: expected an object')
}

const find = async (body: unknown, response: ServerResponse, locks: OwnLocks): Promise<void> => {
  const stopped = new AbortController()
  response.on('close', () => stopped.abort())
  response.writeHead(200, { 'content-type': 'application/x-ndjson' })
  const say = (name: string, json: string): void => void response.write(`{"${name}":${json}}\n`)
  const found = await locks.find(
    body as Parameters<OwnLocks['find']>[0],
    (progress) => say('progress', JSON.stringify(progress)),
    stopped.signal,
  )
  say('found', found)
  response.end()
}

/** How often the server checks whether a file has changed. */
const CHECK_MS = 300

/** Sends an event after each change of the user's locks, until the page is closed. */
const streamChanges = (response: ServerResponse, locks: OwnLocks): void => {
  let before = locks.version()
  response.writeHead(200, { 'content-type': 'text/event-stream' })
  response.flushHeaders()
  const timer = setInterval(() => {
    const now = locks.version()
    if (now !== before) response.write('data: changed\n\n')
    before = now
  }, CHECK_MS)
  response.on('close', () => clearInterval(timer))
}

/**
 * Answers a request for data.
 *
 * @throws InputError for a request that is not valid
 * @throws SimulationError if the code of the lock failed
 */
export const answerData = async (
  name: string,
  request: IncomingMessage,
  response: ServerResponse,
  locks: OwnLocks,
): Promise<void> => {
  const send = async (question: Parameters<OwnLocks['answer']>[0]): Promise<void> => {
    const json = await locks.answer(question)
    response.writeHead(200, { 'content-type': 'application/json' })
    response.end(json)
  }
  switch (`${request.method} ${name}`) {
    case 'GET locks':
      return send({ kind: 'locks' })
    case 'GET changes':
      return streamChanges(response, locks)
    case 'POST simulate':
      return send({ kind: 'simulate', request: await bodyOf(request) } as PlayQuestion & {
        kind: 'simulate'
      })
    case 'POST find':
      return find(await bodyOf(request), response, locks)
    default:
      throw new InputError(`there is no ${request.method} ${name}`)
  }
}
