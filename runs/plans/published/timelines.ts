/** Parts of plans that many sequences share: network, moments and frequent faults. */

import type { SequencePlan } from './sequence.ts'

/** Every message takes 1 ms, so that a plan can place faults exactly. */
export const ONE_MS = { latencyMs: { minMs: 1, maxMs: 1 } } as const

/** client-1 learns that it has the lock. */
export const GRANTED = { node: 'client-1', event: 'granted' } as const

/** client-1 has read the store and has not yet written. */
export const READ = { node: 'client-1', event: 'read-returned', afterMs: 100 } as const

/** client-1 crashes with the lock. Its connections are closed, so the servers notice. */
export const HOLDER_DIES = { kind: 'crash', node: 'client-1', at: GRANTED } as const

/** The machine of client-1 loses power while it holds the lock. Its connections are not closed. */
export const HOLDER_LOSES_POWER = { ...HOLDER_DIES, silent: true } as const

/** The first message of this operation is lost: a request, or a reply if a server sends it. */
export const lost = (operation: string, from: string, to: string) =>
  ({ kind: 'message', action: 'lose', from, to, operation, at: 0 }) as const

/** The first message of this operation is delayed by `byMs`. */
export const late = (operation: string, from: string, to: string, byMs: number) =>
  ({ kind: 'message', action: 'delay', from, to, operation, at: 0, byMs }) as const

export const powerCut = (keepaliveMs: number): SequencePlan => ({
  clients: 2,
  network: { ...ONE_MS, keepaliveMs },
  workload: { startMs: [0, 50], workMs: 1_000 },
  faults: [HOLDER_LOSES_POWER],
})
