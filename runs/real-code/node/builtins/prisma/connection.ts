/** One connection to PostgreSQL. As in tokio-postgres, statements are sent at once, and a lost connection fails only its statements. */

import { parse, serialize } from 'pg-protocol'
import type { BackendMessage, DatabaseError } from 'pg-protocol/dist/messages.js'
import { host, outside } from '../environment.ts'
import { Socket } from '../net.ts'
import type { Datasource } from './datasource.ts'
import { connectionClosed, socketTimeout, unreachable } from './errors.ts'

const KEEPALIVE_MS = 7_200_000

export interface Statement {
  readonly sql: string
  readonly values?: (string | null)[]
  /** The oids of the parameters; 0 lets the server infer one. */
  readonly types?: number[]
}

export interface Reply {
  fields: readonly { readonly name: string; readonly dataTypeID: number }[]
  readonly rows: (readonly (string | null)[])[]
  count: number
}

interface Request {
  readonly reply: Reply
  error?: Error
  end(): void
}

/** Fails with the error if the promise is still pending after this time. */
export const within = <Value>(
  ms: number,
  promise: Promise<Value>,
  error: () => Error,
): Promise<Value> =>
  ms === Infinity
    ? promise
    : new Promise((resolve, reject) => {
        const cancel = outside.setTimeout(ms, () => reject(error()))
        void promise.then(resolve, reject).finally(cancel)
      })

const bytesOf = ({ sql, values, types = [] }: Statement): Buffer =>
  values === undefined
    ? serialize.query(sql)
    : host.global.Buffer.concat([
        serialize.parse({ text: sql, types }),
        serialize.bind({ values }),
        serialize.describe({ type: 'P' }),
        serialize.execute(),
        serialize.sync(),
      ])

export class Connection {
  /** The driver learns that a connection is lost only when a statement fails. */
  isHealthy = true
  private readonly source: Datasource
  private readonly socket = new Socket()
  private readonly requests: Request[] = []
  private isClosed = false

  constructor(source: Datasource) {
    this.source = source
  }

  async open(): Promise<void> {
    const { socket, source } = this
    const failure = (): Error => unreachable(`${source.host}:${source.port}`)
    void parse(socket, (message) => this.receive(message))
    const connect = async (): Promise<void> => {
      await new Promise((resolve, reject) => {
        for (const event of ['error', 'end', 'close'])
          socket.on(event, () => {
            reject(failure())
            this.lose()
          })
        socket.connect({ host: source.host, port: source.port }, resolve)
      })
      socket.setKeepAlive(true, KEEPALIVE_MS)
      await this.send(serialize.startup(source.session))
    }
    try {
      await within(source.connectMs, connect(), failure)
    } catch (error) {
      socket.destroy()
      throw error
    }
  }

  run(statement: Statement): Promise<Reply> {
    return within(this.source.socketMs, this.send(bytesOf(statement)), socketTimeout)
  }

  close(): void {
    if (!this.isClosed) this.socket.end(serialize.end())
    this.isClosed = true
  }

  private send(bytes: Buffer): Promise<Reply> {
    return new Promise((resolve, reject) => {
      const request: Request = {
        reply: { fields: [], rows: [], count: 0 },
        end: () => (request.error === undefined ? resolve(request.reply) : reject(request.error)),
      }
      this.requests.push(request)
      if (this.isClosed) this.lose()
      else this.socket.write(bytes)
    })
  }

  private lose(): void {
    this.isClosed = true
    for (const request of this.requests.splice(0)) {
      this.isHealthy = false
      request.error ??= connectionClosed()
      request.end()
    }
  }

  private receive(message: BackendMessage & { fields?: never; text?: string }): void {
    const [request] = this.requests
    if (request === undefined) return
    const { name, fields = [], text = '' } = message
    if (name === 'rowDescription') request.reply.fields = fields
    else if (name === 'dataRow') request.reply.rows.push(fields)
    else if (name === 'commandComplete') request.reply.count = Number(text.split(' ').at(-1)) || 0
    else if (name === 'error') request.error = message as DatabaseError
    else if (name === 'readyForQuery') this.requests.shift()?.end()
  }
}
