/** Sends the commands in HTTP requests to Upstash over a connection to the simulated Redis, so that every fault applies to them. */

import type { NodeProcess } from '../node-process.ts'
import type { HttpRequest, HttpResponse, Pipe, SocketEvent } from '../outside.ts'
import { inFrame } from '../patches/library-patch.ts'
import type { PipelineFrame } from '../patches/upstash-attribution.ts'
import { readRestCall, unmodelledIn } from './rest-request.ts'
import type { RestCall, RestCommand } from './rest-request.ts'
import { jsonResponse, restResponse } from './rest-response.ts'

/** QStash, Vector and Search are other products. */
const HOST = /^(?!qstash).*(?<!-vector|-search)\.upstash\.io$|\.kv\.vercel-storage\.com$/

/** A database has the same host for both protocols, so both lead to one server. */
const REDIS_PORT = 6379

/** Whether HTTP requests to this host are for Redis. */
export const isRestHost = (host: string): boolean => HOST.test(host)

const bytesOf = (words: RestCommand): Buffer => {
  const parts = words.map((word) => `$${word.length}\r\n${word.toString('latin1')}\r\n`)
  return Buffer.from(`*${words.length}\r\n${parts.join('')}`, 'latin1')
}

const commandsFor = ({ kind, commands }: RestCall): readonly RestCommand[] =>
  kind === 'multi-exec' ? [[Buffer.from('MULTI')], ...commands, [Buffer.from('EXEC')]] : commands

/** Opens a connection that carries one request at a time. */
export const connectToRest = (
  nodeProcess: NodeProcess,
  host: string,
  onEvent: (event: SocketEvent) => void,
): Pipe => {
  const { realm } = nodeProcess
  let isOpen = false
  let isClosed = false
  /** Sends the request that was made before the connection was open. */
  let early: (() => void) | undefined
  /** The model delivers each reply as one piece. */
  let onReply: ((bytes: Buffer) => void) | undefined
  const tell = (event: SocketEvent): void => {
    if (!isClosed) onEvent(event)
  }
  const respond = (response: HttpResponse): void => tell({ kind: 'response', response })

  const pipe = nodeProcess.connect('backend', host, REDIS_PORT, (event) => {
    if (event.kind === 'data') return onReply?.(event.bytes)
    tell(event)
    if (event.kind !== 'connect' || isClosed) return
    isOpen = true
    early?.()
  })

  const send = (request: HttpRequest, frame: PipelineFrame | undefined): void => {
    const call = readRestCall(request)
    if ('error' in call) {
      const refusal = jsonResponse(call.status, { error: call.error })
      return void nodeProcess.setTimeout(1, () => respond(refusal), frame)
    }
    const missing = unmodelledIn(request, call)
    if (missing !== undefined)
      return nodeProcess.giveUp(
        `it uses ${missing} over the REST API of Upstash, which locksim does not model`,
      )
    const commands = commandsFor(call)
    const replies: Buffer[] = []
    onReply = (bytes) => {
      if (replies.push(bytes) === commands.length) respond(restResponse(call, replies))
    }
    const frames = call.kind === 'pipeline' ? frame?.ofCommands : undefined
    for (const [at, command] of commands.entries())
      inFrame(realm, frames?.[at] ?? frame, () => pipe.write(bytesOf(command)))
  }

  return {
    ...pipe,
    request(request) {
      const { frame } = realm
      if (isOpen) send(request, frame)
      else early = () => send(request, frame)
    },
    write: () => nodeProcess.giveUp(`wrote to a socket of ${host}; use node:https or fetch()`),
    close() {
      isClosed = true
      pipe.close()
    },
  }
}
