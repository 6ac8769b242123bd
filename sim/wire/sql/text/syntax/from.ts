/** Reads an entry of FROM or USING, with its joins. */

import { columnNames } from './clauses.ts'
import { field, relation } from './nodes.ts'
import { operand, seesSubquery } from './operands.ts'
import type { InnerRules } from './operands.ts'
import type { SqlReader } from './reader.ts'
import type { Alias, From, FunctionSource } from './tree.ts'
import { typeName } from './type-names.ts'

const JOIN_TYPES = {
  join: 'JOIN_INNER',
  'inner join': 'JOIN_INNER',
  'left join': 'JOIN_LEFT',
  'left outer join': 'JOIN_LEFT',
  'right join': 'JOIN_RIGHT',
  'right outer join': 'JOIN_RIGHT',
} as const

/** `isNamed`: whether a name without AS comes next. */
export const tableAlias = (reader: SqlReader, isNamed: boolean): { alias?: Alias } =>
  field('alias', (reader.take('as') || isNamed) && { aliasname: reader.name() })

const aliasWithColumns = (reader: SqlReader): { alias?: Alias } => {
  const { alias } = tableAlias(reader, reader.seesName())
  return field(
    'alias',
    alias && { ...alias, ...field('colnames', reader.sees('(') && columnNames(reader)) },
  )
}

/** It may define the columns: `AS r (id int)`. */
const functionAlias = (reader: SqlReader): Pick<FunctionSource, 'alias' | 'coldeflist'> => {
  const at = Number(reader.sees('as')) + Number(!reader.sees('as', '('))
  const hasTypes = reader.key(at) === '(' && !/^[,)]$/.test(reader.key(at + 2))
  if (!hasTypes || !(reader.sees('as') || reader.seesName())) return aliasWithColumns(reader)
  const head = reader.sees('as', '(') && reader.take('as') ? {} : tableAlias(reader, true)
  const coldeflist = reader.listInParentheses(() => ({
    ColumnDef: { colname: reader.name(), typeName: typeName(reader), is_local: true } as const,
  }))
  return { ...head, coldeflist }
}

/** The parentheses may also be those of a join. */
const seesQuery = (reader: SqlReader): boolean =>
  seesSubquery(reader) || reader.sees('(', '(', 'select')

const single = (reader: SqlReader, rules: InnerRules): From => {
  const isLateral = reader.take('lateral')
  const lateral = field('lateral', isLateral)
  if (seesQuery(reader)) {
    const subquery = { SelectStmt: reader.inParentheses(rules.select) }
    return { RangeSubselect: { ...lateral, subquery, ...aliasWithColumns(reader) } }
  }
  if (!reader.sees('(') && reader.key(reader.key(1) === '.' ? 3 : 1) === '(') {
    const call = operand(reader, rules)
    if (!('FuncCall' in call) || (call.FuncCall.agg_filter ?? call.FuncCall.over) !== undefined)
      return reader.refuse('an expression in FROM')
    const functions = [{ List: { items: [call, {}] } }] as const
    const ordinality = field('ordinality', reader.take('with', 'ordinality'))
    return { RangeFunction: { ...lateral, ...ordinality, functions, ...functionAlias(reader) } }
  }
  if (isLateral) reader.fail()
  if (!reader.sees('('))
    return { RangeVar: { ...relation(reader), ...tableAlias(reader, reader.seesName()) } }
  const inner = reader.inParentheses(() => fromEntry(reader, rules))
  return 'JoinExpr' in inner ? inner : reader.fail()
}

export const fromEntry = (reader: SqlReader, rules: InnerRules): From => {
  let larg = single(reader, rules)
  for (;;) {
    if (reader.take('cross', 'join')) {
      larg = { JoinExpr: { jointype: 'JOIN_INNER', larg, rarg: single(reader, rules) } }
      continue
    }
    const jointype = reader.choose(JOIN_TYPES)
    if (jointype === undefined) return larg
    const sides = { jointype, larg, rarg: reader.nested(() => fromEntry(reader, rules)) }
    if (reader.take('using')) larg = { JoinExpr: { ...sides, usingClause: columnNames(reader) } }
    else {
      reader.expect('on')
      larg = { JoinExpr: { ...sides, quals: rules.expression(reader) } }
    }
  }
}
