/** Assigns the variables of a Lua function to slots, before it runs. */

import type { LuaValue, Run } from './values.ts'

/** One variable. Functions that are created in its block share it. */
export class Variable {
  value: LuaValue

  constructor(value: LuaValue) {
    this.value = value
  }
}

/** One call of a function: its variables by slot. */
export class Frame {
  readonly run: Run
  readonly locals: Variable[] = []
  /** Variables of the enclosing functions. */
  readonly outer: readonly Variable[]
  /** The values of `...`. */
  readonly rest: readonly LuaValue[]

  constructor(run: Run, outer: readonly Variable[], rest: readonly LuaValue[]) {
    this.run = run
    this.outer = outer
    this.rest = rest
  }
}

/** How a function finds a variable: in its own frame, or among the variables of the enclosing functions. */
export interface Place {
  readonly from: 'locals' | 'outer'
  readonly index: number
}

/** The variables of a function while its text is read. */
export class Scope {
  readonly hasRest: boolean
  /** Where the enclosing function finds each variable that this one uses. */
  readonly captured: Place[] = []
  private readonly parent: Scope | undefined
  private readonly capturedNames: string[] = []
  private names: string[] = []

  constructor(parent: Scope | undefined, hasRest: boolean) {
    this.parent = parent
    this.hasRest = hasRest
  }

  /** Adds a variable. It hides an older one of the same name. */
  declare(name: string): number {
    return this.names.push(name) - 1
  }

  /** Runs `body` and removes the variables that it has declared. */
  block<Result>(body: () => Result): Result {
    const { length } = this.names
    const result = body()
    this.names = this.names.slice(0, length)
    return result
  }

  find(name: string): Place | undefined {
    const own = this.names.lastIndexOf(name)
    if (own >= 0) return { from: 'locals', index: own }
    const known = this.capturedNames.indexOf(name)
    if (known >= 0) return { from: 'outer', index: known }
    const place = this.parent?.find(name)
    if (place === undefined) return undefined
    this.capturedNames.push(name)
    return { from: 'outer', index: this.captured.push(place) - 1 }
  }
}
