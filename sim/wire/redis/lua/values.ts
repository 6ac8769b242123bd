/** The values of a Lua 5.1 program. `undefined` is nil, `null` is `cjson.null`; a string has one character per byte. */

import { SimulationError } from '../../../kernel/errors.ts'

export type LuaValue = undefined | null | boolean | number | string | LuaTable | LuaFunction

/** A function of the program or of a library: it takes and returns lists. */
export type LuaFunction = (run: Run, args: readonly LuaValue[]) => readonly LuaValue[]

export const NOTHING: readonly LuaValue[] = []

/** A table. It has no metatable: `setmetatable` is not modelled. */
export class LuaTable {
  /** The values at 1, 2, 3 …; the last one is never nil. */
  private readonly list: LuaValue[]
  private readonly fields = new Map<LuaValue, LuaValue>()
  /** Redis locks the tables of its libraries, so that scripts share no state. */
  readonly isLocked: boolean

  constructor(list: LuaValue[] = [], fields?: Readonly<Record<string, LuaValue>>) {
    this.list = list
    this.isLocked = fields !== undefined
    for (const name of Object.keys(fields ?? {})) this.fields.set(name, fields?.[name])
    this.dropNilsAtEnd()
  }

  /** The result of `#`. If the list contains nil, Lua may return another border. */
  get length(): number {
    return this.list.length
  }

  get(key: LuaValue): LuaValue {
    if (typeof key === 'number' && key >= 1 && key <= this.list.length && Number.isInteger(key)) {
      return this.list[key - 1]
    }
    return this.fields.size === 0 ? undefined : this.fields.get(key)
  }

  set(key: LuaValue, value: LuaValue): void {
    const { list, fields } = this
    if (typeof key !== 'number' || key < 1 || key > list.length + 1 || !Number.isInteger(key)) {
      if (value === undefined) fields.delete(key)
      else fields.set(key, value)
      return
    }
    if (key <= list.length) {
      list[key - 1] = value
      if (value === undefined) this.dropNilsAtEnd()
      return
    }
    if (value === undefined) return
    list.push(value)
    // Values that were set beyond the end become part of the list as soon as the gap is closed.
    while (fields.size > 0 && fields.has(list.length + 1)) {
      const next = list.length + 1
      list.push(fields.get(next))
      fields.delete(next)
    }
  }

  /**
   * All keys with a value: first those of the list, then the others in the order in which they were set. In Lua, the order of the others is
   * undefined.
   */
  keys(): readonly LuaValue[] {
    const keys: LuaValue[] = []
    this.list.forEach((value, index) => value !== undefined && keys.push(index + 1))
    return [...keys, ...this.fields.keys()]
  }

  private dropNilsAtEnd(): void {
    while (this.list.length > 0 && this.list.at(-1) === undefined) this.list.pop()
  }
}

/** `_G`, or another table in which a missing name is an error. It also has the names of `outer`. */
export class GlobalNames extends LuaTable {
  private readonly outer: GlobalNames | undefined

  constructor(names: Readonly<Record<string, LuaValue>>, outer?: GlobalNames) {
    super([], names)
    this.outer = outer
  }

  override get(key: LuaValue): LuaValue {
    return key === '_G' ? this : (super.get(key) ?? this.outer?.get(key))
  }

  override keys(): readonly LuaValue[] {
    return [...super.keys(), ...(this.outer?.keys() ?? ['_G'])]
  }

  read(run: Run, name: string, line: number): LuaValue {
    const value = this.get(name)
    if (value !== undefined) return value
    throw run.error(`Script attempted to access nonexistent global variable '${name}'`, line)
  }
}

/** An error that `pcall` can catch. It does not extend `Error`, because its stack is not needed and would cost more than the script. */
export class LuaError {
  readonly value: LuaValue
  readonly line: number

  constructor(value: LuaValue, line: number) {
    this.value = value
    this.line = line
  }
}

/** The name of every script, and of every library, in the messages of Redis. */
export const CHUNK = 'user_script'
export const FUNCTION_CHUNK = 'user_function'

/** A script with more steps counts as an endless loop. Scripts of locks take a few dozen steps. */
const STEPS_MAX = 1_000_000
/** LUAI_MAXCCALLS of luaconf.h, which is also low enough for every JavaScript engine. */
const DEPTH_MAX = 200

/** The maximum length of a text. Redis allows 512 MB, but no script of a lock needs more than this. */
const LENGTH_MAX = 2 ** 24

/** One run of a script. Its data are discarded at the end. */
export class Run {
  /** The line of the last call. */
  line = 0
  /** The lines from which the running functions were called, outermost first. */
  readonly callers: number[] = []
  readonly globals: GlobalNames
  readonly chunk: string
  readonly redis: RedisAccess
  private steps = 0

  constructor(globals: GlobalNames, redis: RedisAccess, chunk: string) {
    this.chunk = chunk
    this.globals = globals
    this.redis = redis
  }

  /** Counts a call or an iteration of a loop. The simulation is synchronous, so an endless loop would hang it. */
  step(line = this.line): void {
    if (++this.steps <= STEPS_MAX) return
    throw new SimulationError(
      `a Redis script did not end within ${STEPS_MAX} steps (line ${line}); a real server would answer BUSY to everybody`,
    )
  }

  /** Refuses a text that is too long. This is a limit of locksim, so the script must not see an error that a real server does not give. */
  allocate(length: number, line = this.line): void {
    if (length <= LENGTH_MAX) return
    throw new SimulationError(
      `a Redis script makes a value of more than ${LENGTH_MAX / 2 ** 20} MB (line ${line}), which locksim does not model`,
    )
  }

  enter(): void {
    this.step()
    if (this.callers.push(this.line) > DEPTH_MAX) throw this.error('stack overflow')
  }

  leave(): void {
    this.callers.pop()
  }

  /** The beginning of an error text. Line 0 means that the caller is a library function. */
  placeOf(line: number): string {
    return line === 0 ? '' : `${this.chunk}:${line}: `
  }

  /** An error of a library function or an operator, with the current line. */
  error(message: string, line = this.line): LuaError {
    return new LuaError(this.placeOf(line) + message, line)
  }
}

/** The interface of a script to the server. */
export interface RedisAccess {
  /** The state of the server's `math.random`: 48 bits. */
  readonly random: { state: bigint }
  /** Runs a command. Returns its answer as a Lua value, or `{err = …}`. */
  command(words: readonly string[]): LuaValue
}

export const typeOf = (value: LuaValue): string => {
  if (value === undefined) return 'nil'
  if (value === null) return 'userdata'
  return value instanceof LuaTable ? 'table' : typeof value
}

export const isTrue = (value: LuaValue): boolean => value !== undefined && value !== false
