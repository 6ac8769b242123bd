/** The drawn sequences for Consul. */

import fc from 'fast-check'
import {
  acquire,
  create,
  destroy,
  get,
  onOwnServer,
  onSharedServer,
  put,
  release,
  remove,
  renew,
  wait,
  watch,
} from './requests.ts'
import type { Request, Sequence, Step } from './steps.ts'

type Steps = fc.Arbitrary<readonly Step[]>

const DAY_MS = 86_400_000

const key = fc.constantFrom('a', 'a', 'a', 'b')
const value = fc.constantFrom('x', 'x', 'y', '')
const mode = fc.constantFrom('default', 'consistent', 'stale')
const behaviour = fc.constantFrom('release', 'delete')
const session: fc.Arbitrary<number> = fc.constantFrom(1, 1, 2)
const anySession = fc.constantFrom(1, 1, 1, 2, 2, 3, 0)

const reads: fc.Arbitrary<Request> = fc.record({ op: fc.constant('get'), key, mode })
const puts = fc.tuple(value, key).map((all) => put(...all))
const removes = key.map(remove)
const acquires = (by = session) => fc.tuple(by, value, key).map((all) => acquire(...all))
const releases = (by = session) => fc.tuple(by, value, key).map((all) => release(...all))
const writes = fc.oneof(acquires(), acquires(), releases(), puts, removes, session.map(destroy))

/** No sequence that uses these waits for the end of a lock-delay. */
const lasting = fc.record({ behaviour, lockDelayMs: fc.constantFrom(0, 0, 15_000) })
const twoSessions: Steps = fc.tuple(lasting.map(create), lasting.map(create))
const anyTtl = fc
  .tuple(lasting, fc.constantFrom(0, 0, 10_000, DAY_MS, 9_999, DAY_MS + 1, 1, -10_000))
  .map(([options, ttlMs]) => create({ ...options, ttlMs }))

const some = (step: fc.Arbitrary<Step>, maxLength: number): Steps =>
  fc.array(step, { maxLength, size: 'max' })
const inOrder = (...parts: readonly Steps[]): Steps => fc.tuple(...parts).map((all) => all.flat())
const exactly = (...steps: readonly Step[]): Steps => fc.constant(steps)
const readBoth = exactly(get('a'), get('b'))

/** A read, and a blocking read with its index. A write comes between the two, or while the second one waits. */
const watching = (write: fc.Arbitrary<Request>): Steps =>
  fc
    .tuple(mode, write, fc.constantFrom('while', 'while', 'while', 'before'))
    .map(([chosen, request, when]) =>
      when === 'while'
        ? [get(), watch({ mode: chosen, meanwhile: request })]
        : [get(), request, watch({ mode: chosen })],
    )

/** Shows who has the key, and whether session 1 can acquire it. */
const probe = [get(), acquire(1), get(), release(1)]
const beforeMs = fc.integer({ min: 100, max: 1_000 })
const afterMs = fc.integer({ min: 500, max: 1_500 })

/** Probes shortly before and after the end of a lock-delay that began at `fromMs`. */
const aroundDelay = (fromMs: number, lockDelayMs: number): Steps =>
  fc
    .tuple(beforeMs, afterMs)
    .map(([before, after]) => [
      wait(fromMs + lockDelayMs - before),
      ...probe,
      wait(fromMs + lockDelayMs + after),
      ...probe,
    ])

/** Requests of the holder, session 2, that must not postpone its end, and those that give up the key. */
const byHolder = fc.constantFrom(acquire(2), acquire(2, 'y'), put('y'), release(2), remove())

const expiring: Steps = fc
  .record({
    ttlMs: fc.integer({ min: 10_000, max: 11_000 }),
    behaviour,
    lockDelayMs: fc.constantFrom(0, 3_000, 4_000),
  })
  .chain((options) => {
    const endMs = 2 * options.ttlMs
    const renewal = fc.integer({ min: 1_000, max: 12_000 }).map((ms) => [wait(ms), renew(2)])
    // A blocking read shows the instant of the end.
    const lastSteps = fc.oneof(
      exactly(get(), watch({ waitMs: 6_000 })),
      beforeMs.map((ms) => [wait(endMs - ms), ...probe]),
    )
    return inOrder(
      exactly(create(), create(options), acquire(2)),
      fc.oneof(exactly(), renewal),
      exactly(wait(endMs - 3_000)),
      some(byHolder, 1),
      lastSteps,
      afterMs.map((ms) => [wait(endMs + ms), ...probe]),
      aroundDelay(endMs, options.lockDelayMs),
      exactly(acquire(2), renew(2)),
    )
  })

const delayed: Steps = fc
  .record({ behaviour, lockDelayMs: fc.integer({ min: 1_500, max: 3_000 }) })
  .chain((options) =>
    inOrder(
      exactly(create(), create(options), acquire(2)),
      some(byHolder, 1),
      exactly(destroy(2)),
      some(fc.oneof(puts, removes, acquires(), reads), 3),
      aroundDelay(0, options.lockDelayMs),
    ),
  )

const shared = (...parts: readonly Steps[]): fc.Arbitrary<Sequence> =>
  inOrder(...parts).map((steps) => onSharedServer(...steps))

export const subjects: Readonly<Record<string, fc.Arbitrary<Sequence>>> = {
  locks: shared(
    twoSessions,
    some(fc.oneof(acquires(), acquires(), releases(), reads), 12),
    readBoth,
  ),
  'plain writes': shared(
    exactly(create(), create()),
    some(fc.oneof(acquires(), releases(), puts, puts, removes, reads, reads), 12),
    readBoth,
  ),
  sessions: shared(
    fc.tuple(anyTtl, anyTtl, anyTtl),
    some(
      fc.oneof(
        acquires(anySession),
        acquires(anySession),
        releases(anySession),
        anySession.map(renew),
        anySession.map(destroy),
        reads,
      ),
      10,
    ),
    readBoth,
  ),
  'blocking reads': shared(twoSessions, exactly(acquire(1)), watching(writes), watching(writes)),
  'missing keys': inOrder(
    fc.oneof(twoSessions, twoSessions, exactly()),
    some(fc.oneof(writes, reads), 3),
    watching(writes),
    readBoth,
  ).map((steps) => onOwnServer(...steps)),
  TTLs: shared(expiring),
  'lock-delays': shared(delayed),
}
