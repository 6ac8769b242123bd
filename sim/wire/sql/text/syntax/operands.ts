/** Reads the expressions that have no operator at their top: literals, columns, calls, CASE and subqueries. */

import { KEYWORD_CALLS, syntaxCall, valueFunction } from './keyword-calls.ts'
import { field, numberConstant, textConstant, wordsOf } from './nodes.ts'
import type { SqlReader } from './reader.ts'
import type { Case, FunctionCall, Select, Term, TypeName, WindowDefinition } from './tree.ts'
import { namedType, standardLiteral } from './type-names.ts'

/** The rules that an operand contains and that contain operands. They are passed in, because modules must not import each other. */
export interface InnerRules {
  readonly expression: (reader: SqlReader) => Term
  readonly select: (reader: SqlReader) => Select
  readonly orderBy: (reader: SqlReader) => Select['sortClause']
  /** An expression without operators that are words. */
  readonly restricted: (reader: SqlReader) => Term
}

const MAX_PARAMETER = 65_535

const KEYWORD_VALUES: Readonly<Record<string, Term>> = {
  null: { A_Const: { isnull: true } },
  true: { A_Const: { boolval: { boolval: true } } },
  false: { A_Const: { boolval: {} } },
}

const typedText = (text: string, type: TypeName): Term => ({
  TypeCast: { arg: textConstant(text), typeName: type },
})

/** Whether a SELECT in parentheses comes next. */
export const seesSubquery = (reader: SqlReader): boolean =>
  reader.sees('(', 'select') || reader.sees('(', 'with') || reader.sees('(', 'values', '(')

const call = (
  reader: SqlReader,
  names: readonly string[],
  { expression, orderBy }: InnerRules,
): Term => {
  const argument = (): NonNullable<FunctionCall['args']>[number] => {
    if (reader.key(1) !== '=>' && reader.key(1) !== ':=') return expression(reader)
    const name = reader.name('function')
    reader.text('punctuation')
    return { NamedArgExpr: { arg: expression(reader), name, argnumber: -1 } }
  }
  const given = (): Partial<FunctionCall> => ({
    ...field('agg_distinct', reader.take('distinct')),
    args: reader.list(argument),
    ...field('agg_order', orderBy(reader)),
  })
  const filter = (): Term => (reader.take('where') ? expression(reader) : reader.fail())
  const window = (): WindowDefinition => ({
    ...field('partitionClause', reader.take('partition', 'by') && reader.list(expression)),
    ...field('orderClause', orderBy(reader)),
    frameOptions: reader.sees(')') ? 1058 : reader.refuse('a window with a frame or a name'),
  })
  const inner =
    reader.choose<Partial<FunctionCall>>({ '( * )': { agg_star: true }, '( )': {} }) ??
    reader.inParentheses(given)
  return {
    FuncCall: {
      funcname: wordsOf(...names),
      ...inner,
      ...field('agg_filter', reader.take('filter') && reader.inParentheses(filter)),
      ...field(
        'over',
        reader.sees('over', '(') && reader.take('over') && reader.inParentheses(window),
      ),
      funcformat: 'COERCE_EXPLICIT_CALL',
    },
  }
}

const caseOf = (reader: SqlReader, { expression }: InnerRules): Case => {
  const arg = !reader.sees('when') && expression(reader)
  const args: Case['args'][number][] = []
  do {
    reader.expect('when')
    const expr = expression(reader)
    reader.expect('then')
    args.push({ CaseWhen: { expr, result: expression(reader) } })
  } while (reader.sees('when'))
  const otherwise = reader.take('else') && expression(reader)
  reader.expect('end')
  return { ...field('arg', arg), args, ...field('defresult', otherwise) }
}

/** Reads the subscript after a term, if it has one. */
const subscripted = (reader: SqlReader, { expression }: InnerRules, arg: Term): Term => {
  if (!reader.take('[')) return arg
  const uidx = expression(reader)
  if (reader.peek().text.startsWith(':')) reader.refuse('a slice of an array')
  reader.expect(']')
  return { A_Indirection: { arg, indirection: [{ A_Indices: { uidx } }] } }
}

