/** Reads the part of PL/pgSQL with which migrations make statements conditional, and triggers change rows (manual, plpgsql-control-structures). */

import { statement } from './commands.ts'
import { expression } from './queries.ts'
import { SqlReader } from './reader.ts'
import type { Term, Tree, TypeName } from './tree.ts'
import { typeName } from './type-names.ts'

export interface Block {
  readonly kind: 'block'
  readonly steps: readonly Step[]
  /** EXCEPTION WHEN: the SQLSTATEs that each catches, or `others`. */
  readonly handlers: readonly {
    readonly codes: readonly string[]
    readonly steps: readonly Step[]
  }[]
}

export type Step =
  | Block
  | { readonly kind: 'sql'; readonly tree: Tree }
  | {
      readonly kind: 'if'
      readonly condition: Term
      readonly steps: readonly Step[]
      readonly otherwise: readonly Step[]
    }
  | Raise
  /** A change with `RETURNING … INTO name`. */
  | { readonly kind: 'into'; readonly tree: Tree; readonly name: string }
  /** `GET STACKED DIAGNOSTICS name = PG_EXCEPTION_DETAIL`. */
  | { readonly kind: 'detail'; readonly name: string }
  /** `names` is a variable, or a record and its field. */
  | { readonly kind: 'assign'; readonly names: readonly string[]; readonly value: Term }
  | { readonly kind: 'return'; readonly value: Term | undefined }
  | { readonly kind: 'null' }

export interface Raise {
  readonly kind: 'raise'
  readonly isError: boolean
  readonly code: string
  /** The texts around its values. */
  readonly texts: readonly string[]
  readonly values: readonly Term[]
}

export interface FunctionBody {
  readonly variables: readonly { readonly name: string; readonly type: TypeName }[]
  /** It begins with the first values of the variables. */
  readonly steps: readonly Step[]
}

/** Manual, errcodes-appendix. */
const CONDITIONS = {
  others: 'others',
  duplicate_object: '42710',
  duplicate_table: '42P07',
  duplicate_column: '42701',
  duplicate_schema: '42P06',
  duplicate_function: '42723',
  undefined_object: '42704',
  undefined_table: '42P01',
  undefined_column: '42703',
  undefined_function: '42883',
  undefined_file: '58P01',
  invalid_table_definition: '42P16',
  invalid_schema_name: '3F000',
  invalid_parameter_value: '22023',
  insufficient_privilege: '42501',
  feature_not_supported: '0A000',
  dependent_objects_still_exist: '2BP01',
  not_null_violation: '23502',
  foreign_key_violation: '23503',
  unique_violation: '23505',
  check_violation: '23514',
  exclusion_violation: '23P01',
  lock_not_available: '55P03',
}

const PROCEDURAL =
  /^(?:declare|for|foreach|while|loop|case|execute|perform|select|get|assert|commit|rollback|savepoint|start|abort|release|do)$/

const steps = (reader: SqlReader): Step[] =>
  reader.repeat(() => {
    if (/^(?:end|else|else?if|exception|when)$/.test(reader.key())) return undefined
    const found = reader.nested(step)
    reader.expect(';')
    return found
  })

const condition = (reader: SqlReader): string =>
  reader.choose(CONDITIONS) ?? reader.refuse(`DO with WHEN ${reader.peek().text}`)

const handler = (reader: SqlReader): Block['handlers'][number] | undefined => {
  if (!reader.take('when')) return undefined
  const codes = [condition(reader), ...reader.repeat(() => reader.take('or') && condition(reader))]
  reader.expect('then')
  return { codes, steps: steps(reader) }
}

const block = (reader: SqlReader): Block => {
  const found = {
    steps: steps(reader),
    handlers: reader.take('exception') ? reader.repeat(handler) : [],
  }
  reader.expect('end')
  return { kind: 'block', ...found }
}

