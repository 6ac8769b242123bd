import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { shortNamesOf } from './short-names.ts'

const shortened = (...nodes: string[]): readonly string[] => [...shortNamesOf(nodes).values()]

describe('the short name of a node', () => {
  it('is its first letter and its number, or two letters if it has no number', () => {
    expect(shortened('client-1', 'client-12', 'redis-3', 'store')).toEqual([
      'c1',
      'c12',
      'r3',
      'st',
    ])
  })

  it('has more letters if an earlier node has the same first letter', () => {
    expect(shortened('client-1', 'consul-1', 'stash', 'store')).toEqual(['c1', 'co1', 'st', 'sto'])
  })

  it('has the same letters for all servers of a service, so that none looks like a client', () => {
    expect(shortened('client-1', 'consul-1', 'consul-2')).toEqual(['c1', 'co1', 'co2'])
  })

  it('is never that of another node', () => {
    const name = fc.string({ unit: fc.constantFrom('c', 'o', '1', '2', '-'), maxLength: 5 })
    fc.assert(
      fc.property(fc.uniqueArray(name), (nodes) => {
        expect(new Set(shortened(...nodes)).size).toBe(nodes.length)
      }),
      { seed: 1, numRuns: 2_000 },
    )
  })
})
