/** Connects a socket of a simulated process to the model of a server, with the service's own protocol over the simulated network. */

import { note, services } from '#sim'
import type { AnyService, Line, Reply, ServiceName, Waiter } from '#sim'
import { isUpkeep } from '../../engine/requests/message-rows.ts'
import { askedText } from './asked-text.ts'
import { stubProblemIn } from './builtins/stub-mark.ts'
import type { SocketEvent, Pipe } from './outside.ts'
import { connectToDirectory } from './directory.ts'
import type { NodeProcess } from './node-process.ts'
import { withStores } from './realm.ts'
import type { Frame } from './realm.ts'
import { quotedText } from '../../engine/requests/quoted-text.ts'
import { maskedData } from '../../engine/run/masked-events.ts'

/** A receiver that passes a reply to the event loop of the process. */
export const waiterFor = (
  nodeProcess: NodeProcess,
  frame: Frame | undefined,
  done: (reply: Reply<unknown>) => void,
): Waiter => ({
  accepts: () => true,
  fire: (_tag, reply) => nodeProcess.onSocketEvent(frame, () => done(reply as Reply<unknown>)),
})

/** The error that Node reports for a failed request or connection; undefined for a reply of the server. */
export const errorOf = (reply: Reply<unknown>): string | undefined => {
  if (reply.ok) return undefined
  if (reply.code === 'connection refused') return 'ECONNREFUSED'
  if (reply.code === 'connection closed') return 'EPIPE'
  if (reply.why !== 'timeout') return undefined
  return reply.code === 'timeout' ? 'ETIMEDOUT' : 'ECONNRESET'
}

/** The same for a connection that is open: a machine on which no process listens any more resets it. */
export const errorWhileOpen = (reply: Reply<unknown>): string | undefined => {
  const error = errorOf(reply)
  return error === 'ECONNREFUSED' ? 'ECONNRESET' : error
}

/** Passes on the data of one instant as one event, in the next instant. A real socket does that if its process was busy. */
export const joiningData = (nodeProcess: NodeProcess, onEvent: (event: SocketEvent) => void) => {
  const chunks: Buffer[] = []
  const flush = (): void => {
    if (chunks.length > 0) onEvent({ kind: 'data', bytes: Buffer.concat(chunks.splice(0)) })
  }
  return (event: SocketEvent): void => {
    if (event.kind !== 'data') {
      flush()
      onEvent(event)
    } else if (chunks.push(event.bytes) === 1) nodeProcess.setTimeout(1 / 8, flush)
  }
}

/** Opens a connection to a server, in the protocol of its service. */
export const connect = (
  nodeProcess: NodeProcess,
  name: ServiceName,
  server: number,
  [host, port]: readonly [string, number],
  onEvent: (event: SocketEvent) => void,
): Pipe => {
  const { machine } = nodeProcess.environment
  const wire = (services[name] as AnyService).wire?.(port)
  if (wire === undefined) throw new Error(`${name} has no protocol of its own`)
  if (wire.toDirectory) return connectToDirectory(nodeProcess, name, wire, onEvent)
  const { frame } = nodeProcess.realm
  const onMail = (run: () => void): void => nodeProcess.onSocketEvent(frame, run)
  const socket = machine.socket(name, server, () => onMail(() => onEvent({ kind: 'end' })))
  const fail = (code: string): void => onEvent({ kind: 'error', code })
  const { jobs } = nodeProcess
  let session: number | undefined
  let waiting = 0
  let hasEnded = false
  // After everything that the server sends in the same step.
  const hangUp = (): void => void nodeProcess.setImmediate(() => onEvent({ kind: 'end' }))
  // A server closes the connection when its client has ended it and all replies were sent.
  const endIfDone = (): void => {
    if (hasEnded && waiting === 0) hangUp()
  }

  const line: Line = {
    memory: nodeProcess.memory(),
    endpoint: `${host}:${port}`,
    ask(body, done, words) {
      const own = jobs.buffered.take(session, body) ?? (nodeProcess.realm.frame as Frame)
      // Requests that keep a connection alive do not belong to any client.
      const asking = isUpkeep(body) ? own : jobs.frameOfRequest(own, body)
      waiting++
      let isAnswered = false
      let { caller } = nodeProcess.realm
      jobs.beginWait(asking, () =>
        isAnswered ? undefined : `the reply to ${quotedText(maskedData(body, nodeProcess.mask))}`,
      )
      // As in Node, the events of a socket have the `AsyncLocalStorage` of the code that opened it.
      const waiter = waiterFor(nodeProcess, withStores(asking, frame ?? {}), (reply) => {
        waiting--
        isAnswered = true
        // Later errors come from this reply, or from another attempt.
        caller &&= { ...caller }
        if (!reply.ok) nodeProcess.realm.activity?.step(origin, 'error')
        const error = errorWhileOpen(reply)
        if (error === undefined) {
          done(reply)
          endIfDone()
        } else fail(error)
      })
      if (caller !== undefined)
        Object.assign(waiter, {
          caller: {
            get error() {
              return caller?.error
            },
          },
        })
      const source = nodeProcess.realm.lineNow?.()?.text ?? own.line
      const origin = jobs.originToSend(asking.origin)
      if (!isUpkeep(body))
        nodeProcess.announce(
          origin,
          socket.server,
          () => askedText(...maskedData([body, words] as const, nodeProcess.mask)),
          source,
        )
      nodeProcess.asked.push(() => socket.send(body, origin, waiter, source))
    },
    say: (bytes) => onEvent({ kind: 'data', bytes: Buffer.from(bytes, 'latin1') }),
    hear(channel, listener) {
      const letters = socket.channel(channel)
      const waiter: Waiter = {
        accepts: () => true,
        fire(_tag, letter) {
          onMail(() => listener(letter))
          letters.await(waiter, 0)
        },
      }
      letters.await(waiter, 0)
    },
    hangUp,
    identify: (number) => jobs.buffered.open((session = number)),
    giveUp: (why) => nodeProcess.giveUp(why),
  }
  const take = wire.open(line)
  const opened = waiterFor(nodeProcess, frame, (reply) => {
    const error = errorOf(reply)
    if (error === undefined) onEvent({ kind: 'connect' })
    else fail(error)
  })
  nodeProcess.asked.push(() => socket.open(opened))
  const probesFailed = waiterFor(nodeProcess, frame, (reply) => {
    const error = errorOf(reply) as string
    nodeProcess.asked.push(() =>
      note(`TCP keepalive ends its connection to ${socket.server}: ${error}`),
    )
    fail(error)
  })
  return {
    write(bytes) {
      const text = bytes.toString('latin1')
      const problem = stubProblemIn(text)
      if (problem === undefined) take(text)
      else nodeProcess.giveUp(problem)
    },
    keepAlive: (isOn, idleSeconds) => socket.keepAlive(isOn, idleSeconds, probesFailed),
    end() {
      hasEnded = true
      endIfDone()
    },
    close: () => nodeProcess.asked.push(() => socket.close()),
  }
}
