/** Plays sequences on a real server and records its answers with their times. */

import { setTimeout as sleep } from 'node:timers/promises'
import type { Answer, Connection, Database } from './database.ts'
import { CLIENTS, TABLE } from './steps.ts'
import type { NamedStep, Request, Sequence, Setting, Step } from './steps.ts'
import { textOf } from './text.ts'

/** A step with the answers that arrived before the next one, by client. */
export type RecordedStep = NamedStep & {
  readonly atMs: number
  readonly answers: Readonly<Record<number, Answer>>
}

/** The recording of a sequence. */
export interface Recording extends Setting {
  readonly steps: readonly RecordedStep[]
}

interface Client {
  readonly connection: Connection
  isOpen: boolean
  isCut: boolean
}

/** Times of a recording are multiples of this, like all times of the model. */
const TICK_MS = 1 / 8

const FIRST_LOOK_MS = 2
const FINISH_ROUNDS = 4
const ALONE_LOOKS = 3
const ALONE_PAUSE_MS = 5

const NOBODY: readonly Client[] = []

/** Plays one sequence after another, with its own connections and its own table. */
export class Lane {
  private readonly database: Database
  private readonly number: number
  private clients: readonly Client[] = NOBODY
  /** Connections that were cut, but that the server may still serve. */
  private cut: readonly Connection[] = []
  private answered = 0
  /** The client that was answered last. */
  private holder: Client | undefined
  /** Resolves when every client is answered. */
  private idle = Promise.resolve()
  private onIdle = (): void => undefined
  private onAnswer: (client: Client, answer: Answer) => void = () => undefined

  constructor(database: Database, number: number) {
    this.database = database
    this.number = number
  }

  async play({ steps, ...setting }: Sequence, isAlone: boolean): Promise<Recording> {
    await this.prepare(setting)
    const startMs = performance.now()
    const recorded: RecordedStep[] = []
    const record = async (step: NamedStep): Promise<void> => {
      const answers: Record<number, Answer> = {}
      this.onAnswer = (client, answer) => {
        answers[this.clients.indexOf(client)] = answer
      }
      const atMs = Math.round((performance.now() - startMs) / TICK_MS) * TICK_MS
      await this.take(step, setting)
      await this.settle(isAlone)
      recorded.push({ ...step, atMs, answers })
    }
    for (const step of steps) {
      const possible = this.possible(step)
      if (possible !== undefined) await record(possible)
    }
    await this.finish(record)
    return { ...setting, steps: recorded }
  }

  close(): void {
    this.cutOff(this.clients)
  }

  private cutOff(clients: readonly Client[]): void {
    for (const client of clients) {
      client.isCut = true
      client.connection.cut()
    }
    this.cut = [...this.cut, ...clients.map(({ connection }) => connection)]
  }

  private get table(): string {
    return `${TABLE}${this.number}`
  }

  private async connect(setting: Setting): Promise<Client> {
    const connection = await this.database.connect(this.number)
    await this.reset(connection, setting)
    return { connection, isOpen: false, isCut: false }
  }

  private async reset(connection: Connection, setting: Setting): Promise<void> {
    const text = this.database.resetSession?.(setting)
    if (text !== undefined) await connection.ask(text, 'rollback')
  }

  private async prepare(setting: Setting): Promise<void> {
    const { database } = this
    if (this.clients.length === 0) {
      this.clients = await Promise.all(CLIENTS.map(() => this.connect(setting)))
    } else {
      await Promise.all(this.clients.map(({ connection }) => this.reset(connection, setting)))
    }
    const connections = this.clients.map(({ connection }) => connection)
    await database.cleanBackends?.(connections)
    // Connections that were cut while they waited for a lock can end now.
    while (this.cut.length > 0) await this.settle(false)
    await this.empty(setting)
  }

