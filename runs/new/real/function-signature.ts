/** Reads the parameters of a function from its source text. */

export interface Parameter {
  readonly name: string
  readonly isOptional: boolean
  /** Its destructured fields, as in `{ redis, ttlMs }`. */
  readonly fields: readonly Parameter[]
  /** Whether the code creates a client from it, so that it needs an address, although it is named like a client. */
  readonly isAddress?: boolean
  /** Whether it takes the client of the module; by default its name decides. */
  readonly isClient?: boolean
  /** The argument that connects it to its server; by default its name decides. */
  readonly argument?: string | undefined
  /** The number to pass in place of the name of the lock. */
  readonly key?: string | undefined
}

const TOKEN =
  /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|`(?:\\.|[^`\\])*`|\/\*[^]*?\*\/|\/\/.*|[([{)\]},]/g

/** The elements of the list whose opening bracket is at `from`. */
export const listAt = (source: string, from: number): readonly string[] => {
  const parts: string[] = []
  let depth = 0
  let start = from + 1
  for (const { 0: token, index } of source.slice(from).matchAll(TOKEN)) {
    const at = from + index
    if (/^[([{]$/.test(token)) depth++
    const isEnd = /^[)\]}]$/.test(token)
    if (isEnd) depth--
    if (depth === 0 || (depth === 1 && token === ',')) {
      parts.push(source.slice(start, at).trim())
      start = at + 1
    }
    if (depth === 0) break
  }
  return parts.filter((part) => part !== '')
}

const parameterOf = (text: string): Parameter => ({
  // TypeScript writes `key_1` for `key` if it compiles an async function for an old target.
  name: /[\w$]+/.exec(text)?.[0].replace(/_\d$/, '') ?? '',
  isOptional: text.startsWith('...') || /^(?:\{[^]*\}|[\w$]+(?:\s*:\s*[\w$]+)?)\s*=/.test(text),
  fields: text.startsWith('{') ? listAt(text, 0).map(parameterOf) : [],
})

/** The parameters in the list whose opening bracket is at `from`. */
export const parametersFrom = (source: string, from: number): readonly Parameter[] =>
  listAt(source, from).map(parameterOf)

/** Matches object literals that are returned, passed to a callback, or put into a variable for that. */
const RETURNED = /(?:\breturn|=>\s*\(|[?:&|=]|\bresolve\(|\(null,)\s*\{/g

/** The fields of the objects that a function returns, as far as its source shows them. */
export const returnedFieldsOf = (method: AnyFunction | string): ReadonlySet<string> => {
  const source = String(method)
  const parts = [...source.matchAll(RETURNED)].flatMap(({ 0: found, index }) =>
    listAt(source, index + found.length - 1),
  )
  return new Set(parts.flatMap((part) => /^(?:async\s+)?([\w$]+)/.exec(part)?.[1] ?? []))
}

/** A function or a class. */
export type AnyFunction = (...given: readonly never[]) => unknown

/** The parameters of a function or method, given as a value or as source text. */
export const functionParameters = (method: AnyFunction | string): readonly Parameter[] => {
  const source = String(method)
  const [, single] = /^(?:async\s+)?([\w$]+)\s*=>/.exec(source) ?? []
  return single === undefined
    ? parametersFrom(source, source.indexOf('('))
    : [{ name: single, isOptional: false, fields: [] }]
}
