/** deadlock-freedom: which waits count, from when, and how long. */

import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import type { RunEnd } from './checker.ts'
import { deadlockFreedom } from './deadlock-freedom.ts'
import { judgeEvents } from '../test/support/helpers/traces/judge.ts'
import {
  at,
  crashed,
  deadHolder,
  did,
  drops,
  granted,
  released,
  serves,
  told,
} from '../test/support/helpers/traces/traces.ts'

const one = 'client-1#1'
const two = 'client-2#1'
const horizon = (atMs: number): RunEnd => ({ atMs, why: 'horizon', faultsOverAtMs: 0 })
const judge = (events: readonly FactEvent[], end: RunEnd) =>
  judgeEvents(deadlockFreedom, events, { progressWithinMs: 100 }, end)

const bothAsk = [did(0, one, 'acquiring'), did(0, two, 'acquiring')]
const holderCrashes = [...bothAsk, serves(0, one), granted(1, one), crashed(10, 'client-1')]

describe('deadlock-freedom', () => {
  it('is violated when the wait reaches the bound, and not before', () => {
    expect(judge([...holderCrashes, granted(109, two)], horizon(200)).verdict).toBe('held')
    expect(judge([...holderCrashes, granted(110, two)], horizon(200)).verdict).toBe('violated')
    expect(judge(holderCrashes, horizon(110)).verdict).toBe('violated')
  })

  it('is inconclusive when the run was cut off during a wait', () => {
    expect(judge(holderCrashes, horizon(109)).verdict).toBe('inconclusive')
    expect(judge(holderCrashes, { ...horizon(109), idle: true }).verdict).toBe('violated')
  })

  it('counts only from when the last fault was over', () => {
    const end = { ...horizon(300), faultsOverAtMs: 50 }
    const found = judge([...holderCrashes, granted(140, two)], end)
    expect(found).toMatchObject({ verdict: 'held', measures: { boundMs: 90, takeOverMs: 130 } })
  })

  it('lets a live client in its critical section block the others, even if it has lost the lock, until it releases', () => {
    const holding = [...bothAsk, granted(1, one)]
    expect(judge(holding, horizon(1000)).verdict).toBe('held')
    expect(judge([...holding, did(10, one, 'releasing')], horizon(500)).verdict).toBe('violated')
    expect(judge([...holding, told(10, one)], horizon(500)).verdict).toBe('held')
  })

  it('counts through denials, but not for clients that have crashed or finished', () => {
    const denied = [...holderCrashes, did(20, two, 'denied')]
    expect(judge(denied, horizon(500)).verdict).toBe('violated')
    const done = at(21, 'client-2', { kind: 'finished' })
    expect(judge([...denied, done], horizon(500)).verdict).toBe('held')
    expect(judge([...denied, crashed(21, 'client-2')], horizon(500)).verdict).toBe('held')
    expect(judge([...denied, crashed(21, 'redis')], horizon(500)).verdict).toBe('violated')
  })

  it('catches a client that stands in its own way after a crash', () => {
    const alone = [
      did(0, one, 'acquiring'),
      serves(0, one),
      granted(1, one),
      crashed(10, 'client-1'),
    ]
    const back = [...alone, did(20, 'client-1#2', 'acquiring')]
    expect(judge(back, horizon(500)).verdict).toBe('violated')
    const taken = judge([...back, granted(60, 'client-1#2')], horizon(500))
    expect(taken).toMatchObject({ verdict: 'held', measures: { takeOverMs: 40 } })
  })

  it('is untested if no client had to wait', () => {
    const easy = [
      did(0, one, 'acquiring'),
      granted(1, one),
      did(2, one, 'releasing'),
      released(3, one),
    ]
    expect(judge(easy, { ...horizon(500), why: 'finished' }).verdict).toBe('untested')
  })

  it('names what stood in the way', () => {
    const { witness } = judgeEvents(deadlockFreedom, deadHolder.events, {}, deadHolder.end)
    expect(witness?.proof).toMatchInlineSnapshot(`
      [
        "According to redis, client-1 held the lock from 1 ms on (client-1#1).",
        "client-1 crashed at 100 ms.",
        "client-2 was refused the lock at 150 ms.",
        "client-2 asked for the lock at 200 ms.",
        "Clients waited from 100 ms to 60,000 ms, the end of the run (allowed: 30,000 ms).",
        "No client got the lock for 59,900 ms, although no client was using it.",
      ]
    `)
  })

  it('measures the longest wait, and the longest from a crash of a holder to the next grant', () => {
    const found = judge(
      [
        ...holderCrashes,
        granted(40, two),
        did(45, 'client-3#1', 'acquiring'),
        crashed(50, 'client-2'),
        granted(60, 'client-3#1'),
        did(70, 'client-3#1', 'releasing'),
      ],
      { ...horizon(200), why: 'finished' },
    )
    expect(found).toMatchObject({
      verdict: 'held',
      evidence:
        '3 grants, longest wait for a free lock 30 ms (allowed: 100 ms), next grant 30 ms after a holder crashed',
      measures: { violations: 0, boundMs: 30, grants: 3, takeOverMs: 30 },
    })
  })

  it('measures no taking over without a crash of a holder', () => {
    const served = [...bothAsk, granted(5, one), crashed(6, 'client-2'), did(7, one, 'releasing')]
    const found = judge([...served, granted(20, 'client-3#1')], { ...horizon(50), why: 'finished' })
    expect(found.measures).toEqual({ violations: 0, boundMs: 5, grants: 2 })
    expect(found.evidence).toBe('2 grants, longest wait for a free lock 5 ms (allowed: 100 ms)')
  })

  it('counts the waits that were too long, and reports the longest', () => {
    const late = [
      ...bothAsk,
      granted(110, one),
      did(120, one, 'releasing'),
      granted(320, two),
      did(330, two, 'releasing'),
      did(340, one, 'acquiring'),
      granted(450, one),
    ]
    const found = judge(late, { ...horizon(500), why: 'finished' })
    expect(found.measures).toMatchObject({ violations: 3, boundMs: 200 })
    expect(found.witness?.proof).toMatchInlineSnapshot(`
      [
        "client-1 began to release the lock at 120 ms.",
        "Clients waited from 120 ms to 320 ms (allowed: 100 ms).",
        "No client got the lock for 200 ms, although no client was using it.",
      ]
    `)
  })

  it('says if a client waits for ever, and when the last fault ended', () => {
    const stuck = judge(holderCrashes, { ...horizon(50), idle: true, faultsOverAtMs: 20 })
    expect(stuck.evidence).toBe(
      '1 grant, longest wait for a free lock 30 ms (allowed: 100 ms), and a client waits forever',
    )
    expect(stuck.witness?.proof).toMatchInlineSnapshot(`
      [
        "client-2 asked for the lock at 0 ms.",
        "According to redis, client-1 held the lock from 0 ms on (client-1#1).",
        "client-1 crashed at 10 ms.",
        "Clients waited from 10 ms on, and no event was left that could end this.",
        "No client could ever get the lock, although no client was using it.",
      ]
    `)
    const late = judge(holderCrashes, { ...horizon(500), faultsOverAtMs: 20 })
    expect(late.witness?.proof).toMatchInlineSnapshot(`
      [
        "client-2 asked for the lock at 0 ms.",
        "According to redis, client-1 held the lock from 0 ms on (client-1#1).",
        "client-1 crashed at 10 ms.",
        "The last fault ended at 20 ms.",
        "Clients waited from 20 ms to 500 ms, the end of the run (allowed: 100 ms).",
        "No client got the lock for 480 ms, although no client was using it.",
      ]
    `)
  })

  it('says that the lock was released and still no client got it', () => {
    const left = [...bothAsk, granted(1, one), did(10, one, 'releasing')]
    const found = judge([...left, released(11, one)], horizon(200))
    expect(found.witness?.events.map(({ atMs }) => atMs)).toEqual([0, 10])
    expect(found.witness?.proof).toMatchInlineSnapshot(`
      [
        "client-2 asked for the lock at 0 ms.",
        "client-1 began to release the lock at 10 ms.",
        "Clients waited from 10 ms to 200 ms, the end of the run (allowed: 100 ms).",
        "No client got the lock for 190 ms, although no client was using it.",
      ]
    `)
  })

  it('shows the last that was heard where nothing else clashes with the asking', () => {
    const asked = did(0, one, 'acquiring')
    const found = judge([asked, serves(5, one), drops(6, one, 'lost')], horizon(200))
    expect(found.witness?.events.map(({ kind }) => kind)).toEqual(['acquiring', 'service-revoked'])
  })

  it('is held, not untested, if a client was refused or had to wait', () => {
    const refused = [did(0, one, 'acquiring'), did(1, one, 'denied'), granted(2, one)]
    expect(judge(refused, { ...horizon(50), why: 'finished' }).verdict).toBe('held')
    const met = [...bothAsk, granted(1, one), did(2, one, 'releasing'), granted(3, two)]
    expect(judge(met, { ...horizon(50), why: 'finished' }).verdict).toBe('held')
  })

  it('counts a wait that never ends once, however short, and none that ended', () => {
    const idle = { ...horizon(50), idle: true }
    expect(judge([did(0, one, 'acquiring')], idle).measures['violations']).toBe(1)
    expect(judge(holderCrashes, idle).measures['violations']).toBe(1)
    const over = judge([...holderCrashes, granted(20, two)], idle)
    expect(over.verdict).toBe('held')
    expect(over.evidence).toMatch(/after a holder crashed$/)
  })

  it('is violated by any wait where none is allowed', () => {
    const atOnce = [did(5, one, 'acquiring'), granted(5, one)]
    const found = judgeEvents(deadlockFreedom, atOnce, { progressWithinMs: 0 })
    expect(found.witness?.proof.at(-2)).toMatch(/from 5 ms to 5 ms \(allowed: 0 ms\)/)
  })

  it('reports the first of two waits that are equally long', () => {
    const found = judge(
      [did(0, one, 'acquiring'), granted(100, one), did(110, one, 'releasing')].concat(
        did(120, two, 'acquiring'),
        granted(220, two),
      ),
      horizon(300),
    )
    expect(found.witness?.proof.at(-2)).toMatch(/from 0 ms to 100 ms/)
  })

  it('names only the last holder, the clients that still ask, and the last refusal', () => {
    const times = (...events: readonly FactEvent[]) =>
      judge(events, horizon(1_000)).witness?.events.map(({ atMs }) => atMs)
    const left = [did(0, one, 'acquiring'), granted(1, one), did(10, one, 'releasing')]
    const asks = did(20, two, 'acquiring')
    expect(times(...left, released(11, one), asks)).toEqual([10, 20])
    expect(times(...left, asks, crashed(21, 'redis'), did(22, one, 'releasing'))).toEqual([10, 20])
    expect(times(...left, asks, did(21, one, 'releasing'))).toEqual([10, 20])
    const gaveUp = [did(2, 'client-3#1', 'acquiring'), at(3, 'client-3', { kind: 'finished' })]
    expect(times(...gaveUp, ...left, asks)).toEqual([10, 20])
    const early = [did(4, two, 'acquiring'), did(5, two, 'denied')]
    expect(times(...left.slice(0, 2), ...early, ...left.slice(2))).toEqual([4, 10])
  })
})
