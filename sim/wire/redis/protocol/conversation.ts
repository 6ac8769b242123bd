/** One connection in the protocol of Redis: versions, transactions, subscriptions, and how it ends. */

import { SimulationError } from '../../../kernel/errors.ts'
import type { Reply } from '../../../kernel/reply.ts'
import type { Line } from '../../../services/machine.ts'
import { knownName, mistakeIn, wrongNumber } from '../forms/known-commands.ts'
import { mailboxOf } from '../../../services/redis/publish.ts'
import { ScriptError } from '../../../services/redis/script.ts'
import { canWait } from '../../../services/redis/transactions.ts'
import { refuse } from '../forms/words.ts'
import { wrong } from './commands.ts'
import type { Asked } from './commands.ts'
import { CommandReader } from './reader.ts'
import type { Words } from './reader.ts'
import { answer, bulk, error, list, plain, push, status } from './resp.ts'
import type { Version, Write } from './resp.ts'
import { greetingIn, hello, SESSION_COMMANDS } from './session.ts'
import { notModelled } from '../../../services/redis/refusals.ts'

/** The request for a command; `name` is its first word in lower case. */
export type Understand = (name: string, words: Words) => Asked

/** The commands that a client may send after it has subscribed in RESP2. */
const FOR_LISTENERS: ReadonlySet<string> = new Set([
  ...['subscribe', 'unsubscribe', 'psubscribe', 'punsubscribe', 'ping', 'quit', 'reset'],
])

/** Commands that change the protocol of the connection; CLIENT REPLY is another. */
export const OWN: ReadonlySet<string> = new Set([
  ...[...FOR_LISTENERS, 'hello', 'multi', 'exec', 'discard'],
])

/** Only a round trip. */
const PING = { op: 'session', about: 'ping' } as const

interface Published {
  readonly channel: string
  readonly message: string
}

type Kind = 'subscribe' | 'psubscribe' | 'unsubscribe' | 'punsubscribe'

/** One connection. A change by a command applies to the commands after it, even before it is answered. */
export class Conversation {
  private readonly line: Line
  private readonly understand: Understand
  private readonly reader = new CommandReader()
  /** The current version of the protocol, and the version after everything that was received is handled. */
  private version: Version = 2
  private versionToBe: Version = 2
  /** The formats of the answers of a transaction, from MULTI to EXEC. */
  private queue: Write[] | undefined
  private channels = new Set<string>()
  private patterns = new Set<string>()
  private readonly mailboxes = new Set<string>()
  /** CLIENT REPLY: which answers are suppressed. */
  private silence: 'none' | 'next' | 'all' = 'none'
  private isOver = false
  /** The command that is being handled. */
  private words: Words | undefined

  constructor(line: Line, understand: Understand) {
    this.line = line
    this.understand = understand
  }

  take(bytes: string): void {
    if (this.isOver) return
    for (const words of this.reader.read(bytes)) {
      this.command(words)
      if (this.isOver) return
    }
    const { mistake } = this.reader
    if (mistake !== undefined) this.end(wrong('', `ERR Protocol error: ${mistake}`, true))
  }

  private command(words: Words): void {
    const name = `${words[0]}`.toLowerCase()
    this.words = words
    try {
      const asked = this.refusal(name, words) ?? this.read(name, words)
      if (asked !== undefined) this.ask(asked)
    } catch (thrown) {
      if (thrown instanceof SimulationError) this.line.giveUp(thrown.message)
      else if (thrown instanceof ScriptError && !thrown.reply.ok) {
        this.ask(wrong(name, thrown.reply.code, false))
      } else throw thrown
    }
  }

  private read(name: string, words: Words): Asked | undefined {
    const isOwn = OWN.has(name) || (name === 'client' && /^reply$/i.test(`${words[1]}`))
    if (!isOwn && !Object.hasOwn(SESSION_COMMANDS, name)) return this.understand(name, words)
    const mistake = mistakeIn(words)
    if (mistake !== undefined) return this.mistaken(name, mistake)
    return isOwn ? this.own(name, words) : SESSION_COMMANDS[name]?.(words.slice(1))
  }

  /** Libraries send information that only newer servers understand. Such commands are not reported. */
  private mistaken(name: string, mistake: string): Asked {
    return name === 'client' && this.queue === undefined
      ? { request: PING, write: () => error(mistake) }
      : wrong(name, mistake, true)
  }

  private ask({ request, write }: Asked, then?: () => void): void {
    const { silence } = this
    if (silence === 'next') this.silence = 'none'
    if (this.queue !== undefined && canWait(request)) this.queue.push(write)
    const done = (reply: Reply<unknown>): void => {
      const text = answer(reply, write, this.version)
      if (silence === 'none') this.line.say(text)
      then?.()
    }
    this.line.ask(request, done, this.words)
  }

  /** The last reply of the server. */
  private end(asked: Asked): undefined {
    this.isOver = true
    this.ask(asked, () => this.line.hangUp())
  }

