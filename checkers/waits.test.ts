/** Waits for a free lock: when one begins, and when it is over. */

import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import { at, crashed, did, granted } from '../test/support/helpers/traces/traces.ts'
import { watchWaits } from './waits.ts'

const one = 'client-1#1'
const two = 'client-2#1'

/** The waits as pairs of times; one that lasted ends with the trace, at 100 ms. */
const waitsIn = (...events: readonly FactEvent[]): (readonly [number, number])[] => {
  const facts: FactEvent[] = []
  const watch = watchWaits(facts)
  for (const event of events) {
    facts.push(event)
    watch.see(event)
  }
  watch.end(100)
  return watch.waits.map(({ fromMs, toMs }) => [fromMs, toMs])
}

describe('watchWaits', () => {
  it('counts while a client asks and none is in its critical section', () => {
    const held = [did(1, one, 'acquiring'), granted(5, one), did(7, two, 'acquiring')]
    expect(waitsIn(...held)).toEqual([[1, 5]])
    expect(waitsIn(...held, did(9, one, 'releasing'), granted(20, two))).toEqual([
      [1, 5],
      [9, 20],
    ])
    expect(waitsIn(...held, did(9, one, 'releasing'))).toEqual([
      [1, 5],
      [9, 100],
    ])
  })

  it('ends when the asking client has finished or crashed, not when another hold ends', () => {
    const both = [did(1, one, 'acquiring'), did(2, two, 'acquiring')]
    const finished = (atMs: number, node: string) => at(atMs, node, { kind: 'finished' })
    expect(waitsIn(...both, finished(5, 'client-1'))).toEqual([[1, 100]])
    expect(waitsIn(...both, finished(5, 'client-1'), finished(6, 'client-2'))).toEqual([[1, 6]])
    expect(waitsIn(...both, crashed(5, 'client-1'), crashed(6, 'client-2'))).toEqual([[1, 6]])
  })

  it('is not going on before anybody has asked', () => {
    const watch = watchWaits([])
    expect([watch.lastingFromMs(), watch.isFree()]).toEqual([undefined, true])
  })

  it('begins when the last holder crashes', () => {
    const shared = [granted(1, one), granted(2, two), did(3, 'client-3#1', 'acquiring')]
    expect(waitsIn(...shared, crashed(5, 'client-1'))).toEqual([])
    expect(waitsIn(...shared, crashed(5, 'client-1'), crashed(7, 'client-2'))).toEqual([[7, 100]])
  })
})
