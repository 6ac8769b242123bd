/** Compiles the text of a Lua 5.1 program to a function. */

// The text is read once. The result consists of closures, which is fast enough for a lock and runs wherever JavaScript does.
//
// No package can do this. Redis has Lua 5.1, which has only doubles. The interpreters written in JavaScript have later versions with
// integers, so a lock would calculate wrong times without an error. The real interpreter as WebAssembly cannot be loaded synchronously on
// a page, and an endless script could not be stopped at the same step on every machine.

import { toNumber } from './numbers.ts'
import { callValue } from './operators.ts'
import { valuesOf } from './evaluation.ts'
import type { Expression, Outcome, Statement } from './evaluation.ts'
import { ExpressionParser } from './expressions.ts'
import { Frame, Variable } from './scope.ts'
import { tokensOf } from './tokens.ts'
import type { Token } from './tokens.ts'
import { isTrue, NOTHING } from './values.ts'
import type { LuaFunction, LuaValue } from './values.ts'

/** The result of `break`, distinguished from the values of a `return` by its identity. */
const BREAK: readonly LuaValue[] = []

/** The tokens that may follow the last statement of a block. */
const BLOCK_ENDS = new Set(['end', 'else', 'elseif', 'until', '<eof>'])

const inOrder =
  (statements: readonly Statement[]): Statement =>
  (frame) => {
    for (const statement of statements) {
      const outcome = statement(frame)
      if (outcome !== undefined) return outcome
    }
    return undefined
  }

/** The result of a loop that was ended by a statement in it. */
const afterLoop = (outcome: Outcome): Outcome => (outcome === BREAK ? undefined : outcome)

class Parser extends ExpressionParser {
  private loops = 0

  program(): Statement {
    const statement = this.block()
    this.expect('<eof>')
    return statement
  }

  protected body(opening: Token): Statement {
    const { loops } = this
    this.loops = 0
    const statement = this.block()
    this.loops = loops
    this.expect('end', opening)
    return statement
  }

  private block(): Statement {
    return this.scope.block(() => this.statements())
  }

  private statements(): Statement {
    const list: Statement[] = []
    while (!BLOCK_ENDS.has(this.token.kind)) {
      const { kind } = this.token
      list.push(this.nested(() => this.statement()))
      this.accept(';')
      if (kind === 'return' || kind === 'break') break
    }
    return inOrder(list)
  }

  private statement(): Statement {
    const { token } = this
    switch (token.kind) {
      case 'if':
        return this.conditional(token)
      case 'while':
        return this.whileLoop(token)
      case 'do': {
        this.next()
        const block = this.block()
        this.expect('end', token)
        return block
      }
      case 'for':
        return this.forLoop(token)
      case 'repeat':
        return this.repeatLoop(token)
      case 'function':
        return this.namedFunction(token)
      case 'local':
        this.next()
        return this.token.kind === 'function' ? this.localFunction() : this.locals()
      case 'return': {
        this.next()
        const isBare = BLOCK_ENDS.has(this.token.kind) || this.token.kind === ';'
        return valuesOf(isBare ? [] : this.expressions())
      }
      case 'break':
        this.next()
        if (this.loops === 0) this.fail('no loop to break')
        return () => BREAK
      default:
        return this.callOrAssignment()
    }
  }

  private conditional(opening: Token): Statement {
    const branches: (readonly [condition: Expression['one'], block: Statement])[] = []
    let otherwise: Statement | undefined
    do {
      this.next()
      const { one } = this.expression()
      this.expect('then')
      branches.push([one, this.block()])
    } while (this.token.kind === 'elseif')
    if (this.accept('else')) otherwise = this.block()
    this.expect('end', opening)
    return (frame) => {
      for (const [condition, block] of branches) if (isTrue(condition(frame))) return block(frame)
      return otherwise?.(frame)
    }
  }

  /** Reads the body of a loop, from `do` to `end`, with new variables for each iteration. */
  private loopBody(opening: Token, names: readonly string[]): readonly [Statement, number] {
    this.expect('do')
    return this.scope.block(() => {
      const [first = 0] = names.map((name) => this.scope.declare(name))
      this.loops++
      const block = this.block()
      this.loops--
      this.expect('end', opening)
      return [block, first] as const
    })
  }

  private whileLoop(opening: Token): Statement {
    this.next()
    const { one } = this.expression()
    const [block] = this.loopBody(opening, [])
    return (frame) => {
      while (isTrue(one(frame))) {
        frame.run.step(opening.line)
        const outcome = block(frame)
        if (outcome !== undefined) return afterLoop(outcome)
      }
      return undefined
    }
  }

