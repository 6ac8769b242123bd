/** Reads expressions with operators, by PostgreSQL's precedence (manual, sql-syntax-lexical, table 4.2). */

import { plainCall, syntaxCall } from './keyword-calls.ts'
import { negated, wordsOf } from './nodes.ts'
import { operand, seesSubquery } from './operands.ts'
import type { InnerRules } from './operands.ts'
import type { SqlReader } from './reader.ts'
import type { Select, Term } from './tree.ts'
import { typeName } from './type-names.ts'

const OR = 1
const AND = 2
const NOT = 3
const IS = 4
const COMPARISON = 5
const MEMBERSHIP = 6
const OTHER = 7
const SUM = 8
const PRODUCT = 9
const POWER = 10
const TIME_ZONE = 11
const SIGN = 12
const CAST = 13

const LEVELS = new Map(
  Object.entries({
    or: OR,
    and: AND,
    'is isnull notnull': IS,
    '< > = <= >= <>': COMPARISON,
    'between in like ilike': MEMBERSHIP,
    '+ -': SUM,
    '* / %': PRODUCT,
    '^': POWER,
  }).flatMap(([keys, level]) => keys.split(' ').map((key) => [key, level] as const)),
)

/** How tightly the next token binds as an operator after an operand; 0 if it is none. */
const levelOf = (reader: SqlReader): number => {
  if (reader.sees('::')) return CAST
  if (reader.sees('at', 'time')) return TIME_ZONE
  if (reader.sees('not')) return LEVELS.get(reader.key(1)) === MEMBERSHIP ? MEMBERSHIP : 0
  return LEVELS.get(reader.key()) ?? (reader.peek().kind === 'operator' ? OTHER : 0)
}

const not = (term: Term): Term => ({ BoolExpr: { boolop: 'NOT_EXPR', args: [term] } })

/** The SELECT of a term that is only a SELECT in parentheses. */
const selectOf = (term: Term | undefined): Select | undefined =>
  term && 'SubLink' in term && term.SubLink.subLinkType === 'EXPR_SUBLINK'
    ? term.SubLink.subselect.SelectStmt
    : undefined

/** Reads one expression. */
export class ExpressionReader {
  private readonly reader: SqlReader
  private readonly rules: InnerRules
  /** `b_expr` of the grammar, after DEFAULT and BETWEEN: it has no operators that are words. */
  private readonly isRestricted: boolean

  constructor(reader: SqlReader, rules: InnerRules, isRestricted = false) {
    this.reader = reader
    this.rules = rules
    this.isRestricted = isRestricted
  }

  /** Reads as far as operators bind more tightly than `above`. */
  read(above = 0): Term {
    return this.reader.nested((reader) => {
      let term = this.prefixed()
      for (let level = levelOf(reader); level > above; level = levelOf(reader)) {
        if (this.isRestricted && reader.peek().kind === 'word') break
        term = this.extended(term, level)
      }
      return term
    })
  }

  private prefixed(): Term {
    const { reader } = this
    if (!this.isRestricted) {
      if (reader.take('not')) return not(this.read(NOT))
      if (reader.take('default')) return { SetToDefault: {} }
    }
    const level = levelOf(reader)
    if (level !== SUM && level !== OTHER) return operand(reader, this.rules)
    const name = reader.text('operator')
    const rexpr = this.read(level === SUM ? SIGN : OTHER)
    const literal = name === '-' && 'A_Const' in rexpr && negated(rexpr.A_Const)
    return literal || { A_Expr: { kind: 'AEXPR_OP', name: wordsOf(name), rexpr } }
  }

  /** The right side of an operator. Comparisons do not chain: `a < b < c` is an error. */
  private right(level: number): Term {
    const term = this.read(level)
    if (level >= IS && level <= MEMBERSHIP && levelOf(this.reader) === level) this.reader.fail()
    return term
  }

  private extended(left: Term, level: number): Term {
    const { reader } = this
    if (reader.take('::')) return { TypeCast: { arg: left, typeName: typeName(reader) } }
    if (level === IS) return this.test(left)
    if (level === MEMBERSHIP) return this.membership(left)
    if (level === TIME_ZONE) {
      reader.expect('at', 'time', 'zone')
      return syntaxCall('timezone', this.right(level), left)
    }
    if (level > AND) return this.binary('AEXPR_OP', reader.text('operator'), left, level)
    const boolop = level === OR ? 'OR_EXPR' : 'AND_EXPR'
    const args =
      'BoolExpr' in left && left.BoolExpr.boolop === boolop ? [...left.BoolExpr.args] : [left]
    while (reader.take(level === OR ? 'or' : 'and')) args.push(this.right(level))
    return { BoolExpr: { boolop, args } }
  }

