/** Rewrites comparisons of rows, such as `(a, b) < (1, 2)`, as those of their fields (manual, functions-comparisons 9.25.5). */

import { raise, unmodelled } from '../errors.ts'
import { wordsOf } from '../syntax/nodes.ts'
import type { Operation, Term } from '../syntax/tree.ts'

export const rowAsValue = (): never => unmodelled('a row of values other than in a comparison')

const fieldsOf = (term: Term): readonly Term[] =>
  'RowExpr' in term ? term.RowExpr.args : rowAsValue()

const joined = (isAll: boolean, args: readonly Term[]): Term => ({
  BoolExpr: { boolop: isAll ? 'AND_EXPR' : 'OR_EXPR', args },
})

type Kind = 'AEXPR_OP' | 'AEXPR_DISTINCT' | 'AEXPR_NOT_DISTINCT'

const compared = (
  kind: Kind,
  name: string,
  left: readonly Term[],
  right: readonly Term[],
): Term => {
  if (left.length !== right.length) raise('42601', 'unequal number of entries in row expressions')
  const test = (symbol: string, at: number): Term => ({
    A_Expr: { kind, name: wordsOf(symbol), lexpr: left[at] as Term, rexpr: right[at] as Term },
  })
  if (name === '=' || name === '<>')
    return joined(
      name === '=' && kind !== 'AEXPR_DISTINCT',
      left.map((_, at) => test(name, at)),
    )
  if (!/^[<>]=?$/.test(name)) return unmodelled(`the operator ${name} for rows`)
  if (left.length === 1) return test(name, 0)
  const result = compared(kind, name, left.slice(1), right.slice(1))
  return {
    CaseExpr: { args: [{ CaseWhen: { expr: test('=', 0), result } }], defresult: test(name, 0) },
  }
}

/** Undefined if the left operand is no row. */
export const byFields = (tree: Operation, name: string): Term | undefined => {
  if (tree.lexpr === undefined || !('RowExpr' in tree.lexpr)) return undefined
  const left = fieldsOf(tree.lexpr)
  switch (tree.kind) {
    case 'AEXPR_IN':
      return joined(
        name !== '=',
        tree.rexpr.List.items.map((row) => compared('AEXPR_OP', name, left, fieldsOf(row))),
      )
    case 'AEXPR_OP':
    case 'AEXPR_DISTINCT':
    case 'AEXPR_NOT_DISTINCT':
      return compared(tree.kind, name, left, fieldsOf(tree.rexpr))
    default:
      return rowAsValue()
  }
}
