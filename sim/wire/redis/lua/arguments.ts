/** The arguments of a library function, with the error messages of Lua. */

import { SimulationError } from '../../../kernel/errors.ts'
import { toNumber, toText } from './numbers.ts'
import { LuaTable, typeOf } from './values.ts'
import type { LuaFunction, LuaValue, Run } from './values.ts'

/** The arguments of one call. Positions count from 1, as in the messages. */
export class Arguments {
  readonly run: Run
  readonly all: readonly LuaValue[]
  private readonly name: string

  constructor(run: Run, name: string, all: readonly LuaValue[]) {
    this.run = run
    this.name = name
    this.all = all
  }

  at(position: number): LuaValue {
    return this.all[position - 1]
  }

  table(position: number): LuaTable {
    const value = this.at(position)
    return value instanceof LuaTable ? value : this.refuseType(position, 'table')
  }

  /** A table that may be changed. */
  ownTable(position: number): LuaTable {
    const table = this.table(position)
    if (table.isLocked) throw this.run.error('Attempt to modify a readonly table')
    return table
  }

  number(position: number, otherwise?: number): number {
    const value = this.at(position)
    if (value === undefined && otherwise !== undefined) return otherwise
    return toNumber(value) ?? this.refuseType(position, 'number')
  }

  numbers(): readonly number[] {
    return this.all.map((_, index) => this.number(index + 1))
  }

  /** A number without its fraction, as C casts it. */
  whole(position: number, otherwise?: number): number {
    return Math.trunc(this.number(position, otherwise))
  }

  text(position: number, otherwise?: string): string {
    const value = this.at(position)
    if (value === undefined && otherwise !== undefined) return otherwise
    return toText(value) ?? this.refuseType(position, 'string')
  }

  refuse(position: number, why: string): never {
    throw this.run.error(`bad argument #${position} to '${this.name}' (${why})`)
  }

  private refuseType(position: number, wanted: string): never {
    const given = position > this.all.length ? 'no value' : typeOf(this.at(position))
    return this.refuse(position, `${wanted} expected, got ${given}`)
  }
}

type Library = Readonly<Record<string, LuaValue>>

/** Converts functions that return one value or a list of values to Lua functions. */
export const functions = (
  bodies: Readonly<Record<string, (given: Arguments) => LuaValue | readonly LuaValue[]>>,
): Library =>
  Object.fromEntries(
    Object.entries(bodies).map(([name, body]): [string, LuaFunction] => [
      name,
      (run, args) => {
        const result = body(new Arguments(run, name, args))
        if (typeof result === 'string') run.allocate(result.length)
        return Array.isArray(result) ? (result as readonly LuaValue[]) : [result as LuaValue]
      },
    ]),
  )

/** Functions of a real server that locksim does not model. A call ends the run with an error, so that no lock gets a wrong answer. */
export const notModelled = (prefix: string, names: string): Library =>
  Object.fromEntries(
    names.split(' ').map((name): [string, LuaFunction] => [
      name,
      (run) => {
        throw new SimulationError(
          `a Redis script calls ${prefix}${name} (line ${run.line}), which locksim does not model`,
        )
      },
    ]),
  )
