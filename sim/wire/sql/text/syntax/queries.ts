/** Reads SELECT, INSERT, UPDATE and DELETE. */

import { path, storageParameters } from './clauses.ts'
import type { IndexColumn } from './definition-tree.ts'
import { columnNames } from './clauses.ts'
import { fromEntry, tableAlias } from './from.ts'
import { field, relation } from './nodes.ts'
import { seesSubquery } from './operands.ts'
import type { InnerRules } from './operands.ts'
import { ExpressionReader } from './operators.ts'
import type { SqlReader } from './reader.ts'
import { withTail } from './select-tail.ts'
import type * as Sql from './tree.ts'

export const expression = (reader: SqlReader): Sql.Term =>
  new ExpressionReader(reader, RULES).read()

/** The expression after the DEFAULT of a column, which ends before NOT NULL. */
export const defaultValue = (reader: SqlReader): Sql.Term =>
  new ExpressionReader(reader, RULES, true).read()

const select = (reader: SqlReader): Sql.Select => {
  const found = dataStatement(reader)
  return 'SelectStmt' in found ? found.SelectStmt : reader.refuse('a subquery that changes rows')
}

const orderBy: InnerRules['orderBy'] = (reader) =>
  reader.take('order', 'by') ? reader.list(sortKey) : undefined

const RULES: InnerRules = { expression, restricted: defaultValue, select, orderBy }

const where = (reader: SqlReader): { whereClause?: Sql.Term } =>
  field('whereClause', reader.take('where') && expression(reader))

const output = (reader: SqlReader): Sql.Output => {
  if (reader.take('*')) return { ResTarget: { val: { ColumnRef: { fields: [{ A_Star: {} }] } } } }
  const val = expression(reader)
  const name = (reader.take('as') || reader.seesName('bareLabel')) && reader.name('label')
  return { ResTarget: { ...field('name', name), val } }
}

const source = (reader: SqlReader): Sql.From => fromEntry(reader, RULES)

const direction = (reader: SqlReader): Sql.SortBy['sortby_dir'] =>
  `SORTBY_${reader.choose({ asc: 'ASC', desc: 'DESC' }) ?? 'DEFAULT'}`

const nullsOrder = (reader: SqlReader): Sql.SortBy['sortby_nulls'] =>
  `SORTBY_NULLS_${reader.choose({ 'nulls first': 'FIRST', 'nulls last': 'LAST' }) ?? 'DEFAULT'}`

const sortKey = (reader: SqlReader): { SortBy: Sql.SortBy } => ({
  SortBy: {
    node: expression(reader),
    sortby_dir: direction(reader),
    sortby_nulls: nullsOrder(reader),
  },
})

const AFTER_INDEXED = new Set(['asc', 'desc', 'nulls', 'collate'])

/** Only a call needs no parentheses in an index. */
const indexedCall = (reader: SqlReader): Sql.Term => {
  const isCast = reader.sees('cast')
  const term = defaultValue(reader)
  const isCall =
    'A_Expr' in term
      ? term.A_Expr.kind === 'AEXPR_NULLIF'
      : 'FuncCall' in term || 'CoalesceExpr' in term || 'MinMaxExpr' in term
  return isCall || isCast ? term : reader.fail()
}

const indexed = (reader: SqlReader): { name: string } | { expr: Sql.Term } => {
  if (reader.sees('(')) return { expr: reader.inParentheses(() => reader.orUnread(expression)) }
  return /^[(.]$/.test(reader.key(1))
    ? { expr: reader.orUnread(indexedCall, AFTER_INDEXED) }
    : { name: reader.name() }
}

export const indexColumn = (reader: SqlReader): IndexColumn => ({
  IndexElem: {
    ...indexed(reader),
    ...field('collation', reader.take('collate') && path(reader)),
    ...(reader.seesName() && {
      opclass: path(reader),
      ...field('opclassopts', reader.sees('(') && storageParameters(reader)),
    }),
    ordering: direction(reader),
    nulls_ordering: nullsOrder(reader),
  },
})

const PLAIN = { limitOption: 'LIMIT_OPTION_DEFAULT', op: 'SETOP_NONE' } as const

const groupKey = (reader: SqlReader): Sql.Term =>
  reader.sees('rollup', '(') || reader.sees('cube', '(')
    ? reader.refuse('grouping sets')
    : expression(reader)

const selectBody = (reader: SqlReader): Sql.Select => {
  const isDistinct = reader.choose({ all: false, distinct: true })
  const isEmpty =
    !isDistinct && (reader.peek().kind === 'end' || /^(from|where|[;)])$/.test(reader.key()))
  const clauses = {
    ...field(
      'distinctClause',
      isDistinct && (reader.take('on') ? reader.listInParentheses(expression) : [{}]),
    ),
    ...field('targetList', !isEmpty && reader.list(output)),
    ...field('fromClause', reader.take('from') && reader.list(source)),
    ...where(reader),
    ...field('groupClause', reader.take('group', 'by') && reader.list(groupKey)),
    ...field('havingClause', reader.take('having') && expression(reader)),
  }
  return reader.sees('into') ? reader.refuse('SELECT INTO') : { ...clauses, ...PLAIN }
}

