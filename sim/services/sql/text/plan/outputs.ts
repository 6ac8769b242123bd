/** Plans the list of a SELECT or RETURNING, and names its columns (parse_target.c). */

import { raise } from '../errors.ts'
import type { Output, Term } from '../syntax/tree.ts'
import { columnOf, planTerm } from './expressions.ts'
import type { Planned, Scope } from './scope.ts'

export interface PlannedOutput {
  readonly name: string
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
  if ('CoalesceExpr' in term) return 'coalesce'
  if ('MinMaxExpr' in term) return term.MinMaxExpr.op.replace('IS_', '').toLowerCase()
  if ('SQLValueFunction' in term)
    return term.SQLValueFunction.op.replace('SVFOP_', '').toLowerCase()
  if ('A_Expr' in term) return term.A_Expr.kind === 'AEXPR_NULLIF' ? 'nullif' : undefined
  if (!('SubLink' in term)) return undefined
  const { subLinkType, subselect } = term.SubLink
  if (subLinkType === 'EXISTS_SUBLINK') return 'exists'
  const [first] = subselect.SelectStmt.targetList ?? []
  return subLinkType === 'EXPR_SUBLINK' && first !== undefined ? nameOf(first) : undefined
}

const nameOf = ({ ResTarget: { name, val } }: Output): string => {
  const type = 'TypeCast' in val ? val.TypeCast.typeName.names.at(-1)?.String.sval : undefined
  return name ?? ownName(val) ?? type ?? ('CaseExpr' in val ? 'case' : '?column?')
}

export const planOutputs = (scope: Scope, outputs: readonly Output[]): readonly PlannedOutput[] =>
  outputs.flatMap((output) => {
    const { val } = output.ResTarget
    const fields = 'ColumnRef' in val ? val.ColumnRef.fields : []
    if (!fields.some((field) => 'A_Star' in field))
      return { name: nameOf(output), value: planTerm(scope, val) }
    const [table] = fields.flatMap((field) => ('String' in field ? field.String.sval : []))
    const ranges = scope.ranges.filter(({ name }) => table === undefined || name === table)
    if (ranges.length === 0) {
      return table === undefined
        ? raise('42601', 'SELECT * with no tables specified is not valid')
        : scope.noRange(table)
    }
    return ranges.flatMap((range) =>
      range.columns.map(({ name, type }) => {
        scope.usedColumns.push(`${range.name}.${name}`)
        return { name, value: columnOf(range, name, type) }
      }),
    )
  })
