/** Libraries of Lua functions. Unlike scripts they are data, which reach the disk and the replicas (function_lua.c). */

import { fromBytes } from '../../../services/utf8.ts'
import { shown, toText } from '../lua/numbers.ts'
import { globalsWhileLoading } from '../lua/redis-library.ts'
import { CHUNK, FUNCTION_CHUNK, LuaError, LuaTable, NOTHING, Run } from '../lua/values.ts'
import type { LuaFunction, LuaValue } from '../lua/values.ts'
import { compileOnce } from './script-cache.ts'
import { SCRIPT_FLAGS, shebangOf } from './shebang.ts'
import type { RedisState } from '../../../services/redis/state.ts'
import { refuse } from '../forms/words.ts'
import type { Words } from '../forms/words.ts'

interface LibraryFunction {
  readonly name: string
  readonly main: LuaFunction
  readonly flags: Words
  readonly description?: string | undefined
}

/** A library in the memory of one server. Its local variables keep their values between calls. */
export interface Library {
  readonly name: string
  readonly code: string
  readonly functions: readonly LibraryFunction[]
}

const NAME = /^\w+$/
const WRONG_NAME =
  'Library names can only contain letters, numbers, or underscores(_) and must be at least one character long'
const REGISTER = 'redis.register_function'

export const libraryName = (code: string): string => {
  if (!code.startsWith('#!')) refuse('ERR Missing library metadata')
  const [engine = '', ...options] = shebangOf(code, 'ERR Invalid library metadata')
  const [name = refuse('ERR Library name was not given'), second] = options.map(
    (option) =>
      /^name=(.*)/i.exec(option)?.[1] ?? refuse(`ERR Invalid metadata value given: ${option}`),
  )
  if (second !== undefined)
    refuse('ERR Invalid metadata value, name argument was given multiple times')
  if (!NAME.test(name)) refuse(`ERR ${WRONG_NAME}`)
  return /^#!lua$/i.test(engine) ? name : refuse(`ERR Engine '${engine.slice(2)}' not found`)
}

const fail = (why: string): never => refuse(`ERR Error registering functions: ERR ${why}`)

const flagsOf = (list: LuaValue = new LuaTable()): Words => {
  if (!(list instanceof LuaTable)) {
    return fail(`flags argument to ${REGISTER} must be a table representing function flags`)
  }
  const flags = Array.from({ length: list.length }, (_, at) =>
    shown(list.get(at + 1)).toLowerCase(),
  )
  if (flags.some((flag) => !SCRIPT_FLAGS.includes(flag))) fail('unknown flag given')
  return SCRIPT_FLAGS.filter((flag) => flags.includes(flag))
}

const fromNamedArguments = (table: LuaValue): LibraryFunction => {
  if (!(table instanceof LuaTable)) {
    return fail(
      `calling ${REGISTER} with a single argument is only applicable to Lua table (representing named arguments).`,
    )
  }
  const {
    function_name: name,
    callback,
    flags,
    description,
    ...others
  } = Object.fromEntries(table.keys().map((key) => [shown(key).toLowerCase(), table.get(key)]))
  if (Object.keys(others).length > 0) fail(`unknown argument given to ${REGISTER}`)
  return {
    flags: flagsOf(flags),
    name: toText(name) ?? fail(`${REGISTER} must get a function name argument`),
    main:
      typeof callback === 'function' ? callback : fail(`${REGISTER} must get a callback argument`),
    description: description === undefined ? undefined : fromBytes(shown(description)),
  }
}

const fromArguments = (args: readonly LuaValue[]): LibraryFunction => {
  const [first, main] = args
  if (args.length === 1) return fromNamedArguments(first)
  if (args.length !== 2) fail(`wrong number of arguments to ${REGISTER}`)
  return {
    name: toText(first) ?? fail(`first argument to ${REGISTER} must be a string`),
    main:
      typeof main === 'function' ? main : fail(`second argument to ${REGISTER} must be a function`),
    flags: [],
  }
}

/** Runs the code of a library, which registers its functions. */
export const loadLibrary = ({ random }: RedisState, code: string): Library => {
  const { main } = compileOnce(code)
  if (main instanceof LuaError) {
    return refuse(
      `ERR Error compiling function: ${shown(main.value).replace(CHUNK, FUNCTION_CHUNK)}`,
    )
  }
  const functions: LibraryFunction[] = []
  const globals = globalsWhileLoading((_, args) => {
    const added = fromArguments(args)
    if (!NAME.test(added.name)) fail(WRONG_NAME)
    if (functions.some(({ name }) => name === added.name))
      fail('Function already exists in the library')
    functions.push(added)
    return NOTHING
  })
  try {
    main(new Run(globals, { random, command: () => undefined }, FUNCTION_CHUNK), [])
  } catch (error) {
    if (!(error instanceof LuaError)) throw error
    fail(shown(error.value))
  }
  if (functions.length === 0) refuse('ERR No functions registered')
  return { name: libraryName(code), code, functions }
}

/** The libraries in the data of a server. Those from its disk or its master are loaded at their first use. */
export const librariesOf = (state: RedisState): readonly Library[] => {
  const loaded = state.libraries as readonly Library[]
  return (state.libraries = state.keys.libraries.map(
    (code) => loaded.find((one) => one.code === code) ?? loadLibrary(state, code),
  ))
}

export const functionIn = (
  libraries: readonly Library[],
  name: string,
): LibraryFunction | undefined =>
  libraries
    .flatMap(({ functions }) => functions)
    .find((one) => one.name.toLowerCase() === name.toLowerCase())
