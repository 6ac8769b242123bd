/** The contract of a command that only real clients and scripts send. It reads its words when it runs, as in Redis. */

import type { Origin } from '../../../kernel/trace.ts'
import type { KeyEvent } from '../../../services/redis/notifications.ts'
import type { RedisState } from '../../../services/redis/state.ts'
import type { Words } from '../forms/words.ts'

/** One execution of a command. */
export interface Execution {
  readonly name: string
  readonly state: RedisState
  readonly origin: Origin
  /** Sends keyspace notifications for the keys that were written since the last call. */
  announce(...events: readonly KeyEvent[]): void
}

/** Returns the answer, or throws a `ScriptError`. */
export type RunWords = (execution: Execution, words: Words) => unknown

export interface WordCommand {
  readonly effect: 'reads' | 'changes' | 'grows'
  readonly run: RunWords
}

export const reading = (run: RunWords): WordCommand => ({ effect: 'reads', run })
export const changing = (run: RunWords): WordCommand => ({ effect: 'changes', run })
export const growing = (run: RunWords): WordCommand => ({ effect: 'grows', run })