  /** The error for a command that is not allowed on a connection with subscriptions. */
  private refusal(name: string, words: Words): Asked | undefined {
    if (!this.isListening || FOR_LISTENERS.has(name)) return undefined
    if (name === 'ssubscribe' || name === 'sunsubscribe') return undefined
    const allowed = '(P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET'
    const why = `ERR Can't execute '${knownName(words)}': only ${allowed} are allowed in this context`
    return wrong(name, mistakeIn(words) ?? why, true)
  }

  /** Commands that change the protocol of the connection. */
  private own(name: string, words: Words): Asked | undefined {
    switch (name) {
      case 'ping':
        return this.ping(words)
      case 'hello': {
        const greeting = greetingIn(words.slice(1))
        if (this.queue !== undefined) return notModelled('HELLO in a transaction')
        this.versionToBe = greeting.version ?? this.versionToBe
        return hello(greeting, (version) => (this.version = version))
      }
      case 'multi':
        this.queue ??= []
        return { request: { op: 'multi' }, write: plain }
      case 'discard':
        this.queue = undefined
        return { request: { op: 'discard' }, write: plain }
      case 'exec':
        return this.exec()
      case 'subscribe':
      case 'psubscribe':
        return this.subscribe(name, words.slice(1))
      case 'unsubscribe':
      case 'punsubscribe':
        return this.unsubscribe(name, words.slice(1))
      case 'reset':
        return this.reset()
      case 'quit':
        return this.end({ request: { op: 'reset' }, write: () => status('OK') })
      default:
        return this.silenceAnswers(`${words[2]}`.toLowerCase())
    }
  }

  private ping([, text, ...others]: Words): Asked {
    if (others.length > 0) return wrong('ping', wrongNumber('ping'), true)
    if (this.isListening) {
      return { request: PING, write: (_, version) => plain(['pong', text ?? ''], version) }
    }
    return text === undefined
      ? { request: { op: 'ping' }, write: plain }
      : { request: PING, write: () => bulk(text) }
  }

  private exec(): Asked {
    const writes = this.queue ?? []
    this.queue = undefined
    return {
      request: { op: 'exec' },
      write(replies, version) {
        let index = 0
        const next: Write = (reply) =>
          answer(reply as Reply<unknown>, writes[index++] ?? plain, version)
        return list(next)(replies, version)
      },
    }
  }

  private subscribe(kind: 'subscribe' | 'psubscribe', names: Words): undefined {
    if (this.queue !== undefined) return notModelled(`${kind.toUpperCase()} in a transaction`)
    const isPattern = kind === 'psubscribe'
    for (const name of names) {
      ;(isPattern ? this.patterns : this.channels).add(name)
      this.hear(isPattern, name)
      this.tell(kind, name)
    }
  }

  private unsubscribe(kind: 'unsubscribe' | 'punsubscribe', names: Words): undefined {
    if (this.queue !== undefined) return notModelled(`${kind.toUpperCase()} in a transaction`)
    const subscribed = kind === 'punsubscribe' ? this.patterns : this.channels
    const left = names.length > 0 ? names : [...subscribed]
    for (const name of left) {
      subscribed.delete(name)
      this.tell(kind, name)
    }
    if (left.length === 0) this.tell(kind, null)
  }

  /** Changes a subscription on the server, and replies with the number of subscriptions. */
  private tell(kind: Kind, name: string | null): void {
    const count = this.subscriptions
    const request =
      name === null
        ? PING
        : kind.startsWith('p')
          ? ({ op: kind as 'psubscribe', pattern: name } as const)
          : ({ op: kind as 'subscribe', channel: name } as const)
    this.ask({ request, write: (_, version) => push([kind, name, count], version) })
  }

  private hear(isPattern: boolean, name: string): void {
    const mailbox = isPattern ? mailboxOf(name) : name
    if (this.mailboxes.has(mailbox)) return
    this.mailboxes.add(mailbox)
    this.line.hear(mailbox, (body) => {
      const { channel, message } = body as Published
      const words = isPattern
        ? ['pmessage', name, channel, message]
        : ['message', name, body as string]
      this.line.say(push(words, this.version))
    })
  }

  private reset(): Asked {
    this.queue = undefined
    this.channels = new Set()
    this.patterns = new Set()
    this.versionToBe = 2
    if (this.silence === 'all') this.silence = 'none'
    return {
      request: { op: 'reset' },
      write: () => {
        this.version = 2
        return status('RESET')
      },
    }
  }

  /** CLIENT REPLY. Only ON has an answer. */
  private silenceAnswers(how: string): Asked | undefined {
    if (this.queue !== undefined) return notModelled('CLIENT REPLY in a transaction')
    if (how === 'on') {
      this.silence = 'none'
      return { request: PING, write: () => status('OK') }
    }
    if (how === 'off') this.silence = 'all'
    else if (how !== 'skip') return refuse('ERR syntax error')
    else if (this.silence === 'none') this.silence = 'next'
    return undefined
  }

  private get isListening(): boolean {
    return this.versionToBe === 2 && this.subscriptions > 0
  }

  private get subscriptions(): number {
    return this.channels.size + this.patterns.size
  }
}
