/** Requests to etcd as JSON over HTTP (its gRPC gateway). */

import { Agent, request } from 'node:http'
import type { ClientRequest } from 'node:http'

/** The response of the gateway; contains `error` if the request is refused. */
export type Json = Readonly<Record<string, unknown>>

/** A connection to one server. */
export class Gateway {
  readonly port: number
  private readonly agent = new Agent({ keepAlive: true })

  constructor(port: number) {
    this.port = port
  }

  /** The response; undefined if there is none in time, or the connection fails. */
  async post(path: string, body: Json, patienceMs: number): Promise<Json | undefined> {
    return new Promise((resolve) => {
      const asked = this.open(path, this.agent, (text) => {
        clearTimeout(timer)
        resolve(text === undefined ? undefined : (JSON.parse(text) as Json))
      })
      const timer = setTimeout(() => {
        resolve(undefined)
        asked.destroy()
      }, patienceMs)
      asked.end(JSON.stringify(body))
    })
  }

  /** Opens an endless response. */
  stream(path: string, body: Json): Stream {
    const stream = new Stream()
    const options = { port: this.port, host: '127.0.0.1', path: `/v3/${path}`, method: 'POST' }
    const asked = request(options, (response) => {
      response.on('data', (data) => stream.take(String(data)))
      response.on('error', () => undefined)
    })
    asked.on('error', () => undefined)
    asked.end(JSON.stringify(body))
    stream.asked = asked
    return stream
  }

  close(): void {
    this.agent.destroy()
  }

  private open(path: string, agent: Agent, done: (text?: string) => void): ClientRequest {
    const options = { port: this.port, host: '127.0.0.1', path: `/v3/${path}`, method: 'POST' }
    const asked = request({ ...options, agent }, (response) => {
      let text = ''
      response.on('data', (data) => (text += String(data)))
      response.on('end', () => done(text))
      response.on('error', () => done())
    })
    asked.on('error', () => done())
    return asked
  }
}

/** The lines of an endless response. */
export class Stream {
  readonly lines: Json[] = []
  asked: ClientRequest | undefined
  private rest = ''
  private wake: () => void = () => undefined

  take(text: string): void {
    const parts = (this.rest + text).split('\n')
    this.rest = parts.pop() ?? ''
    for (const part of parts) this.lines.push(JSON.parse(part) as Json)
    this.wake()
  }

  /** Waits until the lines are complete; false if they are not in time. */
  async have(isEnough: (lines: readonly Json[]) => boolean, patienceMs: number): Promise<boolean> {
    if (isEnough(this.lines)) return true
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(false), patienceMs)
      this.wake = () => {
        if (!isEnough(this.lines)) return
        clearTimeout(timer)
        resolve(true)
      }
    })
  }

  close(): void {
    this.asked?.destroy()
  }
}
