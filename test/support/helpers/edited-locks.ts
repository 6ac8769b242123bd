/** For tests: a lock, edited versions of it, and a counterexample from before the edit. */

import { algorithms } from '#algorithms'
import type { AnyAlgorithm, AnyLock, Client } from '#algorithms'
import { clock } from '#sim'
import type { Process } from '#sim'
import { parsePlan, PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
import type { PlanInput } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { counterexampleOf } from '../../../runs/explain/shrink/explain.ts'
import type { Counterexample } from '../../../runs/explain/shrink/counterexample.ts'
import { noteReplacement } from '../runner/shortcuts/shortcuts.ts'

/** One key with a time to live. Fails if its holder is paused for longer. */
export const original = algorithmNamed('redis-set-px') as AnyLock

const edited = (changes: Partial<AnyLock>): AnyLock => ({ ...original, ...changes })

/** The client as `original` sees it. */
type Own = Parameters<AnyLock['acquire']>[0]
/** Its connection to Redis. */
export const redisOf = (me: Own) =>
  (me as unknown as Client<{ redis: 1 }, undefined>).services.redis.primary

const acquiring = (before: (me: Own) => Process<unknown>): AnyLock =>
  edited({
    *acquire(me, parameters) {
      yield* before(me)
      return yield* original.acquire(me, parameters)
    },
  })

/** Checks whether the key exists before it sets it. */
export const withRoundTrip = acquiring(function* (me) {
  yield* redisOf(me).get(me.lock)
})

/** Reads its clock first. */
export const withClockRead = acquiring(function* () {
  yield* clock()
})

/** The first attempt fails. */
export const withoutFirstGrant = (): AnyLock => {
  const refused = new WeakSet<object>()
  return edited({
    *acquire(me, parameters) {
      const held = yield* original.acquire(me, parameters)
      if (held === undefined || refused.has(me)) return held
      refused.add(me)
      yield* original.release(me, held, parameters)
      return undefined
    },
  })
}

/** The key lives three times as long. */
export const withLongerLease = edited({
  parameters: {
    ...original.parameters,
    ttlMs: { type: 'duration', default: 30_000, about: 'TTL of the key' },
  },
})

/** Its grants have tokens, and the store checks them: a late write is refused. */
export const repaired = edited({
  gives: () => ({ token: true, validity: false }),
  fencing: () => 'all',
  services: () => ({ redis: { persistence: 'always' } }),
  *acquire(me, parameters) {
    const held = yield* original.acquire(me, parameters)
    if (held === undefined) return undefined
    const counted = yield* redisOf(me).incr(`${me.lock}/token`)
    // The token counts only if the lease has not ended before it was drawn.
    const owner = yield* redisOf(me).get(me.lock)
    const isOwn = owner.ok && 'value' in held && owner.value === held.value
    return counted.ok && isOwn ? { ...held, token: counted.value } : undefined
  },
})

/** No client ever gets the lock. */
export const refusing = edited({
  *acquire(me) {
    yield* redisOf(me).get(me.lock)
    return undefined
  },
})

/** Throws an error. */
export const throwing = acquiring(() => {
  throw new TypeError('it has a mistake in it')
})

/** A counterexample of the original lock. */
export const counterexampleWith = (
  faults: NonNullable<PlanInput['faults']>,
  rest: Partial<PlanInput> = {},
): Counterexample =>
  counterexampleOf({
    runner: new Runner(original),
    guarantee: 'exclusion/effect',
    plan: parsePlan({ format: PLAN_FORMAT, algorithm: original.name, faults, ...rest }),
    minimal: true,
  })

/** Client 1 is paused in the middle of its nth hold, for longer than its lease. */
export const pausedInHold = (nth: number, rest: Partial<PlanInput> = {}): Counterexample =>
  counterexampleWith(
    [
      {
        kind: 'pause',
        node: 'client-1',
        at: { node: 'client-1', event: 'granted', nth, afterMs: 50 },
        forMs: 15_000,
      },
    ],
    rest,
  )

/** Runs `act` while another lock replaces the built-in one with the same name. */
export const whileEdited = async <Result>(
  lock: AnyAlgorithm,
  act: () => Result | Promise<Result>,
): Promise<Result> => {
  const registry = algorithms as AnyAlgorithm[]
  const index = registry.findIndex(({ name }) => name === lock.name)
  noteReplacement(lock)
  const [before] = registry.splice(index, 1, lock)
  try {
    return await act()
  } finally {
    if (before !== undefined) registry.splice(index, 1, before)
  }
}
