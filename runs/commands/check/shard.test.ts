/** How locks are split into shards. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { inShardOrder, parseShard, partOf } from './shard.ts'

const split = (folder: string, names: readonly string[], count: number): string[][] => {
  const locks = inShardOrder(
    folder,
    names.map((algorithm) => ({ algorithm })),
  )
  return Array.from({ length: count }, (_, before) =>
    partOf(locks, { index: before + 1, count }).map(({ algorithm }) => algorithm),
  )
}

describe('shards', () => {
  it('have each lock once and differ by one lock at most, in whatever order the locks were read', () => {
    const name = fc.stringMatching(/^(\.\.?\/([ab]\/)?)?[a-cA-Cä]{1,3}$/)
    const orders = fc
      .uniqueArray(name, { maxLength: 30 })
      .chain((names) =>
        fc.tuple(fc.constant(names), fc.shuffledSubarray(names, { minLength: names.length })),
      )
    fc.assert(
      fc.property(orders, fc.integer({ min: 1, max: 12 }), ([names, shuffled], count) => {
        const shards = split('found', names, count)
        const sizes = shards.map(({ length }) => length)
        expect(shards.flat().sort()).toEqual(names.toSorted())
        expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1)
        expect(split('found', shuffled, count)).toEqual(shards)
      }),
    )
  })

  it('are the same from another current folder', () => {
    expect(split('a/found', ['./a/x.js', './y.js'], 2)).toEqual([['./y.js'], ['./a/x.js']])
    expect(split('found', ['./x.js', '../y.js'], 2)).toEqual([['../y.js'], ['./x.js']])
  })

  it.each([
    ['0/4', 'an index from 1 to 4'],
    ['5/4', 'an index from 1 to 4'],
    ['1/0', 'a count of 1 or more'],
    ...['2', '', '/4', '-1/4', '1.5/4', '1/2/3', 2, null].map((one) => [one, '<index>/<count>']),
  ])('refuse %j, and expect %s', (value, expected) => {
    expect(() => parseShard('shard', value)).toThrow(`, expected ${expected}`)
  })
})
