/** The local server of the playground: the files of the web site, and the runs of the user's own locks. */

import { createServer } from 'node:http'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { SimulationError } from '#sim'
import { fileError } from '../../runs/files/text-file.ts'
import { InputError } from '../../runs/engine/plan/errors.ts'
import { answerData } from './data.ts'
import type { OwnLocks } from './own-locks.ts'
import { refusalOf } from './refusal.ts'
import type { SiteFile } from './site-files.ts'

/** What the server offers. */
export interface Offer {
  readonly files: ReadonlyMap<string, SiteFile>
  /** Missing if the page runs everything itself. */
  readonly locks?: OwnLocks | undefined
}

export interface PlayServer {
  readonly address: string
  close(): Promise<void>
}

const DATA = '/api/'

const HEADERS = {
  // Each page has a stricter policy of its own. Only a header can forbid frames.
  'content-security-policy':
    "default-src 'self' 'unsafe-inline' data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'cross-origin-resource-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cache-control': 'no-cache',
}

const fail = (response: ServerResponse, status: number, error: string): void => {
  response.writeHead(status, { 'content-type': 'application/json' })
  response.end(JSON.stringify({ error }))
}

const answer = async (
  request: IncomingMessage,
  response: ServerResponse,
  { files, locks }: Offer,
): Promise<void> => {
  const { method, headers, socket } = request
  const [path = '/'] = (request.url ?? '/').split('?')
  const isForData = path.startsWith(DATA)
  for (const [name, value] of Object.entries(HEADERS)) response.setHeader(name, value)
  const refusal = refusalOf({ method, headers, isForData }, socket.localPort ?? 0)
  if (refusal !== undefined) {
    fail(response, refusal.status, refusal.error)
    return
  }
  if (isForData && locks !== undefined) {
    await answerData(path.slice(DATA.length), request, response, locks)
    return
  }
  const file = files.get(path)
  if (file === undefined) {
    fail(response, 404, 'there is no such page')
    return
  }
  response.writeHead(200, { 'content-type': file.type, 'content-length': file.body.length })
  response.end(method === 'HEAD' ? undefined : file.body)
}

/** An error as an answer. Only mistakes of the user and of the lock are expected. */
const report = (response: ServerResponse, error: unknown): void => {
  const isExpected = error instanceof InputError || error instanceof SimulationError
  const text = error instanceof Error ? error.message : String(error)
  if (response.headersSent) response.end(`${JSON.stringify({ error: text })}\n`)
  else fail(response, isExpected ? 400 : 500, text)
}

/**
 * Starts the server. Other machines cannot reach it.
 *
 * @param port 0 for any free port
 * @throws InputError if the port is in use
 */
export const openServer = async (offer: Offer, port: number): Promise<PlayServer> => {
  const server = createServer((request, response) => {
    answer(request, response, offer).catch((error: unknown) => report(response, error))
  })
  await new Promise<void>((resolve, reject) => {
    server.once('error', (error) => reject(fileError('listen at port', String(port), error)))
    server.listen(port, '127.0.0.1', resolve)
  })
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        server.closeAllConnections()
      }),
  }
}
