/** The protocol of PostgreSQL for client libraries. Everything up to a Query, Sync or Flush is one request. */

import type { Line, Wire } from '../../../services/machine.ts'
import { ERRORS } from '../../../services/sql/statements.ts'
import { SqlError, unmodelledText } from '../text/errors.ts'
import { PUSHES } from '../../../services/sql/client-requests.ts'
import type {
  Answer,
  Answered,
  ClientRequest,
  FrontendMessage,
} from '../../../services/sql/client-requests.ts'
import { Content, parametersIn, saidIn } from './client-messages.ts'
import { bytesOfAnswer } from './server-messages.ts'

/** The codes with which a first message begins. */
const VERSION_3 = 196_608
const CANCEL = 80_877_102
const SSL = 80_877_103

/** Why a server refuses a whole connection. */
const REFUSALS: Readonly<Record<string, string>> = {
  [ERRORS.tooManyConnections.postgres]: 'sorry, too many clients already',
  [ERRORS.queryWaitTimeout.postgres]: 'query_wait_timeout',
}

class PostgresConversation {
  private readonly line: Line
  private unread = ''
  private hasStarted = false
  private isOver = false
  /** The messages since the last request. */
  private messages: FrontendMessage[] = []
  /** The texts of prepared statements. */
  private readonly texts = new Map<string, string>()

  constructor(line: Line) {
    this.line = line
  }

  take(bytes: string): void {
    this.unread += bytes
    while (!this.isOver) {
      const { unread } = this
      // The first message has no letter.
      const head = this.hasStarted ? 1 : 0
      if (unread.length < head + 4) return
      const end = head + Math.max(4, new Content(unread, head).int32())
      if (unread.length < end) return
      this.unread = unread.slice(end)
      const content = new Content(unread.slice(head + 4, end))
      if (this.hasStarted) this.message(unread.charAt(0), content)
      else this.first(content)
    }
  }

  private first(content: Content): void {
    const code = content.int32()
    if (code === SSL) this.ask({ kind: 'session', about: 'ssl' }, () => this.line.say('S'))
    else if (code === CANCEL) this.last({ kind: 'session', about: 'cancel', pid: content.int32() })
    else if (code === VERSION_3) {
      this.hasStarted = true
      this.line.hear(PUSHES, (answer) => this.pass([answer as Answer]))
      this.ask({
        kind: 'session',
        about: 'startup',
        settings: parametersIn(content),
        endpoint: this.line.endpoint,
      })
    } else this.giveUp('another protocol than version 3.0')
  }

  private message(letter: string, content: Content): void {
    if (letter === 'X') return this.last({ kind: 'session', about: 'terminate' })
    if (letter !== 'H') {
      const said = saidIn(letter, content)
      if (said === undefined) return this.giveUp(`the message "${letter}" of the protocol`)
      this.messages.push(said)
      if (said.type === 'parse') this.texts.set(said.name, said.sql)
      if (said.type !== 'query' && said.type !== 'sync') return
    }
    const { messages, texts } = this
    if (messages.length === 0) return
    this.messages = []
    const run = messages.flatMap((said) =>
      said.type === 'query' ? said.sql : said.type === 'bind' ? (texts.get(said.name) ?? []) : [],
    )
    const all =
      run.length > 0 ? run : messages.flatMap((said) => (said.type === 'parse' ? said.sql : []))
    this.ask({ kind: 'query', statement: all.join('; '), messages })
  }

  /** A request after which the server closes the connection. */
  private last(request: ClientRequest): void {
    this.isOver = true
    this.ask(request, () => this.line.hangUp())
  }

  private ask(request: ClientRequest, then?: () => void): void {
    this.line.ask(request, (reply) => {
      if (reply.ok) {
        this.pass((reply.value as Answered).answers)
        then?.()
        return
      }
      const why = REFUSALS[reply.code]
      if (why === undefined) this.line.hangUp()
      else this.pass([new SqlError(reply.code, why).asAnswer('FATAL')])
    })
  }

  private pass(answers: readonly Answer[]): void {
    if (answers[0]?.type === 'greeting') this.line.identify?.(answers[0].pid)
    if (answers.length > 0) this.line.say(answers.map(bytesOfAnswer).join(''))
    if (answers.some((answer) => answer.type === 'report' && answer.severity === 'FATAL'))
      this.line.hangUp()
  }

  private giveUp(what: string): void {
    this.isOver = true
    this.line.giveUp(unmodelledText(what))
  }
}

/** TLS is a plain connection. */
export const postgresWire: Wire = {
  toDirectory: false,
  open(line) {
    const conversation = new PostgresConversation(line)
    return (bytes) => conversation.take(bytes)
  },
}
