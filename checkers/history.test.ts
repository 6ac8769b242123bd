/** The sentences of a proof: how a hold began, and why its client still relied on it. */

import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import {
  at,
  crashed,
  did,
  drops,
  granted,
  serves,
  told,
} from '../test/support/helpers/traces/traces.ts'
import { grantOf, lifeOf, serviceGrantOf, writeSentMs } from './history.ts'

const one = 'client-1#1'
const two = 'client-2#1'
const until = did(100, two, 'acquiring')
const paused = (atMs: number, node = 'client-1'): FactEvent =>
  at(atMs, node, { kind: 'paused', clocksStop: false })
const resumed = (atMs: number, node = 'client-1'): FactEvent => at(atMs, node, { kind: 'resumed' })

const life = (...events: readonly FactEvent[]): string[] =>
  lifeOf([...events, until], 'client-1', one, until)
const got = granted(10, one)
const still = 'client-1 was granted the lock at 10 ms (client-1#1) and had not released it.'

describe('lifeOf', () => {
  it('says whether and how the client gave the lock back', () => {
    expect(life()).toEqual(['client-1 had not been granted the lock (client-1#1).'])
    expect(life(granted(10, two), got)).toEqual([still])
    const text = 'client-1 was granted the lock at 10 ms (client-1#1) and'
    expect(life(got, did(20, one, 'releasing'), told(30, one))).toEqual([
      `${text} began to release it at 20 ms.`,
    ])
    expect(life(got, told(20, one))).toEqual([`${text} was told at 20 ms that it had lost it.`])
    expect(life(got, crashed(20, 'client-1'))).toEqual([`${text} crashed at 20 ms.`])
  })

  it('takes no end of another hold for one of this, nor one before the grant', () => {
    expect(life(crashed(5, 'client-1'), got)).toEqual([still])
    expect(life(got, crashed(20, 'client-2'), told(20, two), did(20, two, 'releasing'))).toEqual([
      still,
    ])
  })

  it('looks at nothing after the event in question', () => {
    const later = [did(100, one, 'releasing'), did(101, one, 'releasing')]
    expect(lifeOf([got, until, ...later], 'client-1', one, until)).toEqual([still])
    expect(lifeOf([got, ...later.slice(1), until], 'client-1', one, until)).toEqual([still])
  })

  it('says when the client was paused while it had the lock', () => {
    const span = 'client-1 was paused from 20 ms to 30 ms.'
    expect(life(got, paused(20), resumed(30), paused(40), resumed(50))).toEqual([still, span])
    expect(life(paused(2), resumed(5), got, paused(20), resumed(30))).toEqual([still, span])
    expect(life(got, paused(20))).toEqual([still, 'client-1 was paused from 20 ms on.'])
    expect(life(paused(2), resumed(10), got)).toEqual([still])
    expect(life(got, resumed(15))).toEqual([still])
    expect(life(got, paused(20, 'client-2'), resumed(30, 'client-2'))).toEqual([still])
    expect(lifeOf([got, until, paused(100)], 'client-1', one, until)).toEqual([still])
    const over = [got, until, paused(100), resumed(110)]
    expect(lifeOf(over, 'client-1', one, until)).toEqual([still])
  })

  it('says when its validity and its grant at the servers ended', () => {
    const ends = [did(20, one, 'validity-ended'), drops(30, one, 'expired')]
    expect(life(got, ...ends, did(40, one, 'validity-ended'), drops(50, one, 'lost'))).toEqual([
      still,
      'By the clock of client-1, its lease expired at 20 ms.',
      'The lease of client-1 expired on redis at 30 ms.',
    ])
    expect(life(got, did(20, two, 'validity-ended'), drops(30, two, 'expired'))).toEqual([still])
    const how = (event: FactEvent) => life(got, event)[1]
    expect(how(drops(30, one, 'session-ended'))).toBe(
      'The session of client-1 ended on redis at 30 ms.',
    )
    expect(how(drops(30, one, 'lost'))).toBe('redis lost the grant of client-1 at 30 ms.')
    expect(how(drops(30, one, 'request', two))).toBe(
      'redis released the lock of client-1 at 30 ms at the request of client-2.',
    )
    expect(how(drops(30, one, 'request'))).toBe(
      'redis released the lock of client-1 at 30 ms at the request of another client.',
    )
  })
})

it('grantOf goes by the client, else by the servers', () => {
  const events = [serves(5, one), serves(6, two), granted(7, two), got]
  expect(grantOf(events, 'client-1', one)).toBe(
    'client-1 was granted the lock at 10 ms (client-1#1).',
  )
  expect(grantOf([serves(4, two), ...events.slice(0, 3)], 'client-1', one)).toBe(
    'redis granted the lock to client-1 at 5 ms (client-1#1).',
  )
  expect(grantOf(events.slice(1, 3), 'client-1', one)).toBe(
    'client-1 had not been granted the lock (client-1#1).',
  )
})

it('serviceGrantOf has a sentence for grants only', () => {
  expect(serviceGrantOf(serves(5, one))).toBe(
    'According to redis, client-1 held the lock from 5 ms on (client-1#1).',
  )
  expect(serviceGrantOf(got)).toBe('')
})

it('writeSentMs finds the first write of this hold', () => {
  const sent = (atMs: number, hold: string): FactEvent =>
    at(atMs, 'client-1', { kind: 'write-sent', hold, value: 1 })
  expect(writeSentMs([got, sent(11, two), sent(12, one), sent(13, one)], one)).toBe(12)
  expect(writeSentMs([got, sent(11, two)], one)).toBeUndefined()
})
