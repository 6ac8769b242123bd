/** The requirements and costs on the page of a lock, as text and as JSON. */

import { expect, it } from 'vitest'
import type { MatrixRow } from '../../commands/matrix/cells.ts'
import { measureCosts } from '../../commands/matrix/costs.ts'
import type { LockCosts } from '../../commands/matrix/costs.ts'
import type { Description } from '../../commands/matrix/description.ts'
import { recordedRow } from '../../commands/matrix/recorded-table.ts'
import { requirementsOf } from '../../commands/matrix/requirements.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { describeJson, describeReport } from './describe-text.ts'
import { plainStyle } from './style.ts'

const row = recordedRow(algorithmNamed('redis-set-px')) as MatrixRow
const measured = measureCosts(row.algorithm)

const described = (changes: Partial<LockCosts> = {}): Description => {
  const costs = { ...measured, ...changes }
  const requirements = requirementsOf(row, costs)
  return {
    row,
    table: { skip: 'this is a test' },
    measured: { requirements, costs },
    simplest: undefined,
  }
}

const pageOf = (changes?: Partial<LockCosts>): string =>
  describeReport(described(changes), plainStyle).replaceAll(/\s+/g, ' ')

it('says "not always" where only faults violate a guarantee, and keeps "no" in JSON', () => {
  expect(pageOf()).toContain(
    'one at a time not always: the data stayed safe in runs without faults',
  )
  expect(describeJson(described())).toMatchObject({
    requirements: expect.arrayContaining([
      expect.objectContaining({ requirement: 'one at a time', answer: 'no' }),
    ]),
    costs: { noTakeOver: null },
  })
})

it('rounds the time to take over, and tells "not within" from "never"', () => {
  expect(pageOf()).toContain('holder crashes the next client got the lock after 9 s')
  const after = (reason: 'never' | 'not seen') =>
    pageOf({ takeOverMs: undefined, noTakeOver: { reason, waitedMs: 600_000 } })
  expect(after('not seen')).toContain('holder crashes no other client got the lock within 10 min')
  expect(after('never')).toContain('holder crashes no other client ever gets the lock')
})

it('explains the guarantees that the lock does not offer, too', () => {
  expect(pageOf()).toContain('once scheduled job missed or repeated (not offered)')
})
