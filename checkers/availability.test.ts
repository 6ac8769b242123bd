/** availability: which faults of servers count, and how long a free lock may be out of reach. */

import { describe, expect, it } from 'vitest'

import type { FactEvent, FaultEffect } from '#sim'
import type { RunEnd } from './checker.ts'
import { availability } from './availability.ts'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import { at, did, granted } from '../test/support/helpers/traces/traces.ts'

const one = 'client-1#1'
const servers = ['redis-1', 'redis-2', 'redis-3']

const faultAt = (atMs: number, node: string, fault = 0): FactEvent =>
  at(atMs, node, { kind: 'fault-began', fault, what: 'crash', text: `${node} crashes` })
const restores = (atMs: number, node: string, fault = 0): FactEvent =>
  at(atMs, node, { kind: 'fault-ended', fault, what: 'crash', text: `${node} crashes` })

const judge = (
  events: readonly FactEvent[],
  end: Partial<RunEnd> = {},
  faults: readonly FaultEffect[] = ['harm', 'harm'],
) => judgeEvents(availability, events, { servers, faults, progressWithinMs: 100 }, end)

describe('availability', () => {
  it('is violated when a free lock is out of reach for as long as the bound', () => {
    const asked = [faultAt(10, 'redis-1'), did(20, one, 'acquiring')]
    expect(judge([...asked, granted(119, one)])).toMatchObject({
      verdict: 'held',
      evidence: '1 server fault, longest wait for a free lock 99 ms (allowed: 100 ms)',
      measures: { unavailableMs: 99, serverFaults: 1 },
    })
    const found = judge([...asked, granted(120, one)])
    expect(found).toMatchObject({
      verdict: 'violated',
      measures: { unavailableMs: 100, serverFaults: 1, violations: 1 },
    })
    expect(found.witness?.events.map(({ atMs }) => atMs)).toEqual([10, 20, 120])
    expect(found.witness?.proof).toMatchInlineSnapshot(`
      [
        "redis-1 was faulty from 10 ms on, and never two servers at once.",
        "Clients waited from 20 ms to 120 ms, although no client was using the lock (allowed: 100 ms).",
        "No client got the lock for 100 ms, with only one faulty server.",
      ]
    `)
  })

  it('is violated by any wait that never ends', () => {
    const asked = [faultAt(10, 'redis-1'), did(20, one, 'acquiring')]
    expect(judge(asked, { atMs: 50, idle: true }).verdict).toBe('violated')
    expect(judge(asked, { atMs: 50 }).verdict).toBe('untested')
    const served = [...asked, granted(30, one)]
    expect(judge(served, { atMs: 50, idle: true }).verdict).toBe('held')
  })

  it('is inconclusive if the run was cut off while a client was still waiting', () => {
    const asked = [faultAt(10, 'redis-1'), did(20, one, 'acquiring'), granted(30, one)]
    const waits = [did(35, one, 'releasing'), did(40, 'client-2#1', 'acquiring')]
    const end = { atMs: 50, why: 'horizon' } as const
    expect(judge([...asked, ...waits], end).verdict).toBe('inconclusive')
  })

  it('counts a wait from the fault on, and shows the longest', () => {
    const found = judge([
      did(0, one, 'acquiring'),
      faultAt(50, 'redis-1'),
      granted(170, one),
      did(180, one, 'releasing'),
      did(190, 'client-2#1', 'acquiring'),
      granted(300, 'client-2#1'),
    ])
    expect(found.measures).toMatchObject({ unavailableMs: 120 })
    expect(found.witness?.proof.slice(-2)).toEqual([
      'Clients waited from 50 ms to 170 ms, although no client was using the lock (allowed: 100 ms).',
      'No client got the lock for 120 ms, with only one faulty server.',
    ])
  })

  it('reports the first of two waits that are equally long', () => {
    const found = judge([
      faultAt(0, 'redis-1'),
      did(10, one, 'acquiring'),
      granted(110, one),
      did(120, one, 'releasing'),
      did(130, 'client-2#1', 'acquiring'),
      granted(230, 'client-2#1'),
    ])
    expect(found.witness?.events.map(({ atMs }) => atMs)).toEqual([0, 10, 110])
  })

  it('checks one server after the other, but not two at once', () => {
    const fault = [faultAt(10, 'redis-1'), restores(20, 'redis-1')]
    const asked = did(40, one, 'acquiring')
    const inTurn = judge([...fault, faultAt(30, 'redis-2', 1), asked, granted(50, one)])
    expect(inTurn).toMatchObject({ verdict: 'held', measures: { serverFaults: 2 } })
    const atOnce = [faultAt(10, 'redis-1'), faultAt(30, 'redis-2', 1), asked]
    expect(judge(atOnce, { atMs: 1_000 })).toMatchObject({
      verdict: 'untested',
      evidence: 'not only a single server was faulty: two servers were faulty at once',
    })
    const twice = [faultAt(10, 'redis-1'), faultAt(30, 'redis-1', 1), asked]
    expect(judge(twice, { atMs: 1_000 }).verdict).toBe('violated')
  })

  it('says nothing of runs in which a client was faulty, or a link was cut', () => {
    const asked = [faultAt(10, 'redis-1'), did(40, one, 'acquiring')]
    const client = judge([...asked, faultAt(50, 'client-2', 1)], { atMs: 1_000 })
    expect(client.evidence).toBe('not only a single server was faulty: client-2 crashes')
    const cut = judge([...asked, faultAt(50, 'redis-1', 1)], { atMs: 1_000 }, ['harm', 'cut'])
    expect(cut.verdict).toBe('untested')
    const repair = judge([...asked, faultAt(50, 'client-2', 1)], { atMs: 1_000 }, [
      'harm',
      'repair',
    ])
    expect(repair.verdict).toBe('violated')
  })

  it('is untested without a fault, or if no client asked afterwards', () => {
    const served = [did(0, one, 'acquiring'), granted(10, one)]
    expect(judge(served).evidence).toBe('no server was faulty')
    expect(judge([...served, faultAt(20, 'redis-1')])).toMatchObject({
      verdict: 'untested',
      evidence: 'no client asked for the lock after a server fault',
    })
    expect(judge([...served, faultAt(20, 'redis-1')], { idle: true }).verdict).toBe('untested')
    const later = [did(30, one, 'releasing'), did(31, 'client-2#1', 'acquiring')]
    const got = granted(35, 'client-2#1')
    const soon = { atMs: 40 }
    expect(judge([...served, faultAt(20, 'redis-1'), ...later], soon).verdict).toBe('untested')
    expect(judge([...served, faultAt(20, 'redis-1'), ...later, got]).verdict).toBe('held')
    expect(
      judge([did(0, one, 'acquiring'), faultAt(10, 'redis-1'), granted(10, one)]).verdict,
    ).toBe('untested')
  })
})
