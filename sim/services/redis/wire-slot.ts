/** What Redis needs for bytes, for Lua, and for commands that models have no method for. */

import type { Reply } from '../../kernel/reply.ts'
import type { Origin } from '../../kernel/trace.ts'
import type { Wire } from '../machine.ts'
import type { Outbox } from '../service.ts'
import { Slot } from '../slot.ts'
import type { ImmediateRequest, ProgramRequest, WordsRequest } from './requests.ts'
import type { RedisState } from './state.ts'

/** Runs a command of a script, or refuses it. */
export type Execute = (request: ImmediateRequest) => Reply<unknown>

export const redisSlot = new Slot<{
  wireAt(port: number): Wire
  /** A replica only runs commands that read. A full server refuses those that grow its data. */
  effectOf(request: WordsRequest): 'reads' | 'changes' | 'grows'
  executeWords(state: RedisState, body: WordsRequest, origin: Origin, out: Outbox): Reply<unknown>
  declaredFlags(state: RedisState, request: ProgramRequest): readonly string[] | undefined
  evaluateLua(state: RedisState, request: ProgramRequest, execute: Execute): Reply<unknown>
  loadScript(state: RedisState, text: string): Reply<string>
}>('this build of locksim has no Lua and no protocol for Redis; import locksim or locksim/core')
