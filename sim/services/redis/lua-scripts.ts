/** EVAL and EVALSHA: Lua scripts that run on the commands of the model. */

import { SimulationError } from '../../kernel/errors.ts'
import { ok, refused } from '../../kernel/reply.ts'
import type { Reply } from '../../kernel/reply.ts'
import type { CommandRequest } from './commands.ts'
import { injected } from './injected-errors.ts'
import { fromBytes, toBytes } from '../utf8.ts'
import { numberText, shown } from './lua/numbers.ts'
import { GLOBALS, labelled } from './lua/redis-library.ts'
import { CHUNK, LuaError, LuaTable, Run } from './lua/values.ts'
import type { LuaValue, RedisAccess } from './lua/values.ts'
import { NO_SCRIPT, StatusReply } from './refusals.ts'
import type { EvalLuaRequest, EvalShaRequest, TogetherRequest } from './requests.ts'
import { loadScript } from './script-cache.ts'
import { ScriptError } from './script.ts'
import type { RedisState } from './state.ts'
import { formOf, requestIn } from './forms.ts'
import type { Form } from './forms.ts'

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
  const list: unknown[] = []
  for (let at = 1, item = value.get(at); item !== undefined; item = value.get(++at)) {
    const answer = fromLua(run, item, depth + 1)
    list.push(answer.ok && !(answer instanceof StatusReply) ? answer.value : answer)
  }
  return ok(list)
}

/** The error that ended a script, with its position. */
const failed = ({ value, line }: LuaError, sha: string): Reply<never> => {
  const error = value instanceof LuaTable ? value.get('err') : `ERR ${shown(value)}`
  return refused(`${fromBytes(shown(error))} script: ${sha}, on @${CHUNK}:${line}.`)
}

/** One run of a script on one server. */
class Access implements RedisAccess {
  readonly keys: LuaTable
  readonly args: LuaTable
  readonly random: RedisState['random']
  private readonly execute: Execute

  constructor({ random }: RedisState, request: EvalLuaRequest | EvalShaRequest, execute: Execute) {
    this.execute = execute
    this.keys = new LuaTable(request.keys.map(toBytes))
    this.args = new LuaTable(request.args.map(toBytes))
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
    const form = formOf(name)
    if (words.length < form.least || words.length > form.most) {
      throw new ScriptError(refused('ERR Wrong number of args calling Redis command from script'))
    }
    const reply = this.execute(requestIn(name, form, words))
    if (!reply.ok) throw new ScriptError(reply)
    return reply instanceof StatusReply ? labelled('ok', reply.value) : toLua(reply.value, form)
  }
}

/** Runs a command of a script, or refuses it. */
type Execute = (request: CommandRequest | TogetherRequest) => Reply<unknown>

/** Runs a script. `execute` runs its commands. */
export const evaluateLua = (
  state: RedisState,
  request: EvalLuaRequest | EvalShaRequest,
  execute: Execute,
): Reply<unknown> => {
  const sha =
    request.op === 'evalsha' ? ok(request.sha.toLowerCase()) : loadScript(state, request.text)
  if (!sha.ok) return sha
  const main = state.scripts.get(sha.value)?.main
  if (typeof main !== 'function') return NO_SCRIPT
  if (request.op === 'evalsha' && injected(state, 'NOSCRIPT') !== undefined) {
    state.scripts.clear()
    return NO_SCRIPT
  }
  const run = new Run(GLOBALS, new Access(state, request, execute))
  try {
    return fromLua(run, main(run, [])[0])
  } catch (error) {
    if (error instanceof LuaError) return failed(error, sha.value)
    // A text, a list or the stack has reached a limit of the JavaScript engine.
    if (error instanceof RangeError) {
      throw new SimulationError(
        `a Redis script needs more memory than locksim gives it (line ${run.line})`,
      )
    }
    throw error
  }
}
