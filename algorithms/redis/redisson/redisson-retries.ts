/** How often a Redisson client repeats a command, and how long it waits in between. */

import { sleep } from '#sim'
import type { Effect, Process, Reply } from '#sim'
import type { ParameterValues } from '../../parameters.ts'
import type { retryParameters } from './redisson-parameters.ts'

/** The retry settings of one client. */
export interface Retries extends ParameterValues<typeof retryParameters> {
  readonly jitterMs: (maxMs: number) => number
}

// The defaults of retryInterval, and of EqualJitterDelay.
const CONSTANT_DELAY_MS = 1_500
const BASE_DELAY_MS = 1_000
const DELAY_MS_MAX = 2_000

/** The delay after an attempt; they are counted from 0. */
export const retryDelayMs = ({ retryDelay, jitterMs }: Retries, attempt: number): number => {
  if (retryDelay === 'constant') return CONSTANT_DELAY_MS
  const halfMs = Math.min(BASE_DELAY_MS * 2 ** attempt, DELAY_MS_MAX) / 2
  return halfMs + jitterMs(halfMs)
}

/**
 * Sends a command, and resends it if no answer comes. Redisson also repeats a command that was refused, because there was no
 * connection or the server has become a replica. Here it fails, and the application or the watchdog tries again.
 */
export function* sending<Value>(
  retries: Retries,
  ask: () => Effect<Reply<Value>>,
  sendsAgain: boolean,
): Process<Reply<Value>> {
  for (let attempt = 0; ; attempt++) {
    const reply = yield* ask()
    if (reply.ok || reply.why === 'refused') return reply
    if (!sendsAgain || attempt >= retries.retryAttempts) return reply
    yield* sleep(retryDelayMs(retries, attempt))
  }
}
