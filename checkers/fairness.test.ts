/** fairness: which position in the queue each client has. */

import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import {
  at,
  crashed,
  did,
  finished,
  granted,
  header,
  queued,
  serves,
} from '../test/support/helpers/traces/traces.ts'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import { startJudging } from './fold.ts'
import { fairness } from './fairness.ts'

const unqueued = (atMs: number, hold: string): FactEvent =>
  at(atMs, 'redis', { kind: 'unqueued', client: hold.slice(0, hold.indexOf('#')), hold })

const denied = (atMs: number, hold: string): FactEvent =>
  at(atMs, hold.slice(0, hold.indexOf('#')), { kind: 'denied', hold })

const judge = (...events: readonly FactEvent[]) => {
  const judging = startJudging([fairness], {
    ...header,
    clients: ['client-1', 'client-2', 'client-3'],
    doorway: 'its entry is there',
  })
  for (const event of events) judging.see(event)
  return judging.end(finished(1_000))[0]
}
const verdictOf = (...events: readonly FactEvent[]) => judge(...events)?.verdict

const one = 'client-1#1'
const two = 'client-2#1'
const three = 'client-3#1'

/** client-1 is in the queue and gives up one attempt, and client-2 joins. */
const leftBehind = [
  did(0, 'client-1#1', 'acquiring'),
  queued(10, 'client-1#1'),
  denied(20, 'client-1#1'),
  did(30, 'client-2#1', 'acquiring'),
  queued(40, 'client-2#1'),
  did(50, 'client-1#2', 'acquiring'),
]

describe('fairness', () => {
  it('lets a client that tries again keep the place that it has kept at the servers', () => {
    expect(
      verdictOf(
        ...leftBehind,
        unqueued(60, 'client-1#1'),
        queued(60, 'client-1#2'),
        granted(61, 'client-1#2'),
      ),
    ).toBe('held')
  })

  it('does not let it have a place that it had lost before', () => {
    expect(
      verdictOf(
        ...leftBehind,
        unqueued(55, 'client-1#1'),
        queued(60, 'client-1#2'),
        granted(61, 'client-1#2'),
      ),
    ).toBe('violated')
  })

  it('does not hand the place of a hold that was had on to the next of the same client', () => {
    expect(
      verdictOf(
        did(0, 'client-1#1', 'acquiring'),
        queued(10, 'client-1#1'),
        granted(11, 'client-1#1'),
        queued(20, 'client-2#1'),
        unqueued(30, 'client-1#1'),
        queued(30, 'client-1#2'),
        granted(31, 'client-1#2'),
      ),
    ).toBe('violated')
  })

  it('counts such a client from its new entry on', () => {
    const again = [queued(10, one), granted(11, one), denied(30, one), unqueued(30, one)]
    const found = judge(...again, queued(30, 'client-1#2'), granted(31, two))
    expect(found?.witness?.events.map(({ atMs }) => atMs)).toEqual([30, 31])
  })

  it('counts from where a client passed the doorway, in the queue or straight to the lock', () => {
    expect(verdictOf(serves(1, one), queued(2, two), granted(3, one))).toBe('held')
    expect(verdictOf(queued(1, one), queued(2, two), serves(3, one), granted(4, one))).toBe('held')
  })

  it('does not count clients that have left the queue as overtaken', () => {
    const waiting = [queued(1, two), queued(2, one), queued(3, three)]
    expect(verdictOf(...waiting, denied(4, two), granted(5, one))).toBe('held')
    expect(verdictOf(...waiting, crashed(4, 'client-2'), granted(5, one))).toBe('held')
    expect(verdictOf(...waiting, crashed(4, 'client-3'), granted(5, one))).toBe('violated')
  })

  it('does not let a client overtake itself', () => {
    expect(verdictOf(queued(1, one), queued(2, 'client-1#2'), granted(3, 'client-1#2'))).toBe(
      'held',
    )
  })

  it('counts how often each client was overtaken, and reports the first time', () => {
    const found = judge(
      queued(1, one),
      queued(2, two),
      queued(3, three),
      granted(10, two),
      granted(20, three),
      granted(30, one),
    )
    expect(found).toMatchObject({
      verdict: 'violated',
      evidence: '2 grants out of order, up to 2 past the same client',
      measures: { violations: 2, mostOvertaken: 2, ordered: 2 },
    })
    expect(found?.witness?.events.map(({ atMs }) => atMs)).toEqual([1, 2, 10])
    expect(found?.witness?.proof).toMatchInlineSnapshot(`
      [
        "client-1 was in the queue from 1 ms on (client-1#1): its entry is there.",
        "client-2 joined the queue later, at 2 ms (client-2#1).",
        "client-2 was granted the lock at 10 ms, while client-1 was still waiting.",
        "client-2 got the lock before client-1, which was in the queue first.",
      ]
    `)
  })

  it('says if the other one was never in the queue', () => {
    expect(judge(queued(1, one), granted(2, two))?.witness?.proof[1]).toBe(
      'client-2 was not in the queue.',
    )
  })

  it('says how many grants had to keep an order, and is untested if none had', () => {
    expect(judge(queued(1, one), queued(2, two), granted(3, one), granted(4, two))).toMatchObject({
      evidence: '1 grant while others were queued, each to the first in the queue',
      measures: { violations: 0, mostOvertaken: 0, ordered: 1 },
    })
    expect(judge(queued(1, one), granted(2, one))).toMatchObject({
      verdict: 'untested',
      evidence: 'no client got the lock while another was in the queue',
    })
  })

  it('is not offered by a lock without a queue', () => {
    expect(judgeEvents(fairness, [queued(1, one), granted(2, two)]).verdict).toBe('not offered')
  })
})
