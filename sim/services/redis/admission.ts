/** The checks before Redis executes or queues a command (server.c, processCommand). */

import type { Reply } from '../../kernel/reply.ts'
import { isWrite, needsData, needsMemory } from './command-flags.ts'
import { injected, injectedForWrite } from './injected-errors.ts'
import { refusalOfWrites } from './replicas.ts'
import type { RedisRequest } from './requests.ts'
import type { RedisState } from './state.ts'
import { redisSlot } from './wire-slot.ts'

/** After MULTI, a full server refuses all other commands, because their queue needs memory. */
const NEVER_QUEUED: ReadonlySet<RedisRequest['op']> = new Set(['exec', 'discard', 'reset', 'wrong'])

/** A script with flags counts as the command that they describe (script.c, scriptFlagsToCmdFlags). */
const refusalAsWrite = (state: RedisState, body: RedisRequest): Reply<never> | undefined => {
  const isLua =
    body.op === 'fcall' || body.op === 'evalsha' || (body.op === 'eval' && 'text' in body)
  const flags = isLua ? redisSlot.get().declaredFlags(state, body) : undefined
  if (flags?.includes('no-writes') ?? !isWrite(body)) return undefined
  const grows = flags === undefined ? needsMemory(body) : !flags.includes('allow-oom')
  return refusalOfWrites(state) ?? injectedForWrite(state, grows)
}

/** Why a command is refused, alone or as a part of EXEC; undefined if it is not. */
export const refusalOf = (state: RedisState, body: RedisRequest): Reply<never> | undefined =>
  refusalAsWrite(state, body) ?? (needsData(body) ? injected(state, 'LOADING') : undefined)

/** The same when the command arrives. */
export const refusalOnArrival = (
  state: RedisState,
  body: RedisRequest,
  isInTransaction: boolean,
): Reply<never> | undefined =>
  (isInTransaction && !NEVER_QUEUED.has(body.op) ? injected(state, 'OOM') : undefined) ??
  (body.op === 'ping' ? injected(state, 'MISCONF') : undefined) ??
  refusalOf(state, body)
