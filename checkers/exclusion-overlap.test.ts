/** The three overlap checkers: what begins and ends a hold in each sense, against a brute-force oracle. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import {
  at,
  clientOf,
  crashed,
  did,
  drops,
  granted,
  pausedHolder,
  serves,
  told,
} from '../test/support/helpers/traces/traces.ts'
import { exclusionBelief } from './exclusion-belief.ts'
import { exclusionService } from './exclusion-service.ts'
import { exclusionValidity } from './exclusion-validity.ts'

const one = 'client-1#1'
const two = 'client-2#1'
const asked = [did(0, one, 'acquiring'), did(0, two, 'acquiring')]

/** client-1 has the lock, `between` happens, client-2 gets it. */
const belief = (...between: FactEvent[]) => [
  ...asked,
  granted(1, one),
  ...between,
  granted(10, two),
]
const service = (...between: FactEvent[]) => [
  ...asked,
  serves(1, one),
  granted(2, one),
  ...between,
  serves(10, two),
  granted(11, two),
]

describe('exclusion/belief', () => {
  const verdict = (events: readonly FactEvent[]) => judgeEvents(exclusionBelief, events).verdict

  it('ends a belief with the call of release, the news of the loss, or a crash', () => {
    expect(verdict(belief(did(10, one, 'releasing')))).toBe('held')
    expect(verdict(belief(told(10, one)))).toBe('held')
    expect(verdict(belief(crashed(10, 'client-1')))).toBe('held')
  })

  it('lets a client believe through a pause, the end of its validity and its loss at the servers', () => {
    expect(verdict(belief())).toBe('violated')
    expect(verdict(belief(at(2, 'client-1', { kind: 'paused', clocksStop: false })))).toBe(
      'violated',
    )
    expect(verdict(belief(did(3, one, 'validity-ended')))).toBe('violated')
    expect(verdict(belief(drops(3, one, 'expired')))).toBe('violated')
    expect(verdict(belief(crashed(3, 'redis')))).toBe('violated')
    expect(verdict(belief(told(3, 'client-1#0')))).toBe('violated')
  })

  it('lets the order in the trace decide at one instant', () => {
    const events = [...asked, granted(1, one), granted(10, two), did(10, one, 'releasing')]
    const found = judgeEvents(exclusionBelief, events)
    expect(found).toMatchObject({ verdict: 'violated', measures: { violations: 1, overlapMs: 0 } })
  })

  it('counts an overlap to the end of the run, also from its very beginning', () => {
    for (const events of [belief(), [granted(0, one), granted(0, two)]]) {
      expect(judgeEvents(exclusionBelief, events).measures).toMatchObject({
        overlapMs: 1000,
        longestMs: 1000,
      })
    }
  })

  it('ends all holds of a client with its crash, and no other', () => {
    const twice = [...asked, granted(1, one), granted(2, 'client-1#2')]
    const after = [granted(10, two), granted(20, 'client-3#1')]
    const found = judgeEvents(exclusionBelief, [...twice, crashed(5, 'client-1'), ...after])
    expect(found.measures).toMatchObject({ violations: 1, clientsMax: 2 })
    expect(verdict([...twice, did(5, one, 'releasing'), granted(10, two)])).toBe('violated')
  })

  it('does not mind two holds of one client', () => {
    expect(verdict([...asked, granted(1, one), granted(2, 'client-1#2')])).toBe('held')
  })

  it('is untested when no two clients competed', () => {
    const events = [did(0, one, 'acquiring'), granted(1, one), did(2, one, 'releasing')]
    expect(verdict(events)).toBe('untested')
  })

  it('explains what happened', () => {
    expect(judgeEvents(exclusionBelief, pausedHolder.events).witness?.proof).toMatchInlineSnapshot(`
      [
        "client-1 was granted the lock at 2 ms (client-1#1) and had not released it.",
        "client-1 was paused from 1,003 ms to 16,003 ms.",
        "The lease of client-1 expired on redis at 10,001 ms.",
        "client-2 was granted the lock at 11,003 ms (client-2#1).",
        "The holds overlapped from 11,003 ms to 16,005 ms.",
        "client-1 and client-2 both believed that they held the lock.",
      ]
    `)
  })
})

describe('exclusion/validity', () => {
  it('cuts belief where the validity ended, even before acquire returned', () => {
    const verdict = (events: readonly FactEvent[]) => judgeEvents(exclusionValidity, events).verdict
    expect(verdict(belief())).toBe('violated')
    expect(verdict(belief(did(10, one, 'validity-ended')))).toBe('held')
    expect(verdict(belief(did(10, 'client-1#0', 'validity-ended')))).toBe('violated')
    expect(verdict([did(0, one, 'validity-ended'), ...belief()])).toBe('held')
  })

  it('is not offered by a lock that states no validity', () => {
    const found = judgeEvents(exclusionValidity, belief(), { offersValidity: false })
    expect(found.verdict).toBe('not offered')
  })
})

