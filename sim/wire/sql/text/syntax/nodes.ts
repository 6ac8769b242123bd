/** Builds the small nodes of a tree as libpg-query writes them. */

import { wholeIn } from '../values/numbers.ts'
import type { SqlReader } from './reader.ts'
import type { Literal, Relation, Word } from './tree.ts'

export interface Constant {
  readonly A_Const: Literal
}

/** A field to spread into a node. The JSON leaves out what is missing or false. */
export const field = <Name extends string, const Value>(
  name: Name,
  value: Value | false | undefined,
): { [Key in Name]?: Value } =>
  value === false || value === undefined ? {} : ({ [name]: value } as { [Key in Name]: Value })

export const wordsOf = (...names: readonly string[]): Word[] =>
  names.map((sval) => ({ String: { sval } }))

export const textConstant = (sval: string): Constant => ({ A_Const: { sval: { sval } } })

export const wholeConstant = (ival: number): Constant => ({
  A_Const: { ival: ival === 0 ? {} : { ival } },
})

const isInt4 = (digits: string): boolean => (wholeIn(digits) ?? Infinity) <= 0x7fffffff

/** Reads a number without a sign. */
export const numberConstant = (reader: SqlReader): Constant => {
  const fval = reader.text('number')
  return isInt4(fval) ? wholeConstant(Number(wholeIn(fval))) : { A_Const: { fval: { fval } } }
}

/** Reads a whole number of 32 bits without a sign. */
export const whole = (reader: SqlReader): number =>
  isInt4(reader.peek().text) ? Number(wholeIn(reader.text('number'))) : reader.fail()

/** The negative of a number; undefined for other literals. */
export const negated = ({ ival, fval }: Literal): Constant | undefined => {
  if (ival) return wholeConstant(-(ival.ival ?? 0))
  return fval && { A_Const: { fval: { fval: `-${fval.fval}`.replace('--', '') } } }
}

/** Reads the name of a table, an index or a sequence. */
export const relation = (reader: SqlReader): Relation => {
  const [first, second] = reader.qualifiedName()
  const names = second === undefined ? { relname: first } : { schemaname: first, relname: second }
  return { ...names, inh: true, relpersistence: 'p' }
}
