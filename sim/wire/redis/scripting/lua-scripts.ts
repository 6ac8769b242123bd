/** EVAL, EVALSHA and FCALL: Lua scripts and functions that run on the commands of the model. */

import { SimulationError } from '../../../kernel/errors.ts'
import { ok, refused } from '../../../kernel/reply.ts'
import type { Reply } from '../../../kernel/reply.ts'
import { isWrite, needsMemory } from '../../../services/redis/command-flags.ts'
import { functionIn, librariesOf } from './libraries.ts'
import { injected } from '../../../services/redis/injected-errors.ts'
import { fromBytes, toBytes } from '../../../services/utf8.ts'
import { shown } from '../lua/numbers.ts'
import { GLOBALS, labelled } from '../lua/redis-library.ts'
import { CHUNK, FUNCTION_CHUNK, GlobalNames, LuaError, LuaTable, Run } from '../lua/values.ts'
import type { LuaValue, RedisAccess } from '../lua/values.ts'
import {
  NO_SCRIPT,
  notModelled,
  READ_ONLY_SCRIPT,
  StatusReply,
  TypedValue,
} from '../../../services/redis/refusals.ts'
import type { ProgramRequest } from '../../../services/redis/requests.ts'
import { loadScript } from './script-cache.ts'
import type { Program } from './script-cache.ts'
import { beforeWrite, replyOf, ScriptError } from '../../../services/redis/script.ts'
import { flagsIn } from './shebang.ts'
import type { RedisState } from '../../../services/redis/state.ts'
import { formOf, requestIn } from '../forms/forms.ts'
import type { Form } from '../forms/forms.ts'
import type { Execute } from '../../../services/redis/wire-slot.ts'
import { numberText } from '../../../services/redis/number-text.ts'

/** Converts an answer of the model for a script (script_lua.c, redisProtocolToLuaType). */
const toLua = (value: unknown, form: Form): LuaValue => {
  if (value === null || value === undefined) return false
  if (typeof value === 'number') return form.answer === 'score' ? numberText(value, 17) : value
  if (typeof value === 'boolean') return value ? 1 : 0
  if (typeof value === 'string') return toBytes(value)
  return new LuaTable((value as readonly unknown[]).map((each) => toLua(each, form)))
}

/** Redis ends a reply in this way at some thousand levels, where a table contains itself. Clients parse lists recursively. */
const REPLY_DEPTH_MAX = 200
const TOO_DEEP = refused('ERR reached lua stack limit')

/** A table that stands for a type of RESP3, such as `{double = 1.5}`. */
const typedIn = (table: LuaTable, convert: (item: LuaValue) => unknown): TypedValue | undefined => {
  const double = table.get('double')
  if (typeof double === 'number') return new TypedValue('double', double)
  const big = table.get('big_number')
  if (typeof big === 'string') return new TypedValue('big', fromBytes(big).replace(/[\r\n]/g, ' '))
  if (table.get('verbatim_string') instanceof LuaTable)
    notModelled('verbatim_string as the result of a script')
  const map = table.get('map')
  if (map instanceof LuaTable) {
    return new TypedValue(
      'map',
      map.keys().flatMap((key) => [convert(key), convert(map.get(key))]),
    )
  }
  const set = table.get('set')
  return set instanceof LuaTable ? new TypedValue('set', set.keys().map(convert)) : undefined
}

/** Converts the result of a script to an answer (luaReplyToRedisReply). Errors and statuses inside a list remain replies. */
const fromLua = (run: Run, value: LuaValue, depth = 0): Reply<unknown> => {
  if (depth > REPLY_DEPTH_MAX) return TOO_DEEP
  run.step()
  if (typeof value === 'number')
    return ok(Math.abs(value) < 2 ** 63 ? Math.trunc(value) + 0 : -(2 ** 63))
  if (typeof value === 'string') return ok(fromBytes(value))
  if (!(value instanceof LuaTable)) return ok(value === true ? 1 : null)
  const [error, status] = [value.get('err'), value.get('ok')]
  if (typeof error === 'string') return refused(fromBytes(error))
  if (typeof status === 'string') return new StatusReply(fromBytes(status))
  const convert = (item: LuaValue): unknown => {
    const answer = fromLua(run, item, depth + 1)
    return answer.ok && !(answer instanceof StatusReply) ? answer.value : answer
  }
  const typed = typedIn(value, convert)
  if (typed !== undefined) return ok(typed)
  const list: unknown[] = []
  for (let at = 1, item = value.get(at); item !== undefined; item = value.get(++at)) {
    list.push(convert(item))
  }
  return ok(list)
}

