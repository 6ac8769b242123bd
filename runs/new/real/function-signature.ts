/** Reads the parameters of a function from its source text. */

export interface Parameter {
  readonly name: string
  readonly isOptional: boolean
  /** Its destructured fields, as in `{ redis, ttlMs }`. */
  readonly fields: readonly Parameter[]
}

const TOKEN =
  /'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|`(?:\\.|[^`\\])*`|\/\*[^]*?\*\/|\/\/.*|[([{)\]},]/g

/** The elements of the list whose opening bracket is at `from`. */
const listAt = (source: string, from: number): readonly string[] => {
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
  name: /[\w$]+/.exec(text)?.[0] ?? '',
  isOptional: text.startsWith('...') || /^(?:\{[^]*\}|[\w$]+(?:\s*:\s*[\w$]+)?)\s*=/.test(text),
  fields: text.startsWith('{') ? listAt(text, 0).map(parameterOf) : [],
})

const parametersFrom = (source: string, from: number): readonly Parameter[] =>
  listAt(source, from).map(parameterOf)

/** Matches returned object literals. */
const RETURNED = /(?:\breturn|=>\s*\(|[?:&|])\s*\{/g

/** The fields of the objects that a function returns, as far as its source shows them. */
export const returnedFieldsOf = (method: Written | string): ReadonlySet<string> => {
  const source = String(method)
  const parts = [...source.matchAll(RETURNED)].flatMap(({ 0: found, index }) =>
    listAt(source, index + found.length - 1),
  )
  return new Set(parts.flatMap((part) => /^(?:async\s+)?([\w$]+)/.exec(part)?.[1] ?? []))
}

/** A function or a class. */
export type Written = (...given: readonly never[]) => unknown

/** The parameters of a function or method, given as a value or as source text. */
export const functionParameters = (method: Written | string): readonly Parameter[] => {
  const source = String(method)
  const [, single] = /^(?:async\s+)?([\w$]+)\s*=>/.exec(source) ?? []
  return single === undefined
    ? parametersFrom(source, source.indexOf('('))
    : [{ name: single, isOptional: false, fields: [] }]
}

/** The name of a parameter that is an object with options. */
export const OPTIONS = /^(?:options|opts|config|settings|params)$/i

/** Adds the fields that a class reads of its required options: `options.key`, `this.options.ttl ?? 10`, `const { key } = options`. */
const withUsedFields = (parameter: Parameter, source: string): Parameter => {
  const { name, isOptional } = parameter
  if (isOptional || parameter.fields.length > 0 || !OPTIONS.test(name)) return parameter
  const read = source.matchAll(new RegExp(`\\b${name}\\.([\\w$]+)\\s*(\\?|\\|\\|)?`, 'g'))
  const takenApart = source.matchAll(
    new RegExp(`\\{[^{}]*\\}\\s*=\\s*(?:this\\.)?${name}\\b(?!\\.)`, 'g'),
  )
  const used = [
    ...[...read].map(([, field = '', fallback]) => ({
      name: field,
      isOptional: fallback !== undefined,
      fields: [],
    })),
    ...[...takenApart].flatMap(({ index }) => parametersFrom(source, index)),
  ]
  const fields = used.filter((field) => field === used.find((first) => first.name === field.name))
  return { ...parameter, fields }
}

/** The parameters of the constructor of a class, which may be inherited. */
export const constructorParametersOf = (constructed: Written): readonly Parameter[] => {
  const source = String(constructed)
  if (!source.startsWith('class')) return functionParameters(constructed)
  const found = /\bconstructor\s*\(/.exec(source)
  if (found !== null) {
    const parameters = parametersFrom(source, found.index + found[0].length - 1)
    return parameters.map((parameter) => withUsedFields(parameter, source))
  }
  const parent = Object.getPrototypeOf(constructed) as Written
  return String(parent).startsWith('class') ? constructorParametersOf(parent) : []
}