const setOperand = (reader: SqlReader): Sql.Select => {
  if (reader.sees('(')) return reader.inParentheses(select)
  if (reader.take('select')) return selectBody(reader)
  reader.expect('values')
  const valuesLists = reader.list(() => ({ List: { items: reader.listInParentheses(expression) } }))
  return { valuesLists, ...PLAIN }
}

const chainOf =
  (operations: Readonly<Record<string, Sql.Select['op']>>, operand: typeof setOperand) =>
  (reader: SqlReader): Sql.Select => {
    let larg = operand(reader)
    for (let op; (op = reader.choose(operations));) {
      const all = field('all', reader.choose({ all: true, distinct: false }))
      larg = { ...PLAIN, op, ...all, larg, rarg: operand(reader) }
    }
    return larg
  }

const setOperations = chainOf(
  { union: 'SETOP_UNION', except: 'SETOP_EXCEPT' },
  chainOf({ intersect: 'SETOP_INTERSECT' }, setOperand),
)

const assignments = (reader: SqlReader): Sql.Assignment[] => {
  reader.expect('set')
  return reader.list(() => {
    if (reader.sees('(')) reader.refuse('SET of several columns in parentheses')
    const name = reader.name()
    reader.expect('=')
    return { ResTarget: { name, val: expression(reader) } }
  })
}

const onConflict = (reader: SqlReader): Sql.OnConflict => {
  const infer = reader.sees('(')
    ? { indexElems: reader.listInParentheses(indexColumn), ...where(reader) }
    : reader.take('on', 'constraint') && { conname: reader.name() }
  const target = field('infer', infer)
  reader.expect('do')
  if (reader.take('nothing')) return { action: 'ONCONFLICT_NOTHING', ...target }
  reader.expect('update')
  return {
    action: 'ONCONFLICT_UPDATE',
    ...target,
    targetList: assignments(reader),
    ...where(reader),
  }
}

const returning = (reader: SqlReader): Pick<Sql.Modification, 'returningClause'> =>
  field('returningClause', reader.take('returning') && { exprs: reader.list(output) })

const insert = (reader: SqlReader): Sql.Insert => {
  const table = { ...relation(reader), ...tableAlias(reader, false) }
  const cols =
    reader.sees('(') &&
    !seesSubquery(reader) &&
    reader.listInParentheses(() => ({ ResTarget: { name: reader.name() } }))
  const overrides = reader.take('overriding', 'system', 'value')
  const hasRows = cols !== false || overrides || !reader.take('default', 'values')
  return {
    relation: table,
    ...field('cols', cols),
    ...field('selectStmt', hasRows && { SelectStmt: reader.nested(select) }),
    ...field('onConflictClause', reader.take('on', 'conflict') && onConflict(reader)),
    ...returning(reader),
    override: overrides ? 'OVERRIDING_SYSTEM_VALUE' : 'OVERRIDING_NOT_SET',
  }
}

/** The table of UPDATE or DELETE. */
const changedTable = (reader: SqlReader): Sql.Relation => ({
  ...relation(reader),
  ...tableAlias(reader, reader.seesName() && !reader.sees('set')),
})

const update = (reader: SqlReader): Sql.Update => ({
  relation: changedTable(reader),
  targetList: assignments(reader),
  ...field('fromClause', reader.take('from') && reader.list(source)),
  ...where(reader),
  ...returning(reader),
})

const deletion = (reader: SqlReader): Sql.Delete => ({
  relation: changedTable(reader),
  ...field('usingClause', reader.take('using') && reader.list(source)),
  ...where(reader),
  ...returning(reader),
})

const commonTable = (reader: SqlReader): Sql.With['ctes'][number] => {
  if (reader.sees('recursive')) reader.fail()
  const ctename = reader.name()
  const names = field('aliascolnames', reader.sees('(') && columnNames(reader))
  reader.expect('as')
  const ctematerialized =
    `CTEMaterialize${reader.take('materialized') ? 'Always' : 'Default'}` as const
  return {
    CommonTableExpr: {
      ctename,
      ...names,
      ctematerialized,
      ctequery: reader.inParentheses(dataStatement),
    },
  }
}

export const dataStatement = (reader: SqlReader): Sql.DataStatement => {
  const common = field('withClause', reader.take('with') && { ctes: reader.list(commonTable) })
  if (/^(select|values|\()$/.test(reader.key())) {
    const query = withTail(reader, RULES, setOperations(reader))
    if (common.withClause && query.withClause) reader.refuse('two WITH clauses')
    return { SelectStmt: { ...common, ...query } }
  }
  if (reader.take('update')) return { UpdateStmt: { ...common, ...update(reader) } }
  if (reader.take('insert')) {
    reader.expect('into')
    return { InsertStmt: { ...common, ...insert(reader) } }
  }
  reader.expect('delete', 'from')
  return { DeleteStmt: { ...common, ...deletion(reader) } }
}
