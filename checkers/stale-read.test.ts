import { expect, it } from 'vitest'
import type { FactOf } from '#sim'
import { explainStaleRead } from './stale-read.ts'

it('explains a stale read of an edited trace that lacks the read and the write', () => {
  const stale = {
    kind: 'stale-read',
    node: 'client-1',
    hold: 'client-1#1',
    atMs: 5,
  } as FactOf<'stale-read'>
  expect(explainStaleRead([stale], stale)).toEqual({
    events: [stale],
    proof: ['client-1 read an old value, and its write failed.'],
  })
})
