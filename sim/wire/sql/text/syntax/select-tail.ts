/** Reads the clauses at the end of a SELECT: its order, its limits and its row locks. */

import { field, relation, wholeConstant } from './nodes.ts'
import { operand } from './operands.ts'
import type { InnerRules } from './operands.ts'
import type { SqlReader } from './reader.ts'
import type { Locking, Select, Term } from './tree.ts'

const STRENGTHS = {
  'for update': 'LCS_FORUPDATE',
  'for no key update': 'LCS_FORNOKEYUPDATE',
  'for share': 'LCS_FORSHARE',
  'for key share': 'LCS_FORKEYSHARE',
} as const

const locking = (reader: SqlReader): Select['lockingClause'] => {
  const clauses: { LockingClause: Locking }[] = []
  for (let strength; (strength = reader.choose(STRENGTHS));) {
    const tables = reader.take('of') && reader.list(() => ({ RangeVar: relation(reader) }))
    const policy = reader.choose({ nowait: 'Error', 'skip locked': 'Skip' }) ?? 'Block'
    const waitPolicy = `LockWait${policy}` as const
    clauses.push({ LockingClause: { ...field('lockedRels', tables), strength, waitPolicy } })
  }
  return clauses.length > 0 ? clauses : undefined
}

const ROWS = { row: true, rows: true }

const limit = (reader: SqlReader, rules: InnerRules): Term | undefined => {
  if (reader.take('limit'))
    return reader.take('all') ? { A_Const: { isnull: true } } : rules.expression(reader)
  if (!reader.choose({ 'fetch first': true, 'fetch next': true })) return undefined
  const count = /^rows?$/.test(reader.key()) ? wholeConstant(1) : operand(reader, rules)
  if (!reader.choose(ROWS)) reader.fail()
  reader.expect('only')
  return count
}

const offset = (reader: SqlReader, rules: InnerRules): Term | undefined => {
  if (!reader.take('offset')) return undefined
  if (!/^(number|parameter) rows?$/.test(`${reader.peek().kind} ${reader.key(1)}`))
    return rules.expression(reader)
  const count = operand(reader, rules)
  reader.choose(ROWS)
  return count
}

/** Adds the clauses to a query, which may have some of its own within parentheses. */
export const withTail = (reader: SqlReader, rules: InnerRules, query: Select): Select => {
  const sortClause = rules.orderBy(reader)
  // The lock may come before or after the limits, and so may OFFSET and LIMIT.
  const earlyLock = locking(reader)
  const earlyOffset = offset(reader, rules)
  const limitCount = limit(reader, rules)
  const limitOffset = earlyOffset ?? offset(reader, rules)
  const tail = {
    ...field('sortClause', sortClause),
    ...field('limitCount', limitCount),
    ...field('limitOffset', limitOffset),
    ...field('lockingClause', earlyLock ?? locking(reader)),
  }
  if (Object.keys(tail).some((clause) => clause in query))
    reader.refuse('the same clause inside and outside of parentheses')
  const limitOption = (limitCount ?? limitOffset) ? 'LIMIT_OPTION_COUNT' : query.limitOption
  return { ...query, ...tail, limitOption }
}
