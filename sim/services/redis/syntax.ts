/** The syntax of a command in one line, such as `getrange key first# last#`. Its request and the arguments of its method follow from it. */

/**
 * The words that a line may have after the name of its command. `#` marks a whole number, and `…` a list of one or more, which is last.
 * Each is a tuple, so that editors show its name as that of a parameter.
 */
interface Fields {
  key: [key: string]
  to: [to: string]
  value: [value: string]
  field: [field: string]
  member: [member: string]
  element: [element: string]
  pattern: [pattern: string]
  min: [min: string]
  max: [max: string]
  channel: [channel: string]
  message: [message: string]
  'by#': [by: number]
  'count#': [count: number]
  'index#': [index: number]
  'first#': [first: number]
  'last#': [last: number]
  'keys…': [...keys: string[]]
  'fields…': [...fields: string[]]
  'ids…': [...ids: string[]]
  'elements…': [...elements: string[]]
}

type Split<Line> = Line extends `${infer Word} ${infer Rest}` ? [Word, ...Split<Rest>] : [Line]
type WordsOf<Line> = Line extends `${string} ${infer Rest}` ? Split<Rest> : []
type NameOf<Word> = Word extends `${infer Name}${'#' | '…'}` ? Name : Word
type ValueOf<Word> = Word extends `${string}…`
  ? readonly string[]
  : Word extends `${string}#`
    ? number
    : string
type Values<Words> = { [Place in keyof Words]: ValueOf<Words[Place]> }
type Spread<Words> = Words extends [infer Word extends keyof Fields, ...infer Rest]
  ? [...Fields[Word], ...Spread<Rest>]
  : []

/** A line whose words are all known; otherwise `never`. */
export type Known<Line> = WordsOf<Line>[number] extends keyof Fields ? Line : never

/** The arguments of the client's method. */
export type ArgumentsOf<Line> = Spread<WordsOf<Line>>

/** The same with a list as one value, as the server gets them. */
export type ValuesOf<Line> = Values<WordsOf<Line>>

export type RequestOf<Line> = { readonly op: Split<Line>[0] } & {
  readonly [Word in WordsOf<Line>[number] as NameOf<Word> & string]: ValueOf<Word>
}

/** A field of a request. */
interface RequestField {
  readonly name: string
  readonly kind: 'text' | 'whole' | 'list'
}

/** A line, taken apart. */
export interface CommandSyntax {
  readonly op: string
  readonly fields: readonly RequestField[]
}

export const syntaxOf = (line: string): CommandSyntax => {
  const [op = '', ...words] = line.split(' ')
  const fields = words.map((word): RequestField => {
    const kind = word.endsWith('…') ? 'list' : word.endsWith('#') ? 'whole' : 'text'
    return { name: kind === 'text' ? word : word.slice(0, -1), kind }
  })
  return { op, fields }
}

/** The request for these arguments. `number` converts those that are whole numbers. */
export const requestOf = <Argument>(
  { op, fields }: CommandSyntax,
  args: readonly Argument[],
  number: (argument: Argument) => unknown = (argument) => argument,
): object => {
  const request: Record<string, unknown> = { op }
  fields.forEach(({ name, kind }, index) => {
    const argument = args[index] as Argument
    request[name] =
      kind === 'list' ? args.slice(index) : kind === 'whole' ? number(argument) : argument
  })
  return request
}
