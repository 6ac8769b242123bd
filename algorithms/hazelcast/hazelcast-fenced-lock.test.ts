/** When a call of Hazelcast's FencedLock is sent again, and by whom. */

import { describe, expect, it } from 'vitest'
import { gapsOf, observedRun } from '../../test/support/helpers/observed-run.ts'
import type { Faults } from '../../test/support/helpers/observed-run.ts'

const algorithm = 'hazelcast-fenced-lock'
const members = ['hazelcast-1', 'hazelcast-2', 'hazelcast-3']
const releasing = { node: 'client-1', event: 'releasing' } as const
const workload = { startMs: [0, 500], workMs: 1_000 }

// The seed decides which member a client uses.
describe.each([1, 2, 3, 4, 5, 6])('a call of a Hazelcast client, with seed %i,', (seed) => {
  it('is sent once, however long it waits for the lock on a working connection', () => {
    const { sent, times } = observedRun({
      algorithm,
      seed,
      parameters: { waitMs: 200_000 },
      workload: { ...workload, workMs: 130_000 },
      horizonMs: 400_000,
    })
    expect(times('client-2', 'granted')[0]).toBeGreaterThan(130_000)
    expect(sent('client-2', 'lock').filter((ms) => ms < 131_000)).toHaveLength(1)
  })

  it('is sent again after 60 s of silence', () => {
    const faults: Faults = [
      { kind: 'partition', groups: [['client-1'], members], at: releasing, forMs: 70_000 },
    ]
    const { sent } = observedRun({ algorithm, seed, workload, faults })
    expect(gapsOf(sent('client-1', 'unlock'))).toEqual([60_000])
  })

  it('is sent again at once when its connection breaks', () => {
    const faults: Faults = members.map((to) => ({
      kind: 'message',
      from: 'client-1',
      to,
      at: releasing,
      forMs: 1,
      action: 'lose',
    }))
    const { sent } = observedRun({ algorithm, seed, workload, faults })
    expect(gapsOf(sent('client-1', 'unlock'))[0]).toBeLessThan(1_500)
  })

  it.each(members.slice(1))(
    'is sent again when a heartbeat finds that %s has restarted',
    (node) => {
      const faults: Faults = [{ kind: 'crash', node, at: 7_000, forMs: 1_000, silent: true }]
      const { times } = observedRun({
        algorithm,
        seed,
        workload: { ...workload, workMs: 8_000 },
        faults,
      })
      expect(times('client-2', 'granted')[0]).toBeLessThan(40_000)
    },
  )

  it('is passed to the new leader by its member if the old one has crashed', () => {
    const faults: Faults = [{ kind: 'crash', node: 'hazelcast-1', at: releasing }]
    const { times } = observedRun({ algorithm, seed, workload, faults })
    expect(times('client-2', 'granted')[0]).toBeLessThan(10_000)
  })

  it('reaches the leader soon after a short partition between the members', () => {
    const groups = [['hazelcast-1'], ['hazelcast-2', 'hazelcast-3']]
    const faults: Faults = [{ kind: 'partition', groups, at: releasing, forMs: 2_000 }]
    const { times } = observedRun({ algorithm, seed, workload, faults })
    expect(times('client-2', 'granted')[0]).toBeLessThan(11_000)
  })

  it.each(members)('ends after 125 s at the latest if %s stays isolated', (member) => {
    const groups = [[member], members.filter((other) => other !== member)]
    const faults: Faults = [{ kind: 'partition', groups, at: releasing }]
    const { times } = observedRun({ algorithm, seed, workload, faults, horizonMs: 140_000 })
    expect(times('client-1', 'released')[0]).toBeLessThan(127_000)
  })
})
