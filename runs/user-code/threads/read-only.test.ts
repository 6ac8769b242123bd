/** A model may do anything with its own copies of the servers' data, and nothing to the data themselves. */

import { describe, expect, it } from 'vitest'
import type { AnyLock } from '#algorithms'
import { changedLock } from '../../engine/plan/changed-lock.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { withReadOnlyViews } from './read-only.ts'

type Entry = { number: number }

/** What a function returns if it is the `holders` of a lock, and its views are a list. */
const resultOf = (read: (entries: Entry[]) => unknown): unknown => {
  const lock = changedLock(algorithmNamed('redis-set-px') as AnyLock, { holders: read } as never)
  const { holders } = withReadOnlyViews(lock) as AnyLock
  return holders([{ number: 2 }, { number: 1 }] as never, 'lock', {} as never)
}

const byNumber = (one: Entry, other: Entry): number => one.number - other.number

describe('a read-only list', () => {
  it('has copies that may be sorted', () => {
    expect(resultOf((all) => all.filter(Boolean).sort(byNumber)[0]?.number)).toBe(1)
    expect(
      resultOf((all) => all.map(({ number }) => number).sort((one, other) => one - other)),
    ).toEqual([1, 2])
  })

  it('finds its own entries', () => {
    expect(resultOf((all) => all.indexOf(all[1] as Entry))).toBe(1)
  })

  it('cannot be sorted itself', () => {
    expect(() => resultOf((all) => all.sort(byNumber))).toThrow("the servers' data (.sort())")
  })

  it.each<[string, (all: Entry[]) => Entry | undefined]>([
    ['filter', (all) => all.filter(Boolean)[0]],
    ['concat', (all) => all.concat(all)[2]],
    ['values', (all) => [...all.values()][0]],
  ])('protects an entry that is reached through %s', (_method, entryOf) => {
    expect(() => resultOf((all) => Object.assign(entryOf(all) ?? {}, { number: 0 }))).toThrow(
      "the servers' data (number = …)",
    )
  })
})
