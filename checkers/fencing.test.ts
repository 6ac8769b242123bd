/** fencing: tokens in grant order, and nothing older applied after something newer. */

import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import {
  at,
  crashed,
  failover,
  granted,
  reads,
  refuses,
  serves,
  writes,
} from '../test/support/helpers/traces/traces.ts'
import { fencing } from './fencing.ts'

const one = 'client-1#1'
const two = 'client-2#1'
const judge = (events: readonly FactEvent[], store: 'off' | 'writes' | 'all' = 'off') =>
  judgeEvents(fencing, events, { fencing: store })
const inOrder = [granted(1, one, 33), granted(2, two, 34)]

describe('fencing', () => {
  it('wants tokens that strictly increase', () => {
    expect(judge(inOrder).verdict).toBe('held')
    expect(judge([granted(1, one, 33), granted(2, two, 33)]).verdict).toBe('violated')
    expect(judge([granted(1, one, 34), granted(2, two, 33)]).verdict).toBe('violated')
    const gap = [granted(1, one, 5), granted(2, two, 9), granted(3, 'client-1#2', 7)]
    expect(judge(gap).measures).toMatchObject({ disorders: 1 })
  })

  it('uses the order of the grants on the servers if it is known, not the order in which clients hear of them', () => {
    const heardLate = [serves(1, one), serves(2, two), granted(3, two, 34), granted(4, one, 33)]
    expect(judge(heardLate).verdict).toBe('held')
    const wrong = [serves(1, one), serves(2, two), granted(3, two, 33), granted(4, one, 34)]
    expect(judge(wrong).verdict).toBe('violated')
  })

  it('goes by the grant that the client heard of, where one attempt was granted the lock twice', () => {
    const twice = [
      serves(1, one),
      serves(2, two),
      granted(3, two, 34),
      serves(4, one),
      granted(5, one, 35),
    ]
    expect(judge(twice).verdict).toBe('held')
    const again = [serves(1, one), granted(2, one, 33), serves(3, two), serves(4, one)]
    expect(judge([...again, granted(5, two, 34)]).verdict).toBe('held')
    const stale = [granted(5, two, 34), writes(6, two, 1, 0), writes(7, one, 2, 1)]
    expect(judge([...again, ...stale], 'writes').verdict).toBe('violated')
  })

  it('remembers tokens across a crash of the server', () => {
    expect(judge([granted(1, one, 5), crashed(2, 'redis'), granted(3, two, 1)]).verdict).toBe(
      'violated',
    )
  })

  it('wants the store to apply nothing of an older grant after a newer one', () => {
    const stale = [...inOrder, writes(3, two, 1, 0), writes(4, one, 1, 1)]
    expect(judge(stale, 'writes')).toMatchObject({
      verdict: 'violated',
      measures: { staleApplied: 1 },
    })
    expect(judge([...inOrder, writes(3, one, 1, 0), writes(4, two, 2, 1)], 'writes').verdict).toBe(
      'held',
    )
    const own = [...inOrder, writes(3, two, 1, 0), writes(4, two, 2, 1)]
    expect(judge(own, 'writes').verdict).toBe('held')
  })

  it('checks reads only where the store checks them', () => {
    const overtaken = [...inOrder, reads(3, two), writes(4, one, 1, 0)]
    expect(judge(overtaken, 'writes').verdict).toBe('held')
    expect(judge(overtaken, 'all').verdict).toBe('violated')
  })

  it('checks only the tokens when the store checks nothing, and says so', () => {
    const found = judge([...inOrder, writes(3, two, 1, 0), writes(4, one, 1, 1)])
    expect(found).toMatchObject({
      verdict: 'held',
      evidence: '2 tokens, strictly increasing; the store checks no tokens',
    })
  })

  it('counts what the store refused', () => {
    const found = judge([...inOrder, writes(3, two, 1, 0), refuses(4, one, 33, 34)], 'writes')
    expect(found.evidence).toBe('2 tokens, strictly increasing; 1 stale write refused')
  })

  it('is untested with one token, and not offered without', () => {
    expect(judge([granted(1, one, 1)]).verdict).toBe('untested')
    expect(judgeEvents(fencing, inOrder, { offersToken: false }).verdict).toBe('not offered')
  })

  it('names both grants', () => {
    expect(judge(failover.events).witness?.proof).toMatchInlineSnapshot(`
      [
        "client-1 was granted the lock at 2 ms (client-1#1).",
        "Its token was 1.",
        "client-2 was granted the lock at 5,002 ms (client-2#1).",
        "Its token was 1.",
        "client-2 got the lock after client-1, but its token is not higher (1 after 1).",
      ]
    `)
  })
  it('compares each token with every other, also of a grant that a client heard of late', () => {
    const found = judge([
      serves(1, one),
      serves(2, two),
      serves(3, 'client-3#1'),
      granted(4, 'client-3#1', 5),
      granted(5, two, 7),
      granted(6, one, 6),
    ])
    expect(found.evidence).toBe(
      '3 tokens, 2 pairs out of order, 0 stale operations applied; the store checks no tokens',
    )
    expect(found.measures).toEqual({
      violations: 2,
      disorders: 2,
      staleApplied: 0,
      refused: 0,
      tokens: 3,
    })
  })

  it('names the stale operation that was applied', () => {
    const late = [reads(4, one), writes(5, one, 1, 1)]
    const found = judge([...inOrder, writes(3, two, 1, 0), ...late], 'all')
    expect(found).toMatchObject({
      evidence:
        '2 tokens, 0 pairs out of order, 2 stale operations applied; 0 stale operations refused',
      measures: { violations: 2, disorders: 0, staleApplied: 2 },
    })
    expect(found.witness?.events.map(({ atMs }) => atMs)).toEqual([3, 4])
    expect(found.witness?.proof).toMatchInlineSnapshot(`
      [
        "client-1 was granted the lock at 1 ms (client-1#1) and had not released it.",
        "client-2 was granted the lock at 2 ms (client-2#1).",
        "The store applied an operation of client-2 at 3 ms, and a read of client-1, whose grant was older, at 4 ms.",
        "The store accepted a stale read of client-1.",
      ]
    `)
    const write = judge([...inOrder, writes(3, two, 1, 0), ...late], 'writes')
    expect(write.witness?.proof.at(-1)).toBe('The store accepted a stale write of client-1.')
  })

  it('cannot order an operation without a grant, and lets a grant without a token have its place', () => {
    const stranger = [...inOrder, writes(3, two, 1, 0), writes(4, 'client-3#1', 2, 1)]
    expect(judge(stranger, 'writes').verdict).toBe('held')
    expect(judge([...stranger, writes(5, one, 3, 2)], 'writes').verdict).toBe('violated')
    const noToken = [granted(0, 'client-3#1'), ...inOrder, writes(3, two, 1, 0)]
    expect(judge([...noToken, writes(4, 'client-3#1', 2, 1)], 'writes')).toMatchObject({
      verdict: 'violated',
      measures: { tokens: 2 },
    })
  })

  it('does not count as stale what the store refused for another reason', () => {
    const refusal = at(4, 'store', {
      kind: 'store-refused',
      client: 'client-1',
      hold: one,
      operation: 'write',
      highest: 34,
    })
    expect(judge([...inOrder, refusal], 'writes').measures['refused']).toBe(0)
  })
})
