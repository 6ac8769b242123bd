/** Locks that end with a session: their grant is revoked at once, with the correct cause. */

import { describe, expect, it } from 'vitest'
import type { FactEvent } from '#sim'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { run } from '../../../runs/engine/runner/runner.ts'

describe.each(['postgres-advisory', 'mysql-get-lock'])('%s', (algorithm) => {
  it('is revoked with the session of a client that crashed, not by the next client that asks', () => {
    const revoked: FactEvent[] = []
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm,
      workload: { startMs: [0, 5_000], workMs: 1_000 },
      faults: [{ kind: 'crash', node: 'client-1', at: { node: 'client-1', event: 'granted' } }],
    })
    run(plan, { fact: (event) => event.kind === 'service-revoked' && revoked.push(event) })
    expect(revoked[0]).toMatchObject({ client: 'client-1', cause: 'session-ended' })
    expect(revoked[0]?.atMs).toBeLessThan(1_000)
  })
})
