/** Compiles the expressions of a Lua program. */

import { binary, constant, valuesOf } from './evaluation.ts'
import type { Expression, Statement, Values } from './evaluation.ts'
import { calculate, callValue, fieldOf, lengthOf, setField } from './operators.ts'
import { TokenReader } from './reader.ts'
import { Frame, Scope, Variable } from './scope.ts'
import type { Token } from './tokens.ts'
import { isTrue, LuaTable, NOTHING } from './values.ts'
import type { LuaFunction } from './values.ts'

/** The precedence of an operator to its left and to its right. */
const BINARY: Readonly<Record<string, readonly [left: number, right: number]>> = {
  or: [1, 1],
  and: [2, 2],
  '<': [3, 3],
  '>': [3, 3],
  '<=': [3, 3],
  '>=': [3, 3],
  '~=': [3, 3],
  '==': [3, 3],
  '..': [5, 4],
  '+': [6, 6],
  '-': [6, 6],
  '*': [7, 7],
  '/': [7, 7],
  '%': [7, 7],
  '^': [10, 9],
}
const UNARY_PRIORITY = 8

/** The part of the parser for expressions. The class that extends it has the statements. */
export abstract class ExpressionParser extends TokenReader {
  protected scope = new Scope(undefined, true)

  /** Reads the statements up to `end`. */
  protected abstract body(opening: Token): Statement

  protected expression(above = 0): Expression {
    return this.nested(() => {
      let left = this.operand()
      for (;;) {
        const sign = this.token.kind
        const [leftPriority, rightPriority] = BINARY[sign] ?? [0, 0]
        if (leftPriority <= above) return left
        this.next()
        left = binary(sign, left, this.expression(rightPriority), this.lineBefore)
      }
    })
  }

  protected expressions(): readonly Expression[] {
    const list = [this.expression()]
    while (this.accept(',')) list.push(this.expression())
    return list
  }

  /** Reads the parameters and the body of a function. */
  protected functionBody(opening: Token, hasSelf: boolean): (frame: Frame) => LuaFunction {
    const parameters = hasSelf ? ['self'] : []
    let hasRest = false
    this.expect('(')
    if (this.token.kind !== ')') {
      do {
        hasRest = this.accept('...')
        if (!hasRest) parameters.push(this.expect('name').text)
      } while (!hasRest && this.accept(','))
    }
    this.expect(')')

    const around = this.scope
    const scope = new Scope(around, hasRest)
    for (const name of parameters) scope.declare(name)
    this.scope = scope
    const body = this.body(opening)
    this.scope = around

    const { captured } = scope
    const count = parameters.length
    return ({ locals, outer }) => {
      const taken = captured.map(
        ({ from, index }) => (from === 'locals' ? locals : outer)[index] as Variable,
      )
      return (run, args) => {
        run.enter()
        const frame = new Frame(run, taken, hasRest ? args.slice(count) : NOTHING)
        for (let index = 0; index < count; index++) frame.locals.push(new Variable(args[index]))
        const values = body(frame)
        run.leave()
        return values ?? NOTHING
      }
    }
  }

  /** Reads the name in `function a.b:c()`. */
  protected functionName(): Pick<Expression, 'target'> & { readonly hasSelf: boolean } {
    let named = this.variable(this.expect('name'))
    while (this.token.kind === '.' || this.token.kind === ':') {
      const hasSelf = this.next().kind === ':'
      named = this.field(named, constant(this.expect('name').text), this.lineBefore)
      if (hasSelf) return { ...named, hasSelf }
    }
    return { ...named, hasSelf: false }
  }

  /** A variable or a call: a name or an expression in brackets, followed by fields and calls. */
  protected suffixed(): Expression {
    let found = this.primary()
    for (;;) {
      const { kind, line } = this.token
      switch (kind) {
        case '.':
          this.next()
          found = this.field(found, constant(this.expect('name').text), this.lineBefore)
          break
        case '[': {
          this.next()
          const key = this.expression()
          this.expect(']')
          found = this.field(found, key, this.lineBefore)
          break
        }
        case ':': {
          this.next()
          const method = this.expect('name').text
          found = this.methodCall(found, method, this.token.line)
          break
        }
        case '(':
        case '{':
        case 'text': {
          // An open bracket on a new line could also begin the next statement.
          if (kind === '(' && line !== this.lineBefore) {
            this.fail('ambiguous syntax (function call x new statement)')
          }
          const callee = found
          const args = this.callArguments()
          const spot = { line, left: callee.name }
          found = this.call((frame) => callValue(frame.run, callee.one(frame), args(frame), spot))
          break
        }
        default:
          return found
      }
    }
  }

