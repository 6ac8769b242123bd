/** Reads the messages of a client of PostgreSQL (manual, protocol-message-formats). Bytes are one character each. */

import { fromBytes } from '../../../services/utf8.ts'
import { isBinary } from '../../../services/sql/client-requests.ts'
import type { FrontendMessage } from '../../../services/sql/client-requests.ts'
import { hexOf } from '../text/values/bytes.ts'

/** The content of a message, which is read from left to right. */
export class Content {
  private readonly all: string
  private at: number

  constructor(all: string, at = 0) {
    this.all = all
    this.at = at
  }

  bytes(count: number): string {
    return this.all.slice(this.at, (this.at += count))
  }

  int16(): number {
    return (this.all.charCodeAt(this.at++) << 8) | this.all.charCodeAt(this.at++)
  }

  int32(): number {
    return (this.int16() << 16) | this.int16()
  }

  /** A text that ends with a zero. */
  text(): string {
    const text = this.bytes(Math.max(0, this.all.indexOf('\0', this.at) - this.at))
    this.at++
    return fromBytes(text)
  }

  /** A count, and so many items. */
  list<Item>(read: (position: number) => Item): Item[] {
    const items: Item[] = []
    for (const count = this.int16(); items.length < count;) items.push(read(items.length))
    return items
  }
}

const bindIn = (content: Content): FrontendMessage => {
  const [portal, name] = [content.text(), content.text()]
  const formats = content.list(() => content.int16())
  const parameters = content.list((position) => {
    const length = content.int32()
    if (length < 0) return null
    return (isBinary(formats, position) ? hexOf : fromBytes)(content.bytes(length))
  })
  return {
    type: 'bind',
    portal,
    name,
    parameters,
    formats,
    resultFormats: content.list(() => content.int16()),
  }
}

/** The message with this letter; undefined if it is not modelled. */
export const saidIn = (letter: string, content: Content): FrontendMessage | undefined => {
  switch (letter) {
    case 'Q':
      return { type: 'query', sql: content.text() }
    case 'P':
      return {
        type: 'parse',
        name: content.text(),
        sql: content.text(),
        types: content.list(() => content.int32()),
      }
    case 'B':
      return bindIn(content)
    case 'D':
    case 'C':
      return {
        type: letter === 'D' ? 'describe' : 'close',
        of: content.bytes(1) === 'S' ? 'statement' : 'portal',
        name: content.text(),
      }
    case 'E':
      return { type: 'execute', portal: content.text(), most: content.int32() }
    case 'S':
      return { type: 'sync' }
    default:
      return undefined
  }
}

/** The parameters of a startup message. */
export const parametersIn = (content: Content): Readonly<Record<string, string>> => {
  const parameters: [string, string][] = []
  for (let name = content.text(); name !== ''; name = content.text())
    parameters.push([name, content.text()])
  return Object.fromEntries(parameters)
}
