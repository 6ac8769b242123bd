/** The attempts of the AWS SDK under the DynamoDB lock client. */

import { describe, expect, it } from 'vitest'
import { gapsOf, observedRun } from '../../test/support/helpers/observed-run.ts'
import type { Faults } from '../../test/support/helpers/observed-run.ts'

describe('a release of the DynamoDB lock client', () => {
  const at = { node: 'client-1', event: 'releasing' } as const
  const gapsAfter = (fault: Faults[number]) => {
    const plan = { algorithm: 'dynamodb-lease', clients: 1, horizonMs: 400_000, faults: [fault] }
    return gapsOf(observedRun(plan).sent('client-1', 'delete'))
  }

  it('is attempted four times, with delays of up to 25, 50 and 100 ms', () => {
    const ROUND_TRIP_MS = 2
    const gaps = gapsAfter({ kind: 'crash', node: 'dynamodb', at })
    expect(gaps.map((ms, index) => ms - ROUND_TRIP_MS <= 25 * 2 ** index)).toEqual([
      true,
      true,
      true,
    ])
  })

  it('waits 30 s for each answer', () => {
    const gaps = gapsAfter({ kind: 'partition', groups: [['client-1'], ['dynamodb']], at })
    expect(gaps.map((ms) => Math.floor(ms / 1_000))).toEqual([30, 30, 30])
  })
})
