/** lost-update: acknowledged increments against the counter. */

import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import { acknowledged, did, pausedHolder, writes } from '../test/support/helpers/traces/traces.ts'
import { lostUpdate } from './lost-update.ts'

const one = 'client-1#1'
const two = 'client-2#1'
const judge = (...events: FactEvent[]) => judgeEvents(lostUpdate, events)

describe('lost-update', () => {
  it('holds when the counter reached the number of acknowledgements', () => {
    const serial = [writes(1, one, 1, 0), acknowledged(2, one, 1), writes(3, two, 2, 1)]
    expect(judge(...serial, acknowledged(4, two, 2)).verdict).toBe('held')
    expect(judge(...serial).verdict).toBe('held')
  })

  it('is violated when an acknowledged increment was overwritten', () => {
    const found = judge(
      writes(1, one, 1, 0),
      acknowledged(2, one, 1),
      writes(3, two, 1, 1),
      acknowledged(4, two, 1),
    )
    expect(found).toMatchObject({ verdict: 'violated', measures: { violations: 1, final: 1 } })
    expect(found.witness?.events.map(({ atMs }) => atMs)).toEqual([1, 3])
  })

  it('lets a write of unknown outcome count or not', () => {
    const unknown = [writes(1, one, 1, 0), did(2, one, 'write-unknown')]
    const found = judge(...unknown, writes(3, two, 1, 1), acknowledged(4, two, 1))
    expect(found).toMatchObject({ verdict: 'held', measures: { unknown: 1, overwrites: 1 } })
  })

  it('counts from where the counter stood', () => {
    const found = judge(
      writes(1, one, 8, 7),
      acknowledged(2, one, 8),
      writes(3, two, 8, 8),
      acknowledged(4, two, 8),
    )
    expect(found.verdict).toBe('violated')
  })

  it('prefers the overwriting of another hold to a write that arrived twice', () => {
    const found = judge(
      writes(1, one, 1, 0),
      writes(2, one, 1, 1),
      acknowledged(2, one, 1),
      writes(3, two, 1, 1),
      acknowledged(4, two, 1),
    )
    expect(found.witness?.events.map(({ atMs }) => atMs)).toEqual([2, 3])
  })

  it('shows a write that arrived twice where nothing else was overwritten, at its first time', () => {
    const again = [writes(1, one, 1, 0), writes(2, one, 1, 1), writes(3, one, 1, 1)]
    const found = judge(...again, acknowledged(4, one, 1), acknowledged(4, two, 1))
    expect(found.witness?.events.map(({ atMs }) => atMs)).toEqual([1, 2])
  })

  it('does not take the word of a store that never showed the write', () => {
    expect(judge(acknowledged(1, one, 1), acknowledged(2, two, 2)).verdict).toBe('violated')
  })

  it('is untested when fewer than two clients wrote', () => {
    const alone = [writes(1, one, 1, 0), acknowledged(2, one, 1)]
    expect(judge(...alone).verdict).toBe('untested')
    expect(judge(...alone, writes(3, 'client-1#2', 2, 1)).verdict).toBe('untested')
  })

  it('explains how the increment was lost', () => {
    expect(judge(...pausedHolder.events).witness?.proof).toMatchInlineSnapshot(`
      [
        "client-1 was granted the lock at 2 ms (client-1#1) and had not released it.",
        "client-1 was paused from 1,003 ms to 16,003 ms.",
        "The lease of client-1 expired on redis at 10,001 ms.",
        "client-2 was granted the lock at 11,003 ms (client-2#1).",
        "client-2 wrote 1 at 12,000 ms, and client-1, which had read 0 before, wrote 1 at 16,004 ms.",
        "2 increments were acknowledged, but the counter ended at 1 instead of 2.",
        "client-1 overwrote the increment of client-2.",
      ]
    `)
  })
  it('reports what was counted', () => {
    const found = judge(
      writes(1, one, 8, 7),
      acknowledged(2, one, 8),
      writes(3, two, 8, 8),
      acknowledged(4, two, 8),
      did(5, 'client-1#2', 'write-unknown'),
    )
    expect(found.evidence).toBe('2 acknowledged increments, 1 unknown, counter from 7 to 8: 1 lost')
    expect(found.measures).toEqual({
      violations: 1,
      acknowledged: 2,
      unknown: 1,
      overwrites: 1,
      final: 8,
    })
  })

  it('has no negative losses when more was written than acknowledged', () => {
    const found = judge(writes(1, one, 1, 0), writes(2, two, 2, 1))
    expect(found).toMatchObject({
      verdict: 'untested',
      evidence:
        '0 acknowledged increments, 0 unknown, counter from 0 to 2; there was no increment to lose',
      measures: { violations: 0, overwrites: 0 },
    })
  })

  it('shows the first overwriting of another hold, not a later one', () => {
    const found = judge(
      writes(1, one, 1, 0),
      writes(2, two, 1, 1),
      writes(3, 'client-1#2', 1, 1),
      writes(4, 'client-1#2', 1, 1),
      acknowledged(5, one, 1),
      acknowledged(5, two, 1),
    )
    expect(found.witness?.events.map(({ atMs }) => atMs)).toEqual([1, 2])
  })

  it('shows the last acknowledgements if the store shows no overwriting', () => {
    const found = judge(
      acknowledged(1, one, 1),
      acknowledged(2, two, 2),
      acknowledged(3, 'client-1#2', 3),
    )
    expect(found.witness?.events.map(({ atMs }) => atMs)).toEqual([2, 3])
    expect(found.witness?.proof).toMatchInlineSnapshot(`
      [
        "No write overwrote another.",
        "3 increments were acknowledged, but the counter ended at 0 instead of 3.",
      ]
    `)
  })
})
