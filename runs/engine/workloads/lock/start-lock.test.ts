/** The facts about grants that a run derives from the data of the servers. */

import { describe, expect, it } from 'vitest'
import type { TraceEvent } from '#sim'
import { parsePlan } from '../../plan/plan.ts'
import { run } from '../../runner/runner.ts'

describe('a grant whose server crashes at the moment of the grant', () => {
  it('ends by that crash, and not by the next request that another server executes', () => {
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm: 'redlock',
      seed: 1,
      servers: 3,
      network: { latencyMs: { minMs: 0, maxMs: 14 } },
      faults: [
        { kind: 'pause', node: 'redis-2', at: 0, forMs: 490 },
        {
          kind: 'crash',
          node: 'redis-1',
          at: { node: 'redis-1', event: 'service-granted' },
          forMs: 10,
        },
      ],
    })
    const events: TraceEvent[] = []
    const { verdicts } = run(plan, { record: (event) => events.push(event) })
    const afterCrash = events.slice(events.findIndex(({ kind }) => kind === 'crashed'))
    expect(afterCrash.find(({ kind }) => kind === 'service-revoked')).toMatchObject({
      hold: 'client-2#1',
      cause: 'lost',
    })
    expect(verdicts.find(({ guarantee }) => guarantee === 'ownership')?.verdict).toBe('held')
  })
})
