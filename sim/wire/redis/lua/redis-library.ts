/** The table `redis` that scripts see (script_lua.c of Redis 7.0). */

import { functions, notModelled } from './arguments.ts'
import type { Arguments } from './arguments.ts'
import { basics, maths, tables } from './basics.ts'
import { bits } from './bits.ts'
import { fromBytes } from '../../../services/utf8.ts'
import { json } from './json.ts'
import { messagePack } from './message-pack.ts'
import { sha1 } from './sha1.ts'
import { strings } from './strings.ts'
import { struct } from './struct.ts'
import { GlobalNames, LuaError, LuaTable, NOTHING } from './values.ts'
import type { LuaFunction, LuaValue } from './values.ts'
import { numberText } from '../../../services/redis/number-text.ts'

/** An error or a status: the answer of a command that has no value. */
export const labelled = (label: 'err' | 'ok', text: string): LuaTable => {
  const table = new LuaTable()
  table.set(label, text)
  return table
}

const wordOf = (value: LuaValue): string | undefined => {
  if (typeof value === 'string') return fromBytes(value)
  return typeof value === 'number' ? numberText(value, 17) : undefined
}

const wrongCall = (args: readonly LuaValue[]): string | undefined => {
  if (args.length === 0) return 'ERR Please specify at least one argument for this redis lib call'
  return args.every((each) => wordOf(each) !== undefined)
    ? undefined
    : 'ERR Lua redis lib command arguments must be strings or integers'
}

const pcall: LuaFunction = (run, args) => {
  const wrong = wrongCall(args)
  if (wrong !== undefined) return [labelled('err', wrong)]
  return [run.redis.command(args.map((each) => wordOf(each) as string))]
}

/** The same, but an error ends the script. */
const call: LuaFunction = (run, args) => {
  const answer = pcall(run, args)
  const [value] = answer
  if (value instanceof LuaTable && value.get('err') !== undefined) {
    throw new LuaError(value, run.line)
  }
  return answer
}

const reply =
  (label: 'err' | 'ok') =>
  (given: Arguments): LuaValue => {
    const text = given.at(1)
    if (given.all.length !== 1 || typeof text !== 'string') {
      return labelled('err', 'ERR wrong number or type of arguments')
    }
    if (label === 'ok') return labelled('ok', text)
    const bare = text.replace(/^-/, '')
    return labelled('err', bare.includes(' ') ? bare : `ERR ${bare}`)
  }

/** The part of it that a library can use while it is loaded. */
const WITHOUT_DATA = {
  log: () => NOTHING,
  LOG_DEBUG: 0,
  LOG_VERBOSE: 1,
  LOG_NOTICE: 2,
  LOG_WARNING: 3,
  REDIS_VERSION: '7.0.15',
  REDIS_VERSION_NUM: 0x07000f,
}

export const globalsWhileLoading = (register: LuaFunction): GlobalNames => {
  const table = new GlobalNames({ ...WITHOUT_DATA, register_function: register })
  return new GlobalNames({ redis: table, server: table })
}

const redis = new LuaTable([], {
  ...WITHOUT_DATA,
  call,
  pcall,
  ...functions({
    error_reply: reply('err'),
    status_reply: reply('ok'),
    sha1hex: (given) => sha1(given.text(1)),
    // Since Redis 7 the effects of a script are always replicated.
    replicate_commands: () => true,
  }),
  ...notModelled('redis.', 'acl_check_cmd breakpoint debug set_repl setresp'),
  REPL_NONE: 0,
  REPL_AOF: 1,
  REPL_SLAVE: 2,
  REPL_REPLICA: 2,
  REPL_ALL: 3,
})

const missing = (name: string, functionsOfIt: string): LuaTable =>
  new LuaTable([], notModelled(`${name}.`, functionsOfIt))

/** All global names of a script except KEYS and ARGV. Shared by all scripts, which cannot change them. */
export const GLOBALS = new GlobalNames({
  ...basics,
  string: strings,
  table: tables,
  math: maths,
  redis,
  // Valkey's name for it.
  server: redis,
  bit: bits,
  cjson: json,
  cmsgpack: messagePack,
  struct,
  coroutine: missing('coroutine', 'create resume running status wrap yield'),
  os: missing('os', 'clock'),
})