  private binary(
    kind: 'AEXPR_OP' | 'AEXPR_LIKE' | 'AEXPR_ILIKE',
    symbol: string,
    lexpr: Term,
    level: number,
  ): Term {
    const { reader } = this
    const name = wordsOf(symbol)
    const quantifier = !this.isRestricted && reader.choose({ any: 'ANY', some: 'ANY', all: 'ALL' })
    if (!quantifier) return { A_Expr: { kind, name, lexpr, rexpr: this.right(level) } }
    const rexpr = seesSubquery(reader)
      ? operand(reader, this.rules)
      : reader.inParentheses(this.rules.expression)
    const SelectStmt = selectOf(rexpr)
    if (SelectStmt)
      return {
        SubLink: {
          subLinkType: `${quantifier}_SUBLINK`,
          testexpr: lexpr,
          operName: name,
          subselect: { SelectStmt },
        },
      }
    return { A_Expr: { kind: `AEXPR_OP_${quantifier}`, name, lexpr, rexpr } }
  }

  private test(arg: Term): Term {
    const { reader } = this
    const nulltesttype = reader.choose({
      isnull: 'IS_NULL',
      notnull: 'IS_NOT_NULL',
      'is null': 'IS_NULL',
      'is not null': 'IS_NOT_NULL',
    })
    if (nulltesttype) return { NullTest: { arg, nulltesttype } }
    reader.expect('is')
    const maybeNot = reader.take('not') ? 'NOT_' : ''
    const truth = reader.choose({ true: 'TRUE', false: 'FALSE' })
    if (truth) return { BooleanTest: { arg, booltesttype: `IS_${maybeNot}${truth}` } }
    reader.expect('distinct', 'from')
    const kind = `AEXPR_${maybeNot}DISTINCT` as const
    return { A_Expr: { kind, name: wordsOf('='), lexpr: arg, rexpr: this.right(IS) } }
  }

  private like(kind: 'AEXPR_LIKE' | 'AEXPR_ILIKE', symbol: string, lexpr: Term): Term {
    const like = this.binary(kind, symbol, lexpr, MEMBERSHIP)
    if (!this.reader.take('escape')) return like
    if (!('A_Expr' in like) || like.A_Expr.kind !== kind) return this.reader.fail()
    const rexpr = plainCall(
      ['pg_catalog', 'like_escape'],
      like.A_Expr.rexpr,
      this.right(MEMBERSHIP),
    )
    return { A_Expr: { ...like.A_Expr, rexpr } }
  }

  private membership(lexpr: Term): Term {
    const { reader, rules } = this
    const isNegated = reader.take('not')
    if (reader.take('like')) return this.like('AEXPR_LIKE', isNegated ? '!~~' : '~~', lexpr)
    if (reader.take('ilike')) return this.like('AEXPR_ILIKE', isNegated ? '!~~*' : '~~*', lexpr)
    if (reader.take('between')) {
      const low = rules.restricted(reader)
      reader.expect('and')
      const rexpr = { List: { items: [low, this.right(MEMBERSHIP)] } }
      const kind = isNegated ? 'AEXPR_NOT_BETWEEN' : 'AEXPR_BETWEEN'
      return {
        A_Expr: { kind, name: wordsOf(isNegated ? 'NOT BETWEEN' : 'BETWEEN'), lexpr, rexpr },
      }
    }
    reader.expect('in')
    const items = seesSubquery(reader)
      ? [operand(reader, rules)]
      : reader.listInParentheses(rules.expression)
    const SelectStmt = items.length === 1 && selectOf(items[0])
    if (!SelectStmt) {
      const name = wordsOf(isNegated ? '<>' : '=')
      return { A_Expr: { kind: 'AEXPR_IN', name, lexpr, rexpr: { List: { items } } } }
    }
    const found: Term = {
      SubLink: { subLinkType: 'ANY_SUBLINK', testexpr: lexpr, subselect: { SelectStmt } },
    }
    return isNegated ? not(found) : found
  }
}
