/** What planning reads from the tree of an expression: its parts, its columns, and whether two mean the same. */

import { wordsOf } from '../syntax/nodes.ts'
import type { FunctionCall, Term } from '../syntax/tree.ts'
import type { ColumnUse, Scope } from './scope.ts'

export const calledName = ({ funcname }: FunctionCall): string => funcname.at(-1)?.String.sval ?? ''

/** The parts of an AND. */
export const conjunctsOf = (term: Term | undefined): readonly Term[] => {
  if (term === undefined) return []
  return 'BoolExpr' in term && term.BoolExpr.boolop === 'AND_EXPR'
    ? term.BoolExpr.args.flatMap(conjunctsOf)
    : [term]
}

/** The nodes directly within one, typed as terms so that their kind can be asked. A subquery is not entered. */
export const partsOf = (node: Term): readonly Term[] => {
  if ('SubLink' in node) return 'testexpr' in node.SubLink ? [node.SubLink.testexpr] : []
  return Object.values(node).filter((part) => typeof part === 'object') as Term[]
}

export const hasPart = (node: Term, test: (part: Term) => boolean): boolean =>
  test(node) || partsOf(node).some((part) => hasPart(part, test))

/** The modelled functions that have an effect, or another result at each call (`provolatile`). */
const VOLATILE =
  /advisory|random|uuid|val$|_backend$|^(?:clock_timestamp|pg_sleep|pg_notify|set_config)/

export const isVolatile = (term: Term): boolean =>
  hasPart(term, (part) => 'FuncCall' in part && VOLATILE.test(calledName(part.FuncCall)))

export const takesAdvisoryLock = (term: Term): boolean =>
  hasPart(
    term,
    (part) => 'FuncCall' in part && /advisory_(?:xact_)?lock/.test(calledName(part.FuncCall)),
  )

/** The names of a reference to a column, with `*` for a star; none for other terms. */
export const namesIn = (term: Term): readonly string[] =>
  'ColumnRef' in term
    ? term.ColumnRef.fields.map((field) => ('String' in field ? field.String.sval : '*'))
    : []

/** The column of this level that a term consists of. */
export const columnIn = (scope: Scope, term: Term): ColumnUse | undefined => {
  const [name, table] = namesIn(term).toReversed()
  return name === undefined ? undefined : scope.ownColumn(table, name)
}

export const termFor = ({ range, name }: ColumnUse): Term => ({
  ColumnRef: { fields: wordsOf(range.name, name) },
})

/** A text that is equal for equal expressions, however they name their columns. */
export const signatureOf = (scope: Scope, term: Term): string =>
  JSON.stringify(term, (key, node: unknown) => {
    if (typeof node !== 'object' || node === null) return node
    if ('SubLink' in node) return JSON.stringify(node)
    // `int8` is the same as `bigint`, which the parser writes with its schema.
    if (key === 'names' || key === 'funcname') return (node as readonly object[]).at(-1)
    const column = columnIn(scope, node as Term)
    return column === undefined ? node : [column.range.slot, column.name]
  })