/** What follows `(row).`. */
const fieldOf = (reader: SqlReader, arg: Term): Term => {
  const part = reader.take('*') ? { A_Star: {} } : { String: { sval: reader.name('label') } }
  return { A_Indirection: { arg, indirection: [part] } }
}

/** What follows ARRAY. */
const array = (reader: SqlReader, { expression, select }: InnerRules): Term => {
  if (!reader.take('[')) {
    const subselect = { SelectStmt: reader.inParentheses(select) }
    return { SubLink: { subLinkType: 'ARRAY_SUBLINK', subselect } }
  }
  if (reader.sees('[')) reader.refuse('an array with several dimensions')
  const elements = !reader.sees(']') && reader.list(expression)
  reader.expect(']')
  return { A_ArrayExpr: field('elements', elements) }
}

/** A column, a call, or a literal after the name of its type. */
const named = (reader: SqlReader, rules: InnerRules): Term => {
  const isCall = reader.key(1) === '('
  // `OPERATOR(…)` is no call.
  if (isCall && (reader.sees('operator') || !reader.seesName('function')) && reader.seesName())
    reader.refuse(`${reader.key().toUpperCase()}(…)`)
  const names = [reader.name(isCall || reader.peek(1).kind === 'string' ? 'function' : 'column')]
  while (names.length < 3 && reader.take('.')) {
    if (reader.take('*')) return { ColumnRef: { fields: [...wordsOf(...names), { A_Star: {} }] } }
    names.push(reader.name('label'))
  }
  if (reader.sees('(')) return call(reader, names, rules)
  if (reader.peek().kind === 'string') return typedText(reader.text('string'), namedType(names))
  return subscripted(reader, rules, { ColumnRef: { fields: wordsOf(...names) } })
}

/** Reads `OVERLAPS (start, end)` after a row, if it comes next. */
const withOverlaps = (reader: SqlReader, { expression }: InnerRules, left: Term): Term => {
  if (!('RowExpr' in left) || left.RowExpr.args.length !== 2 || !reader.take('overlaps'))
    return left
  reader.take('row')
  const right = reader.listInParentheses(expression)
  return right.length === 2 ? syntaxCall('overlaps', ...left.RowExpr.args, ...right) : reader.fail()
}

/** `c_expr` of PostgreSQL's grammar. */
export const operand = (reader: SqlReader, rules: InnerRules): Term => {
  const { kind, text } = reader.peek()
  if (kind === 'number') return numberConstant(reader)
  if (kind === 'string') return textConstant(reader.text(kind))
  if (kind === 'parameter') {
    const number = Number(text.slice(1))
    if (number < 1 || number > MAX_PARAMETER) reader.fail()
    reader.text(kind)
    return { ParamRef: { number } }
  }
  if (seesSubquery(reader)) {
    const subselect = { SelectStmt: reader.inParentheses(rules.select) }
    return { SubLink: { subLinkType: 'EXPR_SUBLINK', subselect } }
  }
  if (reader.sees('(')) {
    const args = reader.listInParentheses(rules.expression)
    if (args.length > 1)
      return withOverlaps(reader, rules, { RowExpr: { args, row_format: 'COERCE_IMPLICIT_CAST' } })
    return reader.take('.')
      ? fieldOf(reader, args[0] as Term)
      : subscripted(reader, rules, args[0] as Term)
  }
  if (reader.take('array')) return array(reader, rules)
  if (reader.take('case')) return { CaseExpr: caseOf(reader, rules) }
  const literal = standardLiteral(reader)
  if (literal) return typedText(...literal)
  const value = valueFunction(reader)
  if (value) return value
  if (reader.key(1) !== '(') return reader.choose(KEYWORD_VALUES) ?? named(reader, rules)
  const inner = reader.choose(KEYWORD_CALLS)
  if (inner === undefined) return named(reader, rules)
  return withOverlaps(
    reader,
    rules,
    reader.inParentheses(() => inner(reader, rules)),
  )
}
