/** The story of a run as data: what a page needs, without running anything. */

import { describe, expect, it } from 'vitest'
import { parsePlan } from '../../engine/plan/plan.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { stateAt } from './board.ts'
import { runForStory } from './rerun.ts'

const algorithm = algorithmNamed('redis-set-px')
const plan = parsePlan({
  format: 'locksim-plan/1',
  algorithm: algorithm.name,
  faults: [
    {
      kind: 'pause',
      node: 'client-1',
      at: { node: 'client-1', event: 'read-returned' },
      forMs: 15_000,
    },
  ],
})
const story = runForStory(plan, algorithm)

describe('the story of a run', () => {
  it('is plain data', () => {
    expect(JSON.parse(JSON.stringify(story))).toStrictEqual(story)
  })

  it('has the nodes in order: clients, servers, the store', () => {
    expect(story.nodes.map(({ name, role }) => `${role} ${name}`)).toEqual([
      'client client-1',
      'client client-2',
      'server redis',
      'store store',
    ])
    expect(story.nodes.filter(({ isInvolved }) => isInvolved).map(({ name }) => name)).toEqual([
      'client-1',
    ])
  })

  it('has in each row what a client believes, whether it is up, and who has the lock by the data of the servers', () => {
    const late = story.rows.find(({ text }) => text === 'gets the lock too')
    expect(late?.board.granted).toEqual(['client-2'])
    expect(
      late === undefined ? [] : ['client-1', 'client-2'].map((node) => stateAt(late.board, node)),
    ).toEqual([
      { node: 'client-1', belief: 'holds', health: 'paused' },
      { node: 'client-2', belief: 'holds', health: 'up' },
    ])
  })

  it('leads from clashing events to their rows', () => {
    const clash = story.clashes.find(({ guarantee }) => guarantee === 'exclusion/effect')
    expect(clash?.nodes).toEqual(['client-1', 'client-2'])
    const rows = story.rows.filter(({ events }) =>
      events.some((event) => clash?.events.includes(event)),
    )
    expect(rows.map(({ actor }) => actor)).toEqual(['client-1', 'client-2', 'client-1'])
  })

  it('links each event to one row at the most', () => {
    const events = story.rows.flatMap((row) => row.events)
    expect(new Set(events).size).toBe(events.length)
  })

  it('says that a partition is over', () => {
    const groups = [['client-1'], ['redis']]
    const textsOf = (oneWay: boolean): readonly string[] => {
      const cut = { kind: 'partition', groups, oneWay, at: 5, forMs: 100 } as const
      return runForStory({ ...plan, faults: [cut] }, algorithm).rows.map(({ text }) => text)
    }
    expect(textsOf(false)).toContain('client-1 is no longer partitioned from redis')
    expect(textsOf(true)).toContain('client-1 can reach redis again')
  })

  it.each([
    [
      { kind: 'clock', node: 'redis', driftPpm: 2_000 },
      'the clocks of redis no longer drift by 2,000 ppm',
    ],
    [
      { kind: 'message', from: 'client-1', to: 'redis', action: 'delay' },
      'a message from client-1 to redis is no longer delayed by 5 ms',
    ],
  ] as const)('says in the words of a fault that it is over: %o', (fault, text) => {
    const { rows } = runForStory({ ...plan, faults: [{ ...fault, at: 0, forMs: 50 }] }, algorithm)
    expect(rows.find(({ kind }) => kind === 'fault-ended')?.text).toBe(text)
  })

  it('has each row also as a whole sentence, which names the client whose write is lost', () => {
    expect(story.rows.findLast(({ kind }) => kind === 'store-written')).toMatchObject({
      actor: 'client-1',
      text: 'writes 1 over 1',
      sentence: 'client-1 writes 1 over client-2’s 1',
    })
  })

  it('marks the clash of one guarantee if only that is shown', () => {
    const told = runForStory(plan, algorithm, 'lost-update')
    expect(told.clashes.map(({ guarantee }) => guarantee)).toEqual(['lost-update'])
  })
})
