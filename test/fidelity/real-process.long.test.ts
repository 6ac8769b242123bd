/** Programs print the same in a simulated process as in Node itself. */

import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { createRequire } from 'node:module'
import { createServer } from 'node:net'
import type { AddressInfo, Server, Socket } from 'node:net'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, it, onTestFinished } from 'vitest'
import { simulate } from '../support/helpers/program.ts'
import { realModule } from '../support/helpers/real-module.ts'

const fileOf = (name: string): string => join(import.meta.dirname, 'programs', `${name}.cjs`)

/** Longer than the timers of the programs are apart. */
const STALL_MS = 250

/** Holds up each turn of the event loop, as a busy machine does now and then. */
const STALLING = `const cell = new Int32Array(new SharedArrayBuffer(4))
setInterval(() => Atomics.wait(cell, 0, 0, ${STALL_MS})).unref()`

/** The output in a real Node process. The program gets the port of its server from the environment. */
const execute = async (
  name: string,
  { port, prelude = '' }: { port?: number; prelude?: string } = {},
): Promise<readonly string[]> => {
  const code = `${prelude}\nrequire(${JSON.stringify(fileOf(name))}).acquire()`
  const env = port === undefined ? {} : { SERVER_PORT: String(port) }
  // Some programs end their own process.
  const { stdout } = await promisify(execFile)(process.execPath, ['-e', code], {
    env: { TZ: 'UTC', LANG: 'en_US.UTF-8', ...env },
  }).catch((error: { readonly stdout: string }) => error)
  return stdout.trimEnd().split('\n')
}

const portOf = async (server: Server): Promise<number> => {
  onTestFinished(() => void server.close())
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  return (server.address() as AddressInfo).port
}

const converse = (socket: Socket): void => {
  let text = ''
  socket.on('error', () => undefined)
  socket.on('end', () => socket.end())
  socket.on('data', (chunk) => {
    const commands = (text + String(chunk)).split('\r\n')
    text = commands.pop() ?? ''
    for (const command of commands) {
      if (command === 'QUIT') socket.end('+OK\r\n')
      else socket.write('+PONG\r\n')
    }
  })
}

interface Answer {
  readonly status: number
  readonly headers: Record<string, string>
  readonly body: unknown
}

const { answer } = createRequire(import.meta.url)(fileOf('requests')) as {
  answer(request: object): Answer
}

const answering = createHttpServer((request, response) => {
  const chunks: Buffer[] = []
  request.on('data', (chunk: Buffer) => chunks.push(chunk))
  request.on('end', () => {
    const text = String(Buffer.concat(chunks))
    const { method, url: path } = request
    const asked = { method, path, body: text === '' ? undefined : (JSON.parse(text) as unknown) }
    const { status, headers, body } = answer(asked)
    response.writeHead(status, headers)
    response.end(typeof body === 'string' ? body : JSON.stringify(body))
  })
})

describe('a simulated process prints what a real one prints', () => {
  it.each([
    'order',
    'events',
    'streams',
    'util',
    'failures',
    'files',
    'globals',
    'printing',
    'servers',
    'time-zones',
  ])('of %s', async (name) => {
    expect(simulate(fileOf(name)).lines).toEqual(await execute(name))
  })

  it('of sockets', async () => {
    const port = await portOf(createServer({ allowHalfOpen: true }, converse))
    expect(simulate(fileOf('sockets')).lines).toEqual(await execute('sockets', { port }))
  })

  it.each(['order', 'events', 'util', 'failures', 'globals'])(
    'of %s, also if the real one is held up',
    async (name) => {
      expect(simulate(fileOf(name)).lines).toEqual(await execute(name, { prelude: STALLING }))
    },
  )

  it('of sockets, also if the real server is slow', async () => {
    const slow = createServer({ allowHalfOpen: true, pauseOnConnect: true }, (socket) => {
      converse(socket)
      setTimeout(() => socket.resume(), STALL_MS)
    })
    const port = await portOf(slow)
    expect(simulate(fileOf('sockets')).lines).toEqual(await execute('sockets', { port }))
  })

  it('of requests over http, even after other programs have sent some', async () => {
    const response = `new Response(null)
exports.acquire = () => undefined
exports.release = () => undefined`
    simulate(realModule({ 'response.cjs': response }))
    const port = await portOf(answering)
    expect(simulate(fileOf('requests')).lines).toEqual(await execute('requests', { port }))
  })
})
