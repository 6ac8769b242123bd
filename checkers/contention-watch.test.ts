/** Which holds compete, and until when. */

import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import {
  crashed,
  did,
  drops,
  released,
  serves,
  told,
} from '../test/support/helpers/traces/traces.ts'
import { watchContention } from './contention-watch.ts'

const one = 'client-1#1'
const again = 'client-1#2'
const two = 'client-2#1'

/** When clients, and when holds, first competed. */
const contention = (...events: readonly FactEvent[]) =>
  (['clients', 'holds'] as const).map((between) => {
    const watch = watchContention(between)
    for (const event of events) watch.see(event)
    return watch.began()?.atMs
  })

const asks = did(0, one, 'acquiring')
const asksToo = did(10, two, 'acquiring')

describe('a client that asks', () => {
  it('competes with the client that asked before it, also if another node crashes in between', () => {
    expect(contention(asks, asksToo)).toEqual([10, 10])
    expect(contention(asks, crashed(5, 'redis'), asksToo)).toEqual([10, 10])
    expect(contention(asks, asksToo, did(20, 'client-3#1', 'acquiring'))).toEqual([10, 10])
  })

  it('reports contention with asking clients first, then with grants on the servers', () => {
    const watch = watchContention('clients')
    for (const event of [serves(0, 'client-3#1'), asks]) watch.see(event)
    expect(watch.against()).toBe('client-3')
    const other = watchContention('clients')
    for (const event of [asks, serves(1, 'client-3#1'), asksToo]) other.see(event)
    expect(other.against()).toBe('client-1')
  })

  it('competes with a client that has lost an earlier hold', () => {
    expect(contention(asks, told(5, 'client-1#0'), asksToo)).toEqual([10, 10])
  })

  it.each([
    ['was denied', did(5, one, 'denied')],
    ['has released', released(5, one)],
    ['was told of its loss', told(5, one)],
    ['crashed', crashed(5, 'client-1')],
  ])('does not compete with one that %s', (_what, event) => {
    expect(contention(asks, event, asksToo)).toEqual([undefined, undefined])
  })

  it('competes with a grant on the servers on which no client relies any more', () => {
    const left = [asks, serves(1, one), crashed(5, 'client-1')]
    expect(contention(...left, asksToo)).toEqual([10, 10])
    expect(contention(...left, drops(6, one, 'expired'), asksToo)).toEqual([undefined, undefined])
  })

  it('is a rival of its own former life as a hold, not as a client', () => {
    const left = [asks, serves(1, one), crashed(5, 'client-1')]
    expect(contention(...left, did(10, again, 'acquiring'))).toEqual([undefined, 10])
  })

  it('is no rival of itself', () => {
    expect(contention(serves(0, one), did(1, one, 'acquiring'))).toEqual([undefined, undefined])
  })
})
