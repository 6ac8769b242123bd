/** Splits SQL text into tokens, as `scan.l` of PostgreSQL does (manual, sql-syntax-lexical). */

export interface SqlToken {
  /** `invalid` is text that is no token, or one that is not modelled. It is the last, like `end`. */
  readonly kind:
    | 'word'
    | 'quoted'
    | 'string'
    | 'number'
    | 'parameter'
    | 'operator'
    | 'punctuation'
    | 'invalid'
    | 'end'
  /** Words are in lower case; names and strings have no quotes or escapes. */
  readonly text: string
  readonly start: number
  readonly end: number
}

const SPACE = /[ \t\n\r\f\v]+|--[^\n\r]*/y
const WORD = /[a-zA-Z_\x80-\uffff][\w$\x80-\uffff]*/y
const NUMBER =
  /0x(?:_?[\da-f])+|0o(?:_?[0-7])+|0b(?:_?[01])+|(?=\.?\d)(?:\d(?:_?\d)*)?(?:\.(?:\d(?:_?\d)*)?)?(?:e[-+]?\d+)?|\$\d+/iy
const DOLLARS = /\$(?:[a-zA-Z_\x80-\uffff][\w\x80-\uffff]*)?\$/y
/** Bit strings, national characters and Unicode escapes. */
const OTHER_STRING = /[bxn]'|u&['"]/iy
const PUNCTUATION = /::|:=|[(),;.[\]]/y
/** An operator ends where a comment starts, and is shorter than a name. */
const OPERATOR = /(?:(?!--|\/\*)[-+*/<>=~!@#%^&|`?]){1,63}/y
const ESCAPE = /''|\\(?:[0-7]{1,3}|x[\da-fA-F]{1,2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|[^])/g
const CONTROLS = 'b\bf\fn\nr\rt\tv\v'
const NAME_BYTES = 63

/** Cuts a name to the length that PostgreSQL keeps. */
export const truncated = (name: string): string => {
  let bytes = 0
  let kept = ''
  for (const letter of name) {
    bytes += letter.length > 1 ? 4 : letter < '\x80' ? 1 : letter < '\u0800' ? 2 : 3
    if (bytes <= NAME_BYTES) kept += letter
  }
  return kept
}

/** The text of `E'…'`. Undefined for escapes of single bytes beyond ASCII, and of what is no character. */
const unescaped = (body: string): string | undefined => {
  let isValid = true
  const text = body.replace(ESCAPE, (escape) => {
    const letter = escape.charAt(1)
    if (escape.length === 2 && !/[0-7uU]/.test(letter))
      return /[bfnrtv]/.test(letter) ? CONTROLS.charAt(CONTROLS.indexOf(letter) + 1) : letter
    const code = /\d/.test(letter) ? parseInt(escape.slice(1), 8) : parseInt(escape.slice(2), 16)
    isValid &&= code > 0 && code < (/u/i.test(letter) ? 0x110000 : 0x80) && code >> 11 !== 0x1b
    return isValid ? String.fromCodePoint(code) : ''
  })
  return isValid ? text : undefined
}

/** The position after the quote that closes the one at `start`, or 0. */
const afterQuote = (sql: string, start: number, hasEscapes: boolean): number => {
  const quote = sql[start]
  for (let at = start + 1; at < sql.length; at++)
    if (hasEscapes && sql[at] === '\\') at++
    else if (sql[at] === quote && sql[++at] !== quote) return at
  return 0
}

/** The position after the comment at `start`, or 0. Comments nest. */
const afterComment = (sql: string, start: number): number => {
  let depth = 0
  for (let at = start; at < sql.length; at++)
    if (sql.startsWith('/*', at) || sql.startsWith('*/', at)) {
      depth += sql[at++] === '/' ? 1 : -1
      if (depth === 0) return at + 1
    }
  return 0
}

const matchAt = (pattern: RegExp, sql: string, at: number): string => {
  pattern.lastIndex = at
  return pattern.exec(sql)?.[0] ?? ''
}

const tokenAt = (sql: string, start: number): SqlToken => {
  const match = (pattern: RegExp, at = start): string => matchAt(pattern, sql, at)
  const token = (kind: SqlToken['kind'], text: string, end = start + text.length): SqlToken => ({
    kind,
    text,
    start,
    end,
  })
  const invalid = (): SqlToken => token('invalid', match(/[^]\S{0,19}/y))
  if (start === sql.length) return token('end', '')
  if (match(OTHER_STRING) || sql.startsWith('/*', start)) return invalid()

  const opening = match(/e?'|"/iy)
  if (opening) {
    const hasEscapes = opening.length === 2
    const end = afterQuote(sql, start + opening.length - 1, hasEscapes)
    const body = sql.slice(start + opening.length, end - 1)
    const text = hasEscapes ? unescaped(body) : body.replaceAll(opening + opening, opening)
    if (end === 0 || text === undefined) return invalid()
    if (opening !== '"') return token('string', text, end)
    return text ? token('quoted', truncated(text), end) : invalid()
  }
  const dollars = match(DOLLARS)
  if (dollars) {
    const end = sql.indexOf(dollars, start + dollars.length)
    if (end < 0) return invalid()
    return token('string', sql.slice(start + dollars.length, end), end + dollars.length)
  }
  const word = match(WORD)
  if (word) {
    const folded = word.replace(/[A-Z]+/g, (letters) => letters.toLowerCase())
    return token('word', truncated(folded), start + word.length)
  }
  const number = match(NUMBER)
  if (number) {
    if (match(WORD, start + number.length)) return invalid()
    return token(number.startsWith('$') ? 'parameter' : 'number', number)
  }
  const punctuation = match(PUNCTUATION)
  if (punctuation) return token('punctuation', punctuation)

  let operator = match(OPERATOR)
  // `a<-1` has two operators, `a@-1` has one.
  if (!/[~!@#%^&|`?]/.test(operator)) operator = operator.replace(/(?<=.)[-+]+$/, '')
  if (!operator || operator.length === NAME_BYTES) return invalid()
  if (operator === '=>') return token('punctuation', operator)
  return token('operator', operator === '!=' ? '<>' : operator, start + operator.length)
}

/** The tokens of a text, without spaces and comments. `goesOn`: an invalid token is one character, and not the last. */
export const tokensOf = (sql: string, goesOn = false): readonly SqlToken[] => {
  const tokens: SqlToken[] = []
  for (let at = 0; ;) {
    const after = sql.startsWith('/*', at)
      ? afterComment(sql, at)
      : at + matchAt(SPACE, sql, at).length
    if (after > at) {
      at = after
      continue
    }
    const token = tokenAt(sql, at)
    if (goesOn && token.kind === 'invalid') {
      tokens.push({ ...token, text: sql.charAt(at), end: ++at })
      continue
    }
    tokens.push(token)
    if (token.kind === 'end' || token.kind === 'invalid') return tokens
    at = token.end
  }
}