describe('exclusion/service', () => {
  const verdict = (events: readonly FactEvent[]) => judgeEvents(exclusionService, events).verdict

  it('goes by the data of the servers', () => {
    expect(verdict(service())).toBe('violated')
    expect(verdict(service(drops(10, one, 'expired')))).toBe('held')
    expect(verdict(service(drops(10, one, 'session-ended')))).toBe('held')
    expect(verdict(service(drops(10, one, 'request', one)))).toBe('held')
    expect(verdict(service(did(9, one, 'releasing')))).toBe('violated')
    expect(verdict(service(crashed(9, 'client-1')))).toBe('violated')
  })

  it('does not forgive servers that lost a grant which its holder still goes by', () => {
    expect(verdict(service(drops(5, one, 'lost')))).toBe('violated')
    expect(verdict(service(drops(5, one, 'lost'), did(10, one, 'releasing')))).toBe('held')
    expect(verdict(service(drops(5, one, 'lost'), did(10, one, 'validity-ended')))).toBe('held')
    expect(verdict(service(drops(5, one, 'lost'), told(10, one)))).toBe('held')
    expect(verdict(service(drops(5, one, 'lost'), crashed(10, 'client-1')))).toBe('held')
    expect(verdict(service(did(4, one, 'releasing'), drops(5, one, 'lost')))).toBe('held')
    const earlier = told(9, 'client-1#0')
    expect(verdict(service(drops(5, one, 'lost'), earlier))).toBe('violated')
  })

  it('counts a grant that was lost with the reply in flight only if its client gets to hear of it', () => {
    const lostEarly = [...asked, serves(1, one), drops(1, one, 'lost'), serves(5, two)]
    expect(verdict([...lostEarly, granted(6, one)])).toBe('violated')
    expect(verdict([...lostEarly, did(6, one, 'denied')])).toBe('held')
    expect(verdict([...lostEarly, crashed(6, 'client-1')])).toBe('held')
    const over = [serves(1, one), drops(1, one, 'lost'), granted(2, one), did(3, one, 'releasing')]
    expect(verdict([...asked, ...over, serves(5, two)])).toBe('held')
  })

  it('says whether the servers had both grants, or had lost one', () => {
    const reason = (events: readonly FactEvent[]) =>
      judgeEvents(exclusionService, events).witness?.proof.at(-1)
    expect(reason(service())).toBe(
      'client-1 and client-2 both held the lock according to the servers.',
    )
    const lost =
      'client-1 relied on a grant that the servers had lost, and they granted the lock to client-2 as well.'
    expect(reason(service(drops(5, one, 'lost')))).toBe(lost)
    const lostEarly = [...asked, serves(1, one), drops(1, one, 'lost'), serves(5, two)]
    expect(reason([...lostEarly, granted(6, one)])).toBe(lost)
  })

  it('explains grants in the order in which they began to count', () => {
    const told = (events: readonly FactEvent[]) => {
      const { witness } = judgeEvents(exclusionService, events)
      return [witness?.events.map(({ atMs }) => atMs), ...(witness?.proof.slice(0, -2) ?? [])]
    }
    expect(told(service(drops(5, one, 'lost')))).toEqual([
      [1, 10],
      'According to redis, client-1 held the lock from 1 ms on (client-1#1).',
      'client-1 was granted the lock at 2 ms (client-1#1) and had not released it.',
      'redis lost the grant of client-1 at 5 ms.',
      'According to redis, client-2 held the lock from 10 ms on (client-2#1).',
    ])
    const lostEarly = [...asked, serves(1, one), drops(1, one, 'lost'), serves(5, two)]
    expect(told([...lostEarly, granted(6, one)])).toEqual([
      [1, 5, 6],
      'According to redis, client-1 held the lock from 1 ms on (client-1#1).',
      'According to redis, client-2 held the lock from 5 ms on (client-2#1).',
      'client-1 was granted the lock at 6 ms (client-1#1).',
    ])
  })

  it('does not call a grant lost that the servers renewed or revoked', () => {
    const reason = (events: readonly FactEvent[]) =>
      judgeEvents(exclusionService, events).witness?.proof.at(-1)
    const renewed = [drops(5, one, 'lost'), serves(6, one)]
    expect(reason(service(...renewed))).toContain('client-1 and client-2 both held')
    expect(reason([...service(), drops(20, one, 'lost')])).toContain(
      'client-1 and client-2 both held',
    )
    expect(reason(service(drops(5, 'client-3#1', 'lost')))).toContain(
      'client-1 and client-2 both held',
    )
    expect(judgeEvents(exclusionService, service()).evidence).toContain('2 grants to 2 clients')
    const expired = [...renewed, drops(7, one, 'expired')]
    expect(verdict(service(...expired))).toBe('held')
    expect(verdict(service(drops(5, 'client-1#0', 'lost')))).toBe('violated')
  })

  it('does not mind what an earlier hold of the same client left behind', () => {
    expect(verdict([...asked, serves(1, one), granted(2, one), serves(10, 'client-1#2')])).toBe(
      'held',
    )
  })

  it('is not offered when no server shows its grants', () => {
    expect(verdict(belief())).toBe('not offered')
    expect(verdict(asked)).toBe('untested')
  })
})

