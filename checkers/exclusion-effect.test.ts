/** exclusion/effect: conflicts between holds at the store, against a search for cycles by brute force. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import {
  at,
  did,
  pausedHolder,
  reads,
  refuses,
  writes,
} from '../test/support/helpers/traces/traces.ts'
import { exclusionEffect } from './exclusion-effect.ts'

const one = 'client-1#1'
const two = 'client-2#1'
const again = 'client-1#2'
const asked = [did(0, one, 'acquiring'), did(0, two, 'acquiring')]
const judge = (...effects: FactEvent[]) => judgeEvents(exclusionEffect, [...asked, ...effects])

describe('exclusion/effect', () => {
  it('holds for one section after the other', () => {
    expect(
      judge(reads(1, one), writes(2, one, 1, 0), reads(3, two), writes(4, two, 2, 1)).verdict,
    ).toBe('held')
  })

  it.each([
    [
      'a write between a read and a write',
      reads(1, one),
      writes(2, two, 1, 0),
      writes(3, one, 1, 1),
    ],
    ['a write between two reads', reads(1, one), writes(2, two, 1, 0), reads(3, one, 1)],
    ['a read between two writes', writes(1, one, 1, 0), reads(2, two, 1), writes(3, one, 2, 1)],
    [
      'a write between two of an earlier hold of the same client',
      reads(1, one),
      writes(2, again, 1, 0),
      writes(3, one, 1, 1),
    ],
  ])('is violated by %s', (_what, ...effects) => {
    expect(judge(...effects)).toMatchObject({ verdict: 'violated', measures: { violations: 1 } })
  })

  it.each([
    ['a read between a read and a write', reads(1, one), reads(2, two), writes(3, one, 1, 0)],
    ['a read between a write and a read', writes(1, one, 1, 0), reads(2, two, 1), reads(3, one, 1)],
    [
      'a write before everything of the other',
      writes(1, two, 1, 0),
      reads(2, one, 1),
      writes(3, one, 2, 1),
    ],
  ])('does not mind %s', (_what, ...effects) => {
    expect(judge(...effects).verdict).toBe('held')
  })

  it('holds when the stale write is refused', () => {
    const found = judge(reads(1, one), reads(2, two), writes(3, two, 1, 0), refuses(4, one, 33, 34))
    expect(found).toMatchObject({ verdict: 'held', measures: { refused: 1 } })
  })

  it.each([
    ['the store applied nothing', 'no client wrote', []],
    ['nobody wrote', 'no client wrote', [reads(1, one), reads(2, two)]],
    [
      'every write was refused',
      'every write was refused',
      [reads(1, one), refuses(2, one, 1, 1), reads(3, two), refuses(4, two, 1, 1)],
    ],
    [
      'one hold was alone at the store',
      'there was only one hold',
      [reads(1, one), writes(2, one, 1, 0)],
    ],
  ])('is untested when %s', (_what, why, effects) => {
    const found = judge(...effects)
    expect(found.verdict).toBe('untested')
    expect(found.evidence).toContain(why)
  })

  it('is untested when no two holds competed, and tested when two of one client did', () => {
    const effects = [writes(10, one, 1, 0), writes(20, again, 2, 1)]
    const alone = judgeEvents(exclusionEffect, effects)
    expect(alone).toMatchObject({ verdict: 'untested' })
    expect(alone.evidence).toContain('no two holds competed')
    const restarted = [did(0, one, 'acquiring'), did(11, again, 'acquiring'), ...effects]
    expect(judgeEvents(exclusionEffect, restarted).verdict).toBe('held')
  })

  it('names the stale write and why its writer believed', () => {
    const { witness } = judgeEvents(exclusionEffect, pausedHolder.events)
    expect(witness?.events.map(({ atMs }) => atMs)).toEqual([1000, 12_000, 16_004])
    expect(witness?.proof).toMatchInlineSnapshot(`
      [
        "client-1 was granted the lock at 2 ms (client-1#1) and had not released it.",
        "client-1 was paused from 1,003 ms to 16,003 ms.",
        "The lease of client-1 expired on redis at 10,001 ms.",
        "client-2 was granted the lock at 11,003 ms (client-2#1).",
        "client-1 read 0 at 1,000 ms, and client-2 wrote 1 over 0 at 12,000 ms.",
        "Then client-1 wrote 1 over 1 at 16,004 ms, so neither hold came entirely before the other.",
        "client-1 overwrote the value that client-2 had written.",
      ]
    `)
  })

  it('says when a late write was sent, and what the last operation did', () => {
    const sent = at(2, 'client-1', { kind: 'write-sent', hold: one, value: 1 })
    const last = (...effects: FactEvent[]) => judge(...effects).witness?.proof.slice(-2)
    const so = 'so neither hold came entirely before the other.'
    const overwrote = 'client-1 overwrote the value that client-2 had written.'
    expect(last(reads(1, one), sent, writes(3, two, 1, 0), writes(4, one, 1, 1))).toEqual([
      `Then client-1 wrote 1 over 1 at 4 ms, sent at 2 ms, ${so}`,
      overwrote,
    ])
    expect(last(reads(1, one), writes(2, two, 1, 0), sent, writes(4, one, 1, 1))).toEqual([
      `Then client-1 wrote 1 over 1 at 4 ms, ${so}`,
      overwrote,
    ])
    expect(last(reads(1, one), sent, writes(3, two, 1, 0), reads(4, one, 1))).toEqual([
      `Then client-1 read 1 at 4 ms, ${so}`,
      'client-1 read a value that client-2 had changed in the meantime.',
    ])
    expect(last(writes(1, one, 1, 0), reads(3, two, 1), writes(4, one, 2, 1))).toEqual([
      `Then client-1 wrote 2 over 1 at 4 ms, ${so}`,
      'client-1 changed the value again after client-2 had read it.',
    ])
  })

  it('counts what it saw', () => {
    const effects = [reads(1, one), writes(2, two, 1, 0), refuses(3, two, 1, 2)]
    expect(judge(...effects)).toMatchObject({
      evidence:
        '2 operations of 2 holds applied by the store, 1 refused, as if the holds had run one after the other',
      measures: { violations: 0, effects: 2, refused: 1 },
    })
    const closing = [writes(4, one, 1, 1), reads(5, one, 1)]
    expect(judge(...effects, ...closing)).toMatchObject({
      evidence:
        '4 operations of 2 holds applied by the store, 1 refused; 2 came after another hold had interfered',
      measures: { violations: 2, effects: 4, refused: 1 },
    })
  })

  it('distinguishes a refused read from a refused write', () => {
    const { evidence } = judge(
      at(1, 'store', {
        kind: 'store-refused',
        client: 'client-1',
        hold: one,
        operation: 'read',
        token: 1,
        highest: 2,
      }),
    )
    expect(evidence).toContain('no client wrote')
  })

  it('distinguishes two holds of one client by their names', () => {
    const { witness } = judge(reads(1, one), writes(2, again, 1, 0), writes(3, one, 1, 1))
    expect(witness?.proof.at(-1)).toMatchInlineSnapshot(
      `"client-1#1 overwrote the value that client-1#2 had written."`,
    )
  })
})

interface Operation {
  readonly hold: number
  readonly write: boolean
}

/** Whether the order of conflicting operations leads from some hold back to itself. */
const hasCycle = (operations: readonly Operation[]): boolean => {
  const after = new Map<number, Set<number>>()
  operations.forEach((later, index) => {
    for (const earlier of operations.slice(0, index)) {
      if (earlier.hold === later.hold || !(earlier.write || later.write)) continue
      after.set(earlier.hold, (after.get(earlier.hold) ?? new Set()).add(later.hold))
    }
  })
  const reaches = (from: number, to: number, passed: readonly number[]): boolean =>
    [...(after.get(from) ?? [])].some(
      (next) => next === to || (!passed.includes(next) && reaches(next, to, [...passed, next])),
    )
  return [...after.keys()].some((hold) => reaches(hold, hold, []))
}

