/** SCRIPT: the Lua scripts that a server knows. */

import { ok, refused } from '../../../kernel/reply.ts'
import type { Reply } from '../../../kernel/reply.ts'
import { toBytes } from '../../../services/utf8.ts'
import { compile } from '../lua/compile.ts'
import { shown } from '../lua/numbers.ts'
import { sha1 } from '../lua/sha1.ts'
import { LuaError } from '../lua/values.ts'
import type { LuaFunction } from '../lua/values.ts'
import { replyOf } from '../../../services/redis/script.ts'
import { flagsIn, withoutShebang } from './shebang.ts'
import type { RedisState } from '../../../services/redis/state.ts'

/** A compiled script. It has no state, so all servers and runs can share it. */
interface LuaScript {
  readonly sha: string
  readonly main: LuaFunction | LuaError
}

/** A script or a function that a server can run. */
export interface Program {
  /** The SHA-1 of a script. */
  readonly name: string
  readonly main: LuaFunction
  /** Undefined for a script that declares none. */
  readonly flags: readonly string[] | undefined
}

/** The scripts that were compiled in this thread, by their text: it takes longer to compile them than to run them. */
const compiled = new Map<string, LuaScript>()
const COMPILED_MAX = 200

export const compileOnce = (text: string): LuaScript => {
  const known = compiled.get(text)
  if (known !== undefined) return known
  const bytes = toBytes(text)
  let main: LuaFunction | LuaError
  try {
    main = compile(withoutShebang(bytes))
  } catch (error) {
    if (!(error instanceof LuaError)) throw error
    main = error
  }
  const script = { sha: sha1(bytes), main }
  if (compiled.size === COMPILED_MAX) compiled.clear()
  compiled.set(text, script)
  return script
}

/** SCRIPT LOAD: the SHA-1 by which EVALSHA finds the script until the server restarts. */
export const loadScript = ({ scripts }: RedisState, text: string): Reply<string> => {
  const flags = replyOf(() => ok(flagsIn(text)))
  if (!flags.ok) return flags
  const { sha, main } = compileOnce(text)
  if (main instanceof LuaError) {
    return refused(`ERR Error compiling script (new function): ${shown(main.value)}`)
  }
  scripts.set(sha, { name: sha, main, flags: flags.value } satisfies Program)
  return ok(sha)
}
