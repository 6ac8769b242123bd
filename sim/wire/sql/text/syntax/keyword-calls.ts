/** Reads the functions that SQL writes with keywords, such as CURRENT_DATE and `TRIM(BOTH 'x' FROM name)`. */

import { setOf } from './keywords.ts'
import { field, textConstant, whole, wholeConstant, wordsOf } from './nodes.ts'
import type { InnerRules } from './operands.ts'
import type { SqlReader } from './reader.ts'
import type { Term } from './tree.ts'
import { namedType, typeName } from './type-names.ts'

const EXTRACT_FIELDS =
  setOf(`epoch year month day hour minute second milliseconds microseconds millisecond microsecond week quarter dow doy
isodow isoyear decade century millennium julian timezone timezone_hour timezone_minute years months weeks days hours minutes seconds`)

const WITH_PRECISION = setOf('current_timestamp localtimestamp localtime')
const WITHOUT_ARGUMENTS = setOf(
  'current_date current_schema current_catalog current_user current_role session_user user',
)

/** Reads one such as CURRENT_DATE, if it comes next. */
export const valueFunction = (reader: SqlReader): Term | undefined => {
  const hasArgument = reader.key(1) === '('
  if (!WITH_PRECISION.has(reader.key()) && (hasArgument || !WITHOUT_ARGUMENTS.has(reader.key())))
    return undefined
  const op = `SVFOP_${reader.text('word').toUpperCase()}${hasArgument ? '_N' : ''}` as const
  const digits = hasArgument ? reader.inParentheses(whole) : -1
  return { SQLValueFunction: { op, ...field('typmod', digits !== 0 && digits) } }
}

export const syntaxCall = (name: string, ...args: readonly Term[]): Term => ({
  FuncCall: { funcname: wordsOf('pg_catalog', name), args, funcformat: 'COERCE_SQL_SYNTAX' },
})

export const plainCall = (names: readonly string[], ...args: readonly Term[]): Term => ({
  FuncCall: { funcname: wordsOf(...names), args, funcformat: 'COERCE_EXPLICIT_CALL' },
})

/** What is in the parentheses after a keyword that looks like a function. */
export const KEYWORD_CALLS: Readonly<
  Record<string, (reader: SqlReader, rules: InnerRules) => Term>
> = {
  exists: (reader, { select }) => ({
    SubLink: { subLinkType: 'EXISTS_SUBLINK', subselect: { SelectStmt: select(reader) } },
  }),
  coalesce: (reader, { expression }) => ({ CoalesceExpr: { args: reader.list(expression) } }),
  greatest: (reader, { expression }) => ({
    MinMaxExpr: { op: 'IS_GREATEST', args: reader.list(expression) },
  }),
  least: (reader, { expression }) => ({
    MinMaxExpr: { op: 'IS_LEAST', args: reader.list(expression) },
  }),
  nullif(reader, { expression }) {
    const lexpr = expression(reader)
    reader.expect(',')
    return {
      A_Expr: { kind: 'AEXPR_NULLIF', name: wordsOf('='), lexpr, rexpr: expression(reader) },
    }
  },
  cast(reader, { expression }) {
    const arg = expression(reader)
    reader.expect('as')
    return { TypeCast: { arg, typeName: typeName(reader) } }
  },
  extract(reader, { expression }) {
    const part = reader.text(EXTRACT_FIELDS.has(reader.key()) ? 'word' : 'string')
    reader.expect('from')
    return syntaxCall('extract', textConstant(part), expression(reader))
  },
  row: (reader, { expression }) => ({
    RowExpr: { args: reader.list(expression), row_format: 'COERCE_EXPLICIT_CALL' },
  }),
  position(reader, { restricted }) {
    const part = restricted(reader)
    reader.expect('in')
    return syntaxCall('position', restricted(reader), part)
  },
  substring(reader, { expression }) {
    const text = expression(reader)
    if (reader.take(',')) return plainCall(['substring'], text, ...reader.list(expression))
    if (reader.take('for')) {
      const TypeCast = { arg: expression(reader), typeName: namedType(['pg_catalog', 'int4']) }
      return syntaxCall('substring', text, wholeConstant(1), { TypeCast })
    }
    reader.expect('from')
    const from = expression(reader)
    return syntaxCall('substring', text, from, ...(reader.take('for') ? [expression(reader)] : []))
  },
  trim(reader, { expression }) {
    const name = reader.choose({ both: 'btrim', leading: 'ltrim', trailing: 'rtrim' }) ?? 'btrim'
    const first = reader.sees('from') ? [] : reader.list(expression)
    const texts = first.length < 2 && reader.take('from') ? reader.list(expression) : []
    return syntaxCall(name, ...texts, ...first)
  },
}
