/** Mistakes that violate no guarantee cause a warning with the lock, the seed, the node and the time; correct locks cause none. */

import { describe, expect, it } from 'vitest'
import { algorithms, isProtocol } from '#algorithms'
import type { AnyAlgorithm, AnyLock, ReleaseOutcome } from '#algorithms'
import { sleep } from '#sim'
import type { Process } from '#sim'
import { seeds } from '../../../test/support/helpers/seeds.ts'
import { drawPlan } from '../../plans/random/draw.ts'
import { parsePlan } from '../plan/plan.ts'
import type { PlanInput } from '../plan/plan.ts'
import { endedText } from '../../output/text/fuzz-errors.ts'
import { run } from '../runner/runner.ts'
import { remarksOf } from './warnings.ts'
import { algorithmNamed } from '../plan/resolve.ts'

const NO_LOCK = algorithmNamed('no-lock') as AnyLock

/** The warnings about a run of a lock that does this. */
const remarksOn = (
  change: Partial<AnyLock>,
  input: Omit<PlanInput, 'format' | 'algorithm'> = {},
) => {
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: 'own-lock',
    clients: 1,
    seed: 7,
    network: { latencyMs: { minMs: 1, maxMs: 1 } },
    ...input,
  })
  return run(plan, { algorithm: { ...NO_LOCK, ...change, name: 'own-lock' } }).remarks
}

function* sleepsFor(ms: number): Process<ReleaseOutcome> {
  yield* sleep(ms)
  return 'ok'
}

function* spins(): Process<undefined> {
  for (;;) yield* sleep(1)
}

describe('a release', () => {
  it('that waits for what never comes is remarked on', () => {
    expect(remarksOn({ release: () => sleepsFor(Infinity) })).toEqual([
      {
        kind: 'never-released',
        node: 'client-1',
        atMs: expect.any(Number) as number,
        message: expect.stringMatching(
          /^own-lock, seed 7: the release that client-1 began at \d+ ms never returned/,
        ) as string,
      },
    ])
  })

  it('that spins until the end of the run is remarked on', () => {
    const remarks = remarksOn({ release: () => spins() as never })
    expect(remarks.map(({ kind, node }) => [kind, node])).toEqual([['never-released', 'client-1']])
  })

  it('that comes back in the end is not', () => {
    expect(remarksOn({ release: () => sleepsFor(30_000) })).toEqual([])
  })

  it('that a fault may have kept is not: its client was paused to the end, or is dead', () => {
    const release = (): Process<ReleaseOutcome> => sleepsFor(Infinity)
    const at = { node: 'client-1', event: 'releasing' } as const
    for (const [fault, kinds] of [
      // This remark is on the plan, whose pause outlasts the run.
      [{ kind: 'pause', node: 'client-1', at, forMs: 1_000_000 }, ['ended-early']],
      [{ kind: 'crash', node: 'client-1', at }, []],
    ] as const) {
      expect(remarksOn({ release }, { faults: [fault] }).map(({ kind }) => kind)).toEqual(kinds)
    }
  })
})

describe('a run that uses up its events', () => {
  it('is remarked on, with who was where', () => {
    const [remark] = remarksOn({ acquire: spins }, { eventsMax: 500, clients: 2 })
    expect(remark?.kind).toBe('event-budget')
    expect(remark?.message).toMatch(
      /^own-lock, seed 7: reached the limit of 500 events at \d+ ms; then client-1 in acquire since 0 ms, client-2 in acquire since 0 ms; /,
    )
  })

  it('names three clients, however many there are', () => {
    const [remark] = remarksOn({ acquire: spins }, { eventsMax: 500, clients: 20 })
    expect(remark?.message).toMatch(/client-3 in acquire since 0 ms, and 17 more; /)
  })

  it('is not, where the plan was drawn with few events on purpose', () => {
    expect(remarksOn({ acquire: spins }, { eventsMax: 500, clients: 2, drawn: true })).toEqual([])
  })
})

describe('the locks of the registry', () => {
  const locks: readonly AnyAlgorithm[] = algorithms.filter((algorithm) => !isProtocol(algorithm))

  const remarksOfLock = (lock: AnyAlgorithm): readonly string[] =>
    seeds(20)
      .flatMap((seed) => run(drawPlan(lock, seed)).remarks)
      .map(({ kind }) => kind)

  it.each(locks.map((lock) => [lock.name, lock] as const))(
    '%s gets the remarks that it deserves: none',
    (_name, lock) => {
      expect(remarksOfLock(lock)).toEqual([])
    },
  )
})

describe('a process that ended because of its own code', () => {
  const plan = parsePlan({ format: 'locksim-plan/1', algorithm: 'no-lock', seed: 7 })
  const end = { why: 'finished', endedAtMs: 9, faultsOverAtMs: 0 } as const
  const crashed = { atMs: 5, node: 'client-1', kind: 'crashed' } as const

  it('is reported with its error, also if the run finished', () => {
    const [remark] = remarksOf(plan, [{ ...crashed, why: 'Error: gone' } as never], end)
    expect(remark).toMatchObject({ kind: 'process-ended', node: 'client-1', atMs: 5 })
    expect(remark?.message).toMatch(/client-1 ended itself at 5 ms: Error: gone$/)
  })

  it('is not confused with a crash that the plan asked for', () => {
    expect(remarksOf(plan, [crashed as never], end)).toEqual([])
  })
})

describe('the short reason why a process has ended itself', () => {
  it.each([
    ['MaxRetriesPerRequestError: Reached the limit', 'MaxRetriesPerRequestError'],
    ['Error: Connection terminated unexpectedly', 'Error: Connection terminated unexpectedly'],
  ])('is for "%s": %s', (reason, brief) => {
    const first = { message: 'the process ended itself', reason }
    const result = { algorithm: {}, runs: 1, processEnded: { runs: 1, first } } as never
    expect(endedText(result, { isBrief: true })).toBe(
      `its own code ended a process in 1 of 1 random run: ${brief}`,
    )
  })
})