interface Hold {
  readonly hold: string
  readonly fromMs: number
  readonly toMs: number
}

/** Holds of up to three clients at whole ms. Those of one client may overlap. */
const holds: fc.Arbitrary<Hold[]> = fc
  .array(
    fc.record({ client: fc.integer({ min: 1, max: 3 }), from: fc.nat(30), length: fc.nat(8) }),
    {
      minLength: 1,
      maxLength: 8,
    },
  )
  .map((drawn) =>
    drawn.map(({ client, from, length }, index) => ({
      hold: `client-${client}#${index}`,
      // Even beginnings and odd ends, so that no verdict depends on the order of two events at one instant.
      fromMs: from * 2,
      toMs: (from + length) * 2 + 1,
    })),
  )

const oracle = (all: readonly Hold[]) => {
  let violations = 0
  let overlapMs = 0
  let longestMs = 0
  let clientsMax = 0
  for (const [index, hold] of all.entries()) {
    for (const other of all.slice(index + 1)) {
      if (clientOf(hold.hold) === clientOf(other.hold)) continue
      if (hold.fromMs < other.toMs && other.fromMs < hold.toMs) violations++
    }
  }
  for (let ms = 0, spellMs = 0; ms < 100; ms++) {
    const inside = all.filter(({ fromMs, toMs }) => fromMs <= ms && ms < toMs)
    const clients = new Set(inside.map(({ hold }) => clientOf(hold))).size
    spellMs = clients > 1 ? spellMs + 1 : 0
    if (clients > 1) overlapMs++
    longestMs = Math.max(longestMs, spellMs)
    clientsMax = Math.max(clientsMax, clients)
  }
  return { violations, overlapMs, longestMs, clientsMax }
}

/** The first hold that began during another client's, and the oldest of those. */
const firstOverlap = (all: readonly Hold[]): readonly [Hold, Hold] | undefined => {
  const inOrder = all.toSorted((one, other) => one.fromMs - other.fromMs)
  for (const [place, later] of inOrder.entries()) {
    const earlier = inOrder
      .slice(0, place)
      .find((one) => one.toMs > later.fromMs && clientOf(one.hold) !== clientOf(later.hold))
    if (earlier !== undefined) return [earlier, later]
  }
  return undefined
}

const timeline = (
  all: readonly Hold[],
  begins: (atMs: number, hold: string) => FactEvent,
  ends: (atMs: number, hold: string) => FactEvent,
) =>
  all
    .flatMap(({ hold, fromMs, toMs }) => [begins(fromMs, hold), ends(toMs, hold)])
    .sort((a, b) => a.atMs - b.atMs)

describe('overlaps', () => {
  it('are those that brute force finds, for every sense of holding', () => {
    const begins = (atMs: number, hold: string) => granted(atMs, hold)
    const senses = [
      [exclusionBelief, begins, (atMs: number, hold: string) => did(atMs, hold, 'releasing')],
      [
        exclusionValidity,
        begins,
        (atMs: number, hold: string) => did(atMs, hold, 'validity-ended'),
      ],
      [exclusionService, serves, (atMs: number, hold: string) => drops(atMs, hold, 'expired')],
    ] as const
    fc.assert(
      fc.property(holds, (all) => {
        const expected = oracle(all)
        for (const [checker, begin, end] of senses) {
          const events = [...asked, ...timeline(all, (ms, hold) => begin(ms, hold), end)]
          const found = judgeEvents(checker, events)
          expect(found.measures).toMatchObject(expected)
          expect(found.verdict).toBe(expected.violations > 0 ? 'violated' : 'held')
          const clients = new Set(all.map(({ hold }) => clientOf(hold))).size
          expect(found.evidence.match(/-?\d+/g)?.slice(0, 2)).toEqual([
            `${all.length}`,
            `${clients}`,
          ])
          const first = firstOverlap(all)
          expect(found.witness?.events.map(({ atMs }) => atMs)).toEqual(
            first?.map(({ fromMs }) => fromMs),
          )
          if (first === undefined) continue
          const [earlier, later] = first
          expect(found.witness?.proof.at(-2)).toContain(
            `from ${later.fromMs} ms to ${Math.min(earlier.toMs, later.toMs)} ms`,
          )
        }
      }),
      { seed: 1, numRuns: 250 },
    )
  })
})
