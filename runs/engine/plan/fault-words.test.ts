/** The words for a fault, with and without its moment. */

import { describe, expect, it } from 'vitest'
import { briefFaultWords, faultWords } from './fault-words.ts'

const LEASE_MS = 10_000
const at = { node: 'client-1', event: 'granted', afterMs: 3 } as const
const pause = { kind: 'pause', node: 'client-1', at, forMs: 15_000 } as const

describe('the words for a fault', () => {
  it('say that a pause is longer than the lease', () => {
    expect(faultWords(pause, LEASE_MS)).toBe(
      'client-1 was paused for 15 s, longer than its lease, 3 ms after it was granted the lock',
    )
    expect(briefFaultWords(pause, LEASE_MS)).toBe(
      'client-1 was paused for 15 s, longer than its lease',
    )
  })

  it('keep the moment of a short pause', () => {
    const short = { ...pause, forMs: 500 }
    expect(briefFaultWords(short, LEASE_MS)).toBe(faultWords(short))
  })

  it('are whole for a crash, however long the client is down', () => {
    const crash = { kind: 'crash', node: 'client-1', at, forMs: 15_000 } as const
    expect(briefFaultWords(crash, LEASE_MS)).toBe(faultWords(crash))
    expect(faultWords(crash)).toMatch(/^client-1 crashed .* and restarted 15 s later$/)
  })
})
