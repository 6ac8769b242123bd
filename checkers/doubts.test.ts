/** Doubts of participants: when they begin and end, and their sentences. */

import { describe, expect, it } from 'vitest'

import type { FactEvent } from '#sim'
import { decides, preCommits, votes } from '../test/support/helpers/traces/commits.ts'
import { at } from '../test/support/helpers/traces/traces.ts'
import { crashOf, crashText, decisionOf, doubtOf, watchDoubts } from './doubts.ts'

const node = 'participant-1'
const crash = (atMs: number, losesDisk = false, who = node): FactEvent =>
  at(atMs, who, { kind: 'crashed', silent: false, ...(losesDisk ? { losesDisk } : {}) })
const pause = (atMs: number): FactEvent => at(atMs, node, { kind: 'paused', clocksStop: false })
const is = (atMs: number, kind: 'restarted' | 'resumed', who = node): FactEvent =>
  at(atMs, who, { kind })

const doubtsIn = (...events: readonly FactEvent[]) => {
  const watch = watchDoubts()
  for (const event of events) watch.see(event)
  return watch.doubts
}
const spans = (...events: readonly FactEvent[]) =>
  doubtsIn(...events).map(({ fromMs, toMs, locked }) => [fromMs, toMs, locked])

describe('watchDoubts', () => {
  it('lets a participant be in doubt from its yes to its own decision', () => {
    expect(spans(votes(1, 1, 'no'))).toEqual([])
    expect(spans(votes(1, 1, 'yes'))).toEqual([[1, Infinity, true]])
    expect(spans(votes(1, 1, 'yes'), decides(5, 2, 'commit'))).toEqual([[1, Infinity, true]])
    const [doubt] = doubtsIn(votes(1, 1, 'yes'), decides(5, 1, 'commit'), decides(6, 1, 'commit'))
    expect(doubt).toMatchObject({ node, hold: 'client-1#1', toMs: 5, decided: { atMs: 5 } })
  })

  it('is over for good with the decision, also if the participant crashes later', () => {
    const decided = [votes(1, 1, 'yes'), decides(5, 1, 'commit')]
    expect(spans(...decided, crash(6), is(9, 'restarted'))).toEqual([[1, 5, true]])
  })

  it('starts again with the pre-commit that locks the row', () => {
    const locks = [votes(1, 1, 'yes', false), preCommits(5, 1), preCommits(6, 1)]
    expect(spans(...locks)).toEqual([
      [1, 5, false],
      [5, Infinity, true],
    ])
    expect(spans(votes(1, 1, 'yes'), preCommits(5, 1))).toEqual([[1, Infinity, true]])
    expect(spans(preCommits(5, 1))).toEqual([])
  })

  it('stops while the participant is down or paused, and only that one', () => {
    const voted = votes(1, 1, 'yes')
    expect(spans(voted, crash(5), is(9, 'restarted'))).toEqual([
      [1, 5, true],
      [9, Infinity, true],
    ])
    expect(spans(voted, pause(5), is(9, 'resumed'))).toEqual([
      [1, 5, true],
      [9, Infinity, true],
    ])
    const other = 'participant-2'
    expect(spans(voted, crash(5, false, other), is(9, 'restarted', other))).toEqual([
      [1, Infinity, true],
    ])
  })

  it('continues only when every pause has ended', () => {
    const twice = [votes(1, 1, 'yes'), pause(5), pause(6), is(8, 'resumed')]
    expect(spans(...twice)).toEqual([[1, 5, true]])
    expect(spans(...twice, is(9, 'resumed'))).toEqual([
      [1, 5, true],
      [9, Infinity, true],
    ])
  })

  it('has no row locked after a crash that took the disk of this participant', () => {
    const [one, two] = [votes(1, 1, 'yes'), votes(1, 2, 'yes')]
    expect(spans(one, two, crash(5, true), is(9, 'restarted')).at(-1)).toEqual([9, Infinity, false])
    const other = 'participant-2'
    const kept = [crash(5, true), crash(6, false, other), is(9, 'restarted', other)]
    expect(spans(one, two, ...kept).at(-1)).toEqual([9, Infinity, true])
  })
})

describe('the sentences', () => {
  it('say how a doubt began', () => {
    const told = (...events: readonly FactEvent[]) => doubtsIn(...events).map(doubtOf)
    expect(told(votes(1, 1, 'yes', false), preCommits(5, 1), crash(6), is(9, 'restarted'))).toEqual(
      [
        'participant-1 voted yes on client-1#1 at 1 ms.',
        'participant-1 pre-committed client-1#1 at 5 ms and kept its row locked.',
        'participant-1 pre-committed client-1#1 at 5 ms and kept its row locked, and resumed at 9 ms.',
      ],
    )
  })

  it('explain each decision', () => {
    expect(decisionOf(decides(5, 1, 'abort', 'votes'))).toBe(
      'participant-1 aborted client-1#1 at 5 ms, having voted no.',
    )
    expect(decisionOf(decides(5, 0, 'commit', 'votes'))).toBe(
      'client-1 committed client-1#1 at 5 ms, following the votes.',
    )
    expect(decisionOf(decides(5, 1, 'commit', 'peer'))).toBe(
      'participant-1 committed client-1#1 at 5 ms, as the participants had agreed without the coordinator.',
    )
  })

  it('name the last crash of a node up to a time', () => {
    const facts = [crash(1), crash(5, true), crash(7, false, 'client-1'), crash(9)]
    const found = crashOf(facts, node, 8)
    expect(found).toBe(facts[1])
    expect(crashOf(facts, node, 9)).toBe(facts[3])
    expect(crashOf([pause(1)], node, 8)).toBeUndefined()
    expect(found && crashText(found)).toBe('participant-1 crashed and lost its disk at 5 ms.')
    expect(crashText(crash(1))).toBe('participant-1 crashed at 1 ms.')
  })
})