  private repeatLoop(opening: Token): Statement {
    this.next()
    this.loops++
    // The condition can use the variables of the block.
    const [block, until] = this.scope.block(() => {
      const statements = this.statements()
      this.expect('until', opening)
      return [statements, this.expression().one] as const
    })
    this.loops--
    return (frame) => {
      do {
        frame.run.step(opening.line)
        const outcome = block(frame)
        if (outcome !== undefined) return afterLoop(outcome)
      } while (!isTrue(until(frame)))
      return undefined
    }
  }

  private forLoop(opening: Token): Statement {
    this.next()
    const names = [this.expect('name').text]
    if (this.accept('=')) return this.countingLoop(opening, names)
    while (this.accept(',')) names.push(this.expect('name').text)
    if (this.token.kind !== 'in') this.fail("'=' or 'in' expected")
    this.next()
    const values = valuesOf(this.expressions())
    const spot = { line: opening.line }
    const [block, first] = this.loopBody(opening, names)
    return (frame) => {
      const [next, state, start] = values(frame)
      let control = start
      for (;;) {
        frame.run.step(opening.line)
        const found = callValue(frame.run, next, [state, control], spot)
        control = found[0]
        if (control === undefined) return undefined
        names.forEach((_, index) => (frame.locals[first + index] = new Variable(found[index])))
        const outcome = block(frame)
        if (outcome !== undefined) return afterLoop(outcome)
      }
    }
  }

  private countingLoop(opening: Token, names: readonly string[]): Statement {
    const bounds = [this.expression().one]
    this.expect(',')
    bounds.push(this.expression().one)
    if (this.accept(',')) bounds.push(this.expression().one)
    const [block, index] = this.loopBody(opening, names)
    return (frame) => {
      const [from, to, by = 1] = bounds.map((one, which) => {
        const value = toNumber(one(frame))
        if (value !== undefined) return value
        const name = ['initial value', 'limit', 'step'][which]
        throw frame.run.error(`'for' ${name} must be a number`, opening.line)
      }) as [number, number, number?]
      for (let count = from; by > 0 ? count <= to : count >= to; count += by) {
        frame.run.step(opening.line)
        frame.locals[index] = new Variable(count)
        const outcome = block(frame)
        if (outcome !== undefined) return afterLoop(outcome)
      }
      return undefined
    }
  }

  private namedFunction(opening: Token): Statement {
    this.next()
    const { target, hasSelf } = this.functionName()
    const make = this.functionBody(opening, hasSelf)
    return (frame) => {
      target?.(frame)(make(frame))
      return undefined
    }
  }

  private localFunction(): Statement {
    const opening = this.next()
    // Declared before its body is read, so that it can call itself.
    const index = this.scope.declare(this.expect('name').text)
    const make = this.functionBody(opening, false)
    return (frame) => {
      const variable = new Variable(undefined)
      frame.locals[index] = variable
      variable.value = make(frame)
      return undefined
    }
  }

  private locals(): Statement {
    const names: string[] = []
    do names.push(this.expect('name').text)
    while (this.accept(','))
    const list = this.accept('=') ? this.expressions() : []
    // Declared only now: `local x = x` reads the outer variable.
    const [first = 0] = names.map((name) => this.scope.declare(name))
    const [only] = list
    if (only !== undefined && list.length === 1 && names.length === 1) {
      return (frame) => {
        frame.locals[first] = new Variable(only.one(frame))
        return undefined
      }
    }
    const values = valuesOf(list)
    return (frame) => {
      const found = values(frame)
      names.forEach((_, index) => (frame.locals[first + index] = new Variable(found[index])))
      return undefined
    }
  }

  private callOrAssignment(): Statement {
    const first = this.suffixed()
    if (this.token.kind !== '=' && this.token.kind !== ',') {
      const { all } = first
      if (all === undefined) this.expect('=')
      return (frame) => {
        all?.(frame)
        return undefined
      }
    }
    const left = [first]
    while (this.accept(',')) left.push(this.suffixed())
    const targets = left.map(({ target }) => target ?? this.fail('syntax error'))
    this.expect('=')
    const values = valuesOf(this.expressions())
    return (frame) => {
      const stores = targets.map((target) => target(frame))
      const found = values(frame)
      // From the last to the first, as Lua does it.
      for (let index = stores.length - 1; index >= 0; index--) stores[index]?.(found[index])
      return undefined
    }
  }
}

/**
 * Compiles a program.
 *
 * @throws {LuaError} if its text is wrong
 */
export const compile = (source: string): LuaFunction => {
  const program = new Parser(tokensOf(source)).program()
  return (run, args) => program(new Frame(run, [], args)) ?? NOTHING
}
