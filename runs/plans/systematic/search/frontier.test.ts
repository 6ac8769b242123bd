import { describe, expect, it } from 'vitest'
import { Frontier } from './frontier.ts'

/** Offers one move at sites with these ranks and names, and returns the finest name and the rank of each run. */
const played = (...sites: readonly (readonly [rank: number, ...names: string[]])[]) => {
  const frontier = new Frontier()
  const runs: string[] = []
  for (const [rank, ...names] of sites)
    frontier.offer({ move: 'pause', names, rank, play: (at) => runs.push(`${names.at(-1)} ${at}`) })
  while (frontier.nextRank !== undefined) frontier.playNext()
  return runs
}

describe('the frontier', () => {
  it('makes the runs in the order of their ranks', () => {
    expect(played([3, 'c'], [0, 'a'], [1, 'b'])).toEqual(['a 0', 'b 1', 'c 3'])
  })

  it('makes every run of the first level, and no deeper one that repeats it', () => {
    expect(played([1, 'a'], [0, 'a'], [0, 'a'])).toEqual(['a 0', 'a 0'])
  })

  it('gives a name to the cheapest run, and puts off the one that is new only by a finer name', () => {
    expect(played([2, 'set', 'late'], [1, 'set', 'early'])).toEqual(['early 1', 'late 4'])
  })
})
