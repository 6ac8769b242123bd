/** Gives Redis its protocol, Lua, and the commands that read their own words. Importing this file is enough. */

import { redisSlot } from '../services/redis/wire-slot.ts'
import { isSentinelPort, sentinelWire } from './redis/protocol/sentinel.ts'
import { redisWire } from './redis/protocol/wire.ts'
import { declaredFlags, evaluateLua } from './redis/scripting/lua-scripts.ts'
import { loadScript } from './redis/scripting/script-cache.ts'
import { executeWords, wordCommands } from './redis/word-commands/index.ts'

redisSlot.part = {
  wireAt: (port) => (isSentinelPort(port) ? sentinelWire : redisWire),
  effectOf: ({ op }) => wordCommands[op].effect,
  executeWords,
  declaredFlags,
  evaluateLua,
  loadScript,
}