  private operand(): Expression {
    const { kind } = this.token
    if (kind !== 'not' && kind !== '-' && kind !== '#') return this.simple()
    this.next()
    const { one, name, constant: known } = this.expression(UNARY_PRIORITY)
    const spot = { line: this.lineBefore, left: name }
    if (kind === '-' && typeof known?.value === 'number') return constant(-known.value)
    if (kind === 'not') {
      return known === undefined
        ? { one: (frame) => !isTrue(one(frame)) }
        : constant(!isTrue(known.value))
    }
    return kind === '#'
      ? { one: (frame) => lengthOf(frame.run, one(frame), spot) }
      : { one: (frame) => calculate(frame.run, '*', one(frame), -1, spot) }
  }

  private simple(): Expression {
    const { token } = this
    switch (token.kind) {
      case 'number':
      case 'text':
        return constant(this.next().value)
      case 'nil':
        this.next()
        return constant(undefined)
      case 'true':
      case 'false':
        return constant(this.next().kind === 'true')
      case '...': {
        if (!this.scope.hasRest) this.fail("cannot use '...' outside a vararg function")
        this.next()
        return { one: ({ rest }) => rest[0], all: ({ rest }) => rest }
      }
      case '{':
        return this.table()
      case 'function':
        this.next()
        return { one: this.functionBody(token, false) }
      default:
        return this.suffixed()
    }
  }

  private primary(): Expression {
    const { token } = this
    if (token.kind === 'name') return this.variable(this.next())
    if (token.kind !== '(') return this.fail('unexpected symbol')
    this.next()
    const { one, name, constant: value } = this.expression()
    this.expect(')', token)
    return value === undefined ? { one, name } : constant(value.value)
  }

  private variable({ text, line }: Token): Expression {
    const place = this.scope.find(text)
    if (place === undefined) {
      return {
        name: `global '${text}'`,
        one: ({ run }) => run.globals.read(run, text, line),
        target({ run }) {
          return () => {
            throw run.error('Attempt to modify a readonly table', line)
          }
        },
      }
    }
    const { from, index } = place
    return {
      name: `${from === 'locals' ? 'local' : 'upvalue'} '${text}'`,
      one:
        from === 'locals'
          ? ({ locals }) => locals[index]?.value
          : ({ outer }) => outer[index]?.value,
      target(frame) {
        const variable = frame[from][index] as Variable
        return (value) => {
          variable.value = value
        }
      },
    }
  }

  private field(object: Expression, key: Expression, line: number): Expression {
    const spot = { line, left: object.name }
    const called = key.constant?.value
    return {
      name: `field '${typeof called === 'string' ? called : '?'}'`,
      one: (frame) => fieldOf(frame.run, object.one(frame), key.one(frame), spot),
      target(frame) {
        const [where, which] = [object.one(frame), key.one(frame)]
        return (value) => setField(frame.run, where, which, value, spot)
      },
    }
  }

  private call(all: (frame: Frame) => Values): Expression {
    return { all, one: (frame) => all(frame)[0] }
  }

  private methodCall(object: Expression, method: string, line: number): Expression {
    const args = this.callArguments()
    const [where, spot] = [
      { line, left: object.name },
      { line, left: `method '${method}'` },
    ]
    return this.call((frame) => {
      const self = object.one(frame)
      const callee = fieldOf(frame.run, self, method, where)
      return callValue(frame.run, callee, [self, ...args(frame)], spot)
    })
  }

  private callArguments(): (frame: Frame) => Values {
    const { token } = this
    if (token.kind === 'text') return valuesOf([constant(this.next().value)])
    if (token.kind === '{') return valuesOf([this.table()])
    if (token.kind !== '(') return this.fail('function arguments expected')
    this.next()
    const list = this.token.kind === ')' ? [] : this.expressions()
    this.expect(')', token)
    return valuesOf(list)
  }

  private table(): Expression {
    const opening = this.expect('{')
    const list: Expression[] = []
    const named: (readonly [key: Expression, value: Expression])[] = []
    while (this.token.kind !== '}') {
      const key = this.tableKey()
      if (key === undefined) list.push(this.expression())
      else named.push([key, this.expression()])
      if (!this.accept(',') && !this.accept(';')) break
    }
    this.expect('}', opening)
    const values = valuesOf(list)
    const spot = { line: this.lineBefore }
    return {
      one(frame) {
        const items = [...values(frame)]
        const count = items.length
        const table = new LuaTable(items)
        for (const [key, value] of named) {
          const which = key.one(frame)
          const isInList = typeof which === 'number' && which >= 1 && which <= count
          const what = value.one(frame)
          if (!isInList) setField(frame.run, table, which, what, spot)
        }
        return table
      },
    }
  }

  private tableKey(): Expression | undefined {
    if (this.token.kind === 'name' && this.nextToken?.kind === '=') {
      const name = this.next().text
      this.next()
      return constant(name)
    }
    if (!this.accept('[')) return undefined
    const key = this.expression()
    this.expect(']')
    this.expect('=')
    return key
  }
}