const branches = (reader: SqlReader): Step => {
  const test = expression(reader)
  reader.expect('then')
  const head = { kind: 'if', condition: test, steps: steps(reader) } as const
  if (reader.take('elsif') || reader.take('elseif'))
    return { ...head, otherwise: [reader.nested(branches)] }
  const otherwise = reader.take('else') ? steps(reader) : []
  reader.expect('end', 'if')
  return { ...head, otherwise }
}

const errorCode = (reader: SqlReader): string => {
  const text = reader.text('string')
  if (text.length === 5 && text === text.toUpperCase()) return text
  const [, code] = Object.entries(CONDITIONS).find(([name]) => name === text) ?? []
  return code ?? reader.refuse(`RAISE with the condition ${text}`)
}

const raising = (reader: SqlReader): Step => {
  const level = reader.choose({ notice: '00000', warning: '01000', exception: 'P0001' }) ?? 'P0001'
  if (reader.peek().kind !== 'string') reader.refuse('DO with this form of RAISE')
  const texts = reader
    .text('string')
    .replaceAll('%%', '\0')
    .split('%')
    .map((text) => text.replaceAll('\0', '%'))
  const values = reader.repeat(() => reader.take(',') && expression(reader))
  const code = reader.take('using', 'errcode', '=') ? errorCode(reader) : level
  if (!reader.sees(';') || texts.length !== values.length + 1)
    reader.refuse('DO with this form of RAISE')
  return { kind: 'raise', isError: level === 'P0001', code, texts, values }
}

const returning = (reader: SqlReader): Step => ({
  kind: 'return',
  value: reader.sees(';') ? undefined : expression(reader),
})

const isAssignment = (key: string): boolean => key === ':=' || key === '='

/** `names` has been read. */
const assignedTo = (reader: SqlReader, names: readonly string[]): Step => {
  reader.text(reader.peek().kind)
  return { kind: 'assign', names, value: expression(reader) }
}

const assignment = (reader: SqlReader): Step => assignedTo(reader, reader.qualifiedName())

const diagnostics = (reader: SqlReader): Step => {
  const name = reader.name()
  if (!isAssignment(reader.key()) || reader.key(1) !== 'pg_exception_detail')
    reader.refuse('this form of GET DIAGNOSTICS')
  reader.expect(reader.key(), 'pg_exception_detail')
  return { kind: 'detail', name }
}

const step = (reader: SqlReader): Step => {
  const rule = reader.choose({ begin: block, if: branches, raise: raising, return: returning })
  if (rule) return rule(reader)
  if (reader.take('get', 'stacked', 'diagnostics')) return diagnostics(reader)
  if (reader.take('null')) return { kind: 'null' }
  if (isAssignment(reader.key(reader.key(1) === '.' ? 3 : 1))) return assignment(reader)
  if (PROCEDURAL.test(reader.key())) reader.refuse(`DO with ${reader.key().toUpperCase()}`)
  reader.startStatement()
  const tree = statement(reader)
  const hasResult = 'returningClause' in (Object.values(tree)[0] as object)
  return hasResult && reader.take('into')
    ? { kind: 'into', tree, name: reader.name() }
    : { kind: 'sql', tree }
}

/** Reads the text after DO. */
export const parseBlock = (body: string, isLenient: boolean): Block => {
  const reader = new SqlReader(body, isLenient)
  if (reader.sees('declare')) reader.refuse('DO with variables')
  reader.expect('begin')
  const found = block(reader)
  return reader.startStatement() ? reader.fail() : found
}

/** Reads the text of a function. */
export const parseFunction = (body: string): FunctionBody => {
  const reader = new SqlReader(body)
  const first: Step[] = []
  const variable = (): FunctionBody['variables'][number] | undefined => {
    if (reader.sees('begin')) return undefined
    const found = { name: reader.name(), type: typeName(reader) }
    if (isAssignment(reader.key()) || reader.sees('default'))
      first.push(assignedTo(reader, [found.name]))
    reader.expect(';')
    return found
  }
  const variables = reader.take('declare') ? reader.repeat(variable) : []
  reader.expect('begin')
  const found = { variables, steps: [...first, block(reader)] }
  return reader.startStatement() ? reader.fail() : found
}