describe('conflict-serializability', () => {
  const operation = fc.record({ hold: fc.integer({ min: 1, max: 4 }), write: fc.boolean() })

  it('is violated exactly when the conflict graph has a cycle, and the witness is one', () => {
    fc.assert(
      fc.property(fc.array(operation, { maxLength: 9 }), (drawn) => {
        // Two holds of each of two clients.
        const nameOf = (hold: number): string => `client-${(hold % 2) + 1}#${hold}`
        const effects = drawn.map(({ hold, write }, atMs) =>
          write ? writes(atMs, nameOf(hold), 1, 0) : reads(atMs, nameOf(hold)),
        )
        const { verdict, witness, measures } = judge(...effects)
        expect(verdict === 'violated').toBe(hasCycle(drawn))
        const closing = drawn.filter((last, end) => closes(drawn.slice(0, end), last))
        expect(measures['violations']).toBe(closing.length)
        if (witness === undefined) return
        const places = witness.events.map((event) => effects.indexOf(event))
        expect(places).toHaveLength(3)
        expect(hasCycle(places.map((place) => drawn[place] as Operation))).toBe(true)
      }),
      { seed: 1, numRuns: 2000 },
    )
  })
})

/** Whether an operation closes a cycle of two holds with two of those before it. */
const closes = (before: readonly Operation[], last: Operation): boolean =>
  before.some((between, index) =>
    before.slice(0, index).some((first) => hasCycle([first, between, last])),
  )
