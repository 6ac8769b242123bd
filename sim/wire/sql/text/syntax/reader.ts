/** A position in the tokens of a text, with the steps that all rules of the grammar use. */

import { unmodelled, Unmodelled } from '../errors.ts'
import type { Doubt } from '../errors.ts'
import { featureAt } from './features.ts'
import { EXCLUDED_WORDS } from './keywords.ts'
import type { NameUse } from './keywords.ts'
import { tokensOf } from './tokens.ts'
import type { SqlToken } from './tokens.ts'
import type { Unread } from './tree.ts'

const MAX_NESTING = 100
const SHOWN_LETTERS = 120

const NESTING: Readonly<Record<string, number>> = {
  '(': 1,
  '[': 1,
  case: 1,
  ')': -1,
  ']': -1,
  end: -1,
}

export class SqlReader {
  /** Whether it skips the expressions of definitions that it cannot read. */
  private readonly isLenient: boolean
  private readonly sql: string
  private readonly tokens: readonly SqlToken[]
  private at = 0
  /** The first token of the current statement. */
  private first = 0
  private depth = 0

  constructor(sql: string, isLenient = false) {
    this.isLenient = isLenient
    this.sql = sql
    this.tokens = tokensOf(sql, isLenient)
  }

  /** Skips empty statements. False at the end of the text. */
  startStatement(): boolean {
    while (this.take(';'));
    this.first = this.at
    return this.peek().kind !== 'end'
  }

  peek(ahead = 0): SqlToken {
    return this.tokens[Math.min(this.at + ahead, this.tokens.length - 1)] as SqlToken
  }

  /** The keyword or symbol that is `ahead` tokens away; empty for any other token. */
  key(ahead = 0): string {
    const { kind, text } = this.peek(ahead)
    return kind === 'word' || kind === 'operator' || kind === 'punctuation' ? text : ''
  }

  /** Whether these keywords and symbols come next. */
  sees(...keys: readonly string[]): boolean {
    return keys.every((key, ahead) => this.key(ahead) === key)
  }

  /** Reads these keywords and symbols if all of them come next. */
  take(...keys: readonly string[]): boolean {
    const isThere = this.sees(...keys)
    if (isThere) this.at += keys.length
    return isThere
  }

  expect(...keys: readonly string[]): void {
    for (const key of keys) if (!this.take(key)) this.fail()
  }

  /** Reads the first of the phrases that comes next, and returns its value. */
  choose<const Value>(phrases: Readonly<Record<string, Value>>): Value | undefined {
    return Object.entries(phrases).find(([phrase]) => this.take(...phrase.split(' ')))?.[1]
  }

  /** Reads a token of this kind. */
  text(kind: SqlToken['kind']): string {
    if (this.peek().kind !== kind) this.fail()
    return (this.tokens[this.at++] as SqlToken).text
  }

  seesName(use: NameUse = 'column'): boolean {
    const { kind, text } = this.peek()
    if (kind !== 'word') return kind === 'quoted'
    // PostgreSQL's scanner makes keywords of these pairs, wherever they are.
    const isPair = /^(nulls (first|last)|format json|without time)$/.test(`${text} ${this.key(1)}`)
    return !isPair && !EXCLUDED_WORDS[use].has(text)
  }

  name(use: NameUse = 'column'): string {
    return this.seesName(use) ? this.text(this.peek().kind) : this.fail()
  }

  /** A name, or two with a dot between them. */
  qualifiedName(use: NameUse = 'column'): readonly [string] | readonly [string, string] {
    const first = this.name(use)
    return this.take('.') ? [first, this.name('label')] : [first]
  }

  /** One or more items with commas between them. */
  list<Item>(item: (reader: SqlReader) => Item): Item[] {
    const items = [item(this)]
    while (this.take(',')) items.push(item(this))
    return items
  }

  /** Items without anything between them, until the rule finds none. */
  repeat<Item>(item: (reader: SqlReader) => Item | false | undefined): Item[] {
    const items: Item[] = []
    for (let next; (next = item(this));) items.push(next)
    return items
  }

  /** Applies a rule to the text up to the end of an item or to one of `stops`. If that fails, a lenient reader skips the text. */
  orUnread<Found>(
    rule: (reader: SqlReader) => Found,
    stops?: ReadonlySet<string>,
  ): Found | { Unread: Unread } {
    if (!this.isLenient) return rule(this)
    const { at, depth } = this
    const isAtEnd = (): boolean => /^[,;)]$/.test(this.key()) || stops?.has(this.key()) === true
    try {
      const found = rule(this)
      return isAtEnd() || stops !== undefined || this.peek().kind === 'end' ? found : this.fail()
    } catch (error) {
      if (!(error instanceof Unmodelled)) throw error
      this.at = at
      this.depth = depth
      for (let open = 0; this.peek().kind !== 'end' && (open > 0 || !isAtEnd()); this.at++)
        open += NESTING[this.key()] ?? 0
      if (this.at === at) throw error
      const names = this.tokens
        .slice(at, this.at)
        .filter(({ kind }) => kind === 'word' || kind === 'quoted')
        .map(({ text }) => text)
      return { Unread: { what: error.what, mayBeMistake: error.doubt !== undefined, names } }
    }
  }

  inParentheses<Inner>(inner: (reader: SqlReader) => Inner): Inner {
    this.expect('(')
    const found = this.nested(inner)
    this.expect(')')
    return found
  }

  listInParentheses<Item>(item: (reader: SqlReader) => Item): Item[] {
    return this.inParentheses(() => this.list(item))
  }

  /** Every recursion of the grammar goes through here, so that no text can overflow the stack. */
  nested<Inner>(inner: (reader: SqlReader) => Inner): Inner {
    if (++this.depth > MAX_NESTING) this.refuse('such deep nesting')
    const found = inner(this)
    this.depth--
    return found
  }

  /** Ends the run because of a feature of the current statement. */
  refuse(feature: string, doubt?: Doubt): never {
    const rest = this.tokens.slice(this.at)
    const last = rest.find(({ kind, text }) => kind === 'punctuation' && text === ';')
    const statement = this.sql.slice(this.tokens[this.first]?.start, last?.start)
    const line = statement.replace(/\s+/g, ' ').trim()
    const shown = line.length > SHOWN_LETTERS ? `${line.slice(0, SHOWN_LETTERS)}…` : line
    return unmodelled(`${feature} (in \`${shown}\`)`, doubt)
  }

  /** Ends the run because no rule accepts the next token. */
  fail(): never {
    const { kind, start, end } = this.peek()
    const word = this.sql.slice(start, Math.min(end, start + SHOWN_LETTERS))
    const feature = featureAt(this.tokens, this.first, this.at)
    if (feature !== undefined) return this.refuse(feature)
    const place = kind === 'end' ? 'its end' : `"${word}"`
    return this.refuse(`SQL with a syntax error or an unknown form at ${place}`, { kind: 'syntax' })
  }
}
