/** Plans the list of a SELECT or RETURNING, and names its columns (parse_target.c). */

import { raise, unmodelled } from '../errors.ts'
import type { Output, Term } from '../syntax/tree.ts'
import { planPassed, planTerm } from './expressions.ts'
import { columnsOf } from './scope.ts'
import type { ColumnUse, Planned, Scope } from './scope.ts'
import { namesIn, signatureOf, termFor } from './terms.ts'
import { allFields } from './whole-rows.ts'

export interface PlannedOutput {
  readonly name: string
  readonly term: Term
  readonly value: Planned
}

/** The name that an expression gives its column in any case. */
const ownName = (term: Term): string | undefined => {
  if ('ColumnRef' in term) {
    const last = term.ColumnRef.fields.at(-1)
    return last !== undefined && 'String' in last ? last.String.sval : undefined
  }
  if ('FuncCall' in term) return term.FuncCall.funcname.at(-1)?.String.sval
  if ('TypeCast' in term) return ownName(term.TypeCast.arg)
  if ('CaseExpr' in term) return term.CaseExpr.defresult && ownName(term.CaseExpr.defresult)
  if ('A_Indirection' in term) {
    const {
      arg,
      indirection: [part],
    } = term.A_Indirection
    return 'String' in part ? part.String.sval : ownName(arg)
  }
  if ('A_ArrayExpr' in term) return 'array'
  if ('CoalesceExpr' in term) return 'coalesce'
  if ('MinMaxExpr' in term) return term.MinMaxExpr.op.replace('IS_', '').toLowerCase()
  if ('SQLValueFunction' in term)
    return term.SQLValueFunction.op.replace(/^SVFOP_|_N$/g, '').toLowerCase()
  if ('A_Expr' in term) return term.A_Expr.kind === 'AEXPR_NULLIF' ? 'nullif' : undefined
  if (!('SubLink' in term)) return undefined
  const { subLinkType, subselect } = term.SubLink
  if (subLinkType === 'EXISTS_SUBLINK') return 'exists'
  if (subLinkType === 'ARRAY_SUBLINK') return 'array'
  let select = subselect.SelectStmt
  while (select.larg !== undefined) select = select.larg
  const [first] = select.targetList ?? []
  return subLinkType === 'EXPR_SUBLINK' && first !== undefined ? nameOf(first) : undefined
}

const nameOf = ({ ResTarget: { name, val } }: Output): string => {
  if (name === undefined && 'A_Indirection' in val)
    return ownName(val) ?? nameOf({ ResTarget: { val: val.A_Indirection.arg } })
  const type = 'TypeCast' in val ? val.TypeCast.typeName.names.at(-1)?.String.sval : undefined
  return name ?? ownName(val) ?? type ?? ('CaseExpr' in val ? 'case' : '?column?')
}

const columnsOfStar = (
  scope: Scope,
  table: string | undefined,
  all: readonly ColumnUse[],
): readonly ColumnUse[] => {
  if (table === undefined)
    return scope.ranges.length > 0
      ? all
      : raise('42601', 'SELECT * with no tables specified is not valid')
  const range = scope.ranges.find(({ name }) => name === table)
  if (range !== undefined) return columnsOf(range)
  return scope.outer === undefined ? scope.noRange(table) : columnsOfStar(scope.outer, table, all)
}

/** `all`: what a star stands for. */
export const planOutputs = (
  scope: Scope,
  outputs: readonly Output[],
  all: readonly ColumnUse[],
): readonly PlannedOutput[] =>
  outputs.flatMap((output) => {
    const planned = (name: string, term: Term): PlannedOutput => ({
      name,
      term,
      value: planPassed(scope, term, { output: name }),
    })
    const fields = allFields(scope, output.ResTarget.val, (term) => planTerm(scope, term))
    if (fields !== undefined)
      return fields.map((val) => planned(nameOf({ ResTarget: { val } }), val))
    const [last, table] = namesIn(output.ResTarget.val).toReversed()
    if (last !== '*') return planned(nameOf(output), output.ResTarget.val)
    return columnsOfStar(scope, table, all).map((column) =>
      column.range.columns.filter(({ name }) => name === column.name).length > 1
        ? unmodelled(`two columns with the same name in ${column.range.name}`)
        : planned(column.name, termFor(column)),
    )
  })

/** The position of the column of the result that a term of a clause names or numbers; undefined for other terms. */
export const outputAt = (
  scope: Scope,
  clause: string,
  term: Term,
  outputs: readonly { readonly name: string; readonly term?: Term }[],
): number | undefined => {
  if ('A_Const' in term) {
    const { ival: position = 0 } =
      term.A_Const.ival ?? raise('42601', `non-integer constant in ${clause}`)
    return position - 1 in outputs
      ? position - 1
      : raise('42P10', `${clause} position ${position} is not in select list`)
  }
  const [name, second] = namesIn(term)
  const named = second === undefined ? outputs.filter((output) => output.name === name) : []
  if (new Set(named.map((each) => (each.term ? signatureOf(scope, each.term) : each))).size > 1)
    raise('42702', `${clause} "${name}" is ambiguous`)
  return named[0] && outputs.indexOf(named[0])
}
