/** An unmodified `pg` client that writes down what a server, real or simulated, tells it. */

import pg from 'pg'
import { OTHER_PID } from './steps.ts'
import type { Query, Step } from './steps.ts'

/** The fields that are compared, from all kinds of messages of `pg-protocol`. */
interface Message {
  readonly name: string
  readonly fields: readonly { readonly name: string; readonly dataTypeID: number }[]
  readonly text: string
  readonly code: string
  readonly message: string
  readonly constraint?: string
  readonly channel: string
  readonly payload: string
  readonly processId: number
  readonly processID: number
  readonly secretKey: number
  readonly status: string
}

/** The OIDs of the types that users create differ between databases. */
const FIRST_OWN_OID = 16_384

export class Witness {
  readonly client: pg.Client
  pid = 0
  secretKey = 0
  isBusy = true
  isClosed = false
  private heard: string[] = []
  /** Answers to the current query. They count when it has ended, as for a caller of `pg`. */
  private answers: string[] = []
  private rows: string[] = []
  private isOrdered = false
  private isMuted = true

  constructor(config: pg.ClientConfig) {
    this.client = new pg.Client({ user: 'postgres', ssl: false, ...config })
    this.client.on('error', () => undefined)
    this.client.connection.on('message', (message: Message) => this.hear(message))
    this.client.connection.on('end', () => {
      this.heard.push(...this.answers.splice(0), 'closed')
      this.isClosed = true
      this.isBusy = false
    })
    this.client.connect(() => undefined)
  }

  send({ sql, values = [], name }: Query, other: Witness): void {
    const sent = values.map((value) => {
      if (value === OTHER_PID) return other.pid
      return typeof value === 'object' && value !== null ? Buffer.from(value.hex, 'hex') : value
    })
    this.isBusy = true
    this.isOrdered = /ORDER BY[^)]*$/.test(sql)
    this.client.query({ text: sql, values: sent, ...(name ? { name } : {}) }, () => undefined)
  }

  /** A round trip that is not recorded. Notifications that were on their way arrive before its end. */
  ping(): void {
    this.isMuted = this.isBusy = true
    this.client.query(';', () => undefined)
  }

  /** What it has heard since the last call. */
  report(): readonly string[] {
    return this.heard.splice(0)
  }

  private hear(message: Message): void {
    const { answers, rows } = this
    switch (message.name) {
      case 'backendKeyData':
        this.pid = message.processID
        this.secretKey = message.secretKey
        break
      case 'rowDescription':
        rows.push(
          message.fields
            .map(
              ({ name, dataTypeID }) =>
                `${name}:${dataTypeID < FIRST_OWN_OID ? dataTypeID : 'own'}`,
            )
            .join(' '),
        )
        break
      case 'dataRow':
        rows.push(JSON.stringify(message.fields))
        break
      case 'commandComplete':
        // Without ORDER BY, the order of rows is the planner's choice.
        answers.push(...rows.splice(0, 1), ...(this.isOrdered ? rows : rows.sort()), message.text)
        this.rows = []
        break
      case 'error':
        answers.push(`${message.code} ${message.message} ${message.constraint ?? ''}`.trim())
        this.rows = []
        break
      case 'notification': {
        const sender = message.processId === this.pid ? 'itself' : 'the other'
        this.heard.push(`notified by ${sender}: ${message.channel} ${message.payload}`)
        break
      }
      case 'readyForQuery':
        if (!this.isMuted || answers.length > 0)
          this.heard.push(...answers.splice(0), message.status)
        this.isMuted = this.isBusy = false
    }
  }
}

/** Whether what a step waits for has happened. Undefined if it may also end with a wait for a lock. */
export const hasEnded = (step: Step, own: Witness, other: Witness): boolean | undefined => {
  const until = 'cancels' in step ? 'answered' : step.until
  if (until === undefined) return undefined
  return !own.isBusy && (until === 'answered' || (until === 'closed' ? own : other).isClosed)
}

/** The message that cancels the query of a connection. It needs a connection of its own. */
export const cancelRequest = ({ pid, secretKey }: Witness): Buffer =>
  Buffer.from(Int32Array.of(16, 80_877_102, pid, secretKey).buffer).swap32()