  /** Takes a while if the server still cleans up after a cut connection. */
  private async empty(setting: Setting): Promise<void> {
    const text = this.database.resetTable(this.table, setting)
    let answer: Answer | undefined
    for (let attempts = 0; attempts < 5; attempts++) {
      answer = await this.clients[0]?.connection.ask(text, 'insert')
      if (answer === 'ok' || typeof answer === 'number') return
    }
    throw new Error(`${this.table} cannot be emptied: ${answer}`)
  }

  /** The step without the requests of clients that still wait, or nothing if none is left. */
  private possible(step: Step): NamedStep | undefined {
    if ('holder' in step) {
      const client = this.clients.indexOf(this.holder as Client)
      return this.possible({ requests: [{ client, statements: step.holder }] })
    }
    if ('passes' in step) return this.open.length > 0 ? step : undefined
    if ('closes' in step) return step
    const requests = step.requests.filter(({ client }) => this.clients[client]?.isOpen === false)
    return requests.length > 0 ? { requests } : undefined
  }

  private get open(): readonly Client[] {
    return this.clients.filter(({ isOpen }) => isOpen)
  }

  private async take(step: NamedStep, setting: Setting): Promise<void> {
    if ('passes' in step) await sleep(this.database.passMs)
    else if ('closes' in step) await this.replace(step.closes, setting)
    else for (const request of step.requests) this.send(request, setting)
  }

  private async replace(index: number, setting: Setting): Promise<void> {
    const old = this.clients[index]
    if (old === undefined) return
    this.cutOff([old])
    const client = await this.connect(setting)
    this.clients = this.clients.with(index, client)
  }

  private send({ client: index, statements }: Request, { indexed }: Setting): void {
    const client = this.clients[index] as Client
    const { flavour } = this.database
    const place = { flavour, table: this.table, number: this.number, indexed }
    const text = statements.map((statement) => textOf(statement, place)).join('; ')
    if (this.open.length === 0) this.idle = new Promise((resolve) => (this.onIdle = resolve))
    client.isOpen = true
    const last = statements.at(-1)?.kind ?? 'select'
    void client.connection.ask(text, last).then((answer) => {
      // Answers on a cut connection are ignored.
      if (client.isCut) return
      client.isOpen = false
      this.answered++
      this.holder = client
      this.onAnswer(client, answer)
      if (this.open.length === 0) this.onIdle()
    })
  }

  /** Waits until every client is answered, or waits for a lock and will continue to wait. */
  private async settle(isAlone: boolean): Promise<void> {
    const { database } = this
    const looks = isAlone ? ALONE_LOOKS : database.quietLooks
    // Most requests are answered at once. Only for the others the server is checked.
    if (this.open.length > 0) await Promise.race([this.idle, sleep(FIRST_LOOK_MS)])
    for (let quiet = 0; quiet < looks;) {
      const { open, answered } = this
      if (open.length === 0 && this.cut.length === 0) return
      const connections = open.map(({ connection }) => connection)
      const left = await database.quiet(this.number, connections, this.cut)
      if (left !== undefined && answered === this.answered) {
        this.cut = left
        quiet++
      } else quiet = 0
      if (quiet < looks) await sleep(isAlone ? ALONE_PAUSE_MS : 1)
    }
  }

  /** Ends all transactions, and reads the remaining rows. */
  private async finish(record: (step: NamedStep) => Promise<void>): Promise<void> {
    let left: readonly number[] = CLIENTS
    for (let round = 0; left.length > 0 && round < FINISH_ROUNDS; round++) {
      // A client that waits forever may continue after others have given up.
      const pass = this.possible({ passes: true })
      if (round === FINISH_ROUNDS - 1 && pass !== undefined) await record(pass)
      const waiting: number[] = []
      for (const client of left) {
        const step = this.possible({ requests: [{ client, statements: [{ kind: 'commit' }] }] })
        if (step === undefined) waiting.push(client)
        else await record(step)
      }
      left = waiting
    }
    if (this.open.length === 0) {
      await record({ requests: [{ client: 0, statements: [{ kind: 'select', table: TABLE }] }] })
    } else {
      this.cutOff(this.clients)
      this.clients = NOBODY
    }
  }
}