/** The error that ended a script, with its position. */
const failed = ({ value, line }: LuaError, name: string, chunk: string): Reply<never> => {
  const error = value instanceof LuaTable ? value.get('err') : `ERR ${shown(value)}`
  return refused(`${fromBytes(shown(error))} script: ${name}, on @${chunk}:${line}.`)
}

/** One run of a script on one server. */
class Access implements RedisAccess {
  readonly random: RedisState['random']
  private readonly execute: Execute

  constructor({ random }: RedisState, execute: Execute) {
    this.execute = execute
    this.random = random
  }

  command([name = '', ...words]: readonly string[]): LuaValue {
    try {
      return this.answer(name, words)
    } catch (error) {
      if (!(error instanceof ScriptError) || error.reply.ok) throw error
      return labelled('err', toBytes(error.reply.code))
    }
  }

  private answer(name: string, words: readonly string[]): LuaValue {
    const form = formOf(name, words)
    if (words.length < form.least || words.length > form.most) {
      throw new ScriptError(refused('ERR Wrong number of args calling Redis command from script'))
    }
    const reply = this.execute(requestIn(name, form, words))
    if (!reply.ok) throw new ScriptError(reply)
    return reply instanceof StatusReply ? labelled('ok', reply.value) : toLua(reply.value, form)
  }
}

const scriptOf = ({ scripts }: RedisState, sha: string) => scripts.get(sha) as Program | undefined

/** The flags that the script or the function of a request declares. */
export const declaredFlags = (state: RedisState, request: ProgramRequest): Program['flags'] => {
  if (request.op === 'fcall') return functionIn(librariesOf(state), request.name)?.flags
  if (request.op === 'evalsha') return scriptOf(state, request.sha.toLowerCase())?.flags
  const flags = replyOf(() => ok(flagsIn(request.text)))
  return flags.ok ? flags.value : undefined
}

const programOf = (state: RedisState, request: ProgramRequest): Program | Reply<never> => {
  if (request.op === 'fcall') {
    return functionIn(librariesOf(state), request.name) ?? refused('ERR Function not found')
  }
  const sha =
    request.op === 'evalsha' ? ok(request.sha.toLowerCase()) : loadScript(state, request.text)
  if (!sha.ok) return sha
  if (
    request.op === 'evalsha' &&
    state.scripts.has(sha.value) &&
    injected(state, 'NOSCRIPT') !== undefined
  ) {
    state.scripts.clear()
  }
  return scriptOf(state, sha.value) ?? NO_SCRIPT
}

/** Runs a script or a function. `execute` runs its commands. */
export const evaluateLua = (
  state: RedisState,
  request: ProgramRequest,
  execute: Execute,
): Reply<unknown> => {
  const program = programOf(state, request)
  if ('ok' in program) return program
  const { name, main, flags } = program
  const isReadOnly = flags?.includes('no-writes') ?? request.isReadOnly === true
  if (request.isReadOnly === true && !isReadOnly) {
    return refused('ERR Can not execute a script with write flag using *_ro command.')
  }
  const access = new Access(state, (command) => {
    if (isReadOnly && (isWrite(command) || command.op === 'publish')) return READ_ONLY_SCRIPT
    // With flags, the request as a whole was admitted as a write.
    if (flags === undefined && isWrite(command))
      beforeWrite(state, { needsMemory: needsMemory(command) })
    return execute(command)
  })
  const [KEYS, ARGV] = [request.keys, request.args].map((words) => new LuaTable(words.map(toBytes)))
  const isFunction = request.op === 'fcall'
  const run = isFunction
    ? new Run(GLOBALS, access, FUNCTION_CHUNK)
    : new Run(new GlobalNames({ KEYS, ARGV }, GLOBALS), access, CHUNK)
  try {
    return fromLua(run, main(run, isFunction ? [KEYS, ARGV] : [])[0])
  } catch (error) {
    if (error instanceof LuaError) return failed(error, name, run.chunk)
    // A text, a list or the stack has reached a limit of the JavaScript engine.
    if (error instanceof RangeError) {
      throw new SimulationError(
        `a Redis script needs more memory than locksim gives it (line ${run.line})`,
      )
    }
    throw error
  }
}
