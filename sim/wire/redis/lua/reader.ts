/** Reads the tokens of a Lua program, with the syntax errors of Lua. */

import { syntaxError } from './tokens.ts'
import type { Token } from './tokens.ts'

/** LUAI_MAXCCALLS: the maximum nesting depth of a program. */
const NESTING_MAX = 200

export class TokenReader {
  private readonly tokens: readonly Token[]
  private at = 0
  private nesting = 0

  constructor(tokens: readonly Token[]) {
    this.tokens = tokens
  }

  protected get token(): Token {
    return this.tokens[this.at] as Token
  }

  protected get nextToken(): Token | undefined {
    return this.tokens[this.at + 1]
  }

  /** The line of the previous token, to which a complete instruction belongs. */
  protected get lineBefore(): number {
    return this.tokens[this.at - 1]?.line ?? 1
  }

  protected next(): Token {
    const { token } = this
    if (token.kind !== '<eof>') this.at++
    return token
  }

  protected accept(kind: string): boolean {
    if (this.token.kind !== kind) return false
    this.next()
    return true
  }

  protected fail(message: string): never {
    throw syntaxError(message, this.token.line, this.token.text)
  }

  protected expect(kind: string, opening?: Token): Token {
    if (this.token.kind === kind) return this.next()
    const wanted = kind === 'name' ? '<name>' : `'${kind}'`
    return this.fail(
      opening === undefined || opening.line === this.token.line
        ? `${wanted} expected`
        : `${wanted} expected (to close '${opening.text}' at line ${opening.line})`,
    )
  }

  /** Reads a construct that can be nested. */
  protected nested<Result>(read: () => Result): Result {
    if (++this.nesting > NESTING_MAX) this.fail('chunk has too many syntax levels')
    const result = read()
    this.nesting--
    return result
  }
}
