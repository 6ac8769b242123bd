/** No defect rests on a guess about the holder or the lease. */

import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { answerRun } from '../../runs/explain/answer/run-answer.ts'
import { examine } from '../../runs/explain/examine/examine.ts'
import { loadAlgorithms } from '../../runs/user-code/load/load-locks.ts'
import type { PlanInput } from '../../runs/engine/plan/plan.ts'
import { run, Runner } from '../../runs/engine/runner/runner.ts'
import { trialPlan } from '../../runs/engine/runner/trial.ts'
import { realModule } from '../support/helpers/real-module.ts'
import { examinedLock } from './examined-locks.ts'

const answerTo = (algorithm: AnyAlgorithm, plan: Partial<PlanInput>) =>
  answerRun(run(trialPlan(algorithm, plan), { algorithm }))

describe('a correct lock', () => {
  it.each([
    'read-write',
    'reaper-timer',
    'deli-counter',
    'rename-handover',
    'swapped-record',
    'term-ledger',
    'waiting-room',
    ...['swaps', 'namesNext', 'oneTimer', 'watches'].map((name) => `unseen-holders#${name}`),
  ])('such as %s has no defect, and its lease of 10 s is measured', async (name) => {
    const { defects, limits, profile, whyIncomplete } = examine(
      new Runner(await examinedLock(name)),
      {
        effort: 0,
      },
    )
    expect({ defects, whyIncomplete }).toEqual({ defects: [], whyIncomplete: undefined })
    expect(limits.map(({ ending }) => ending)).toContain('late')
    expect(profile?.firstLeaseMs).toBeCloseTo(10_000, -3)
  })

  it('whose data do not show the holder passes, and the answer says what was not judged', async () => {
    const algorithm = await examinedLock('unseen-holders#namesNext')
    const result = run(trialPlan(algorithm, { clients: 3 }), { algorithm })
    expect(answerRun(result)).toMatchObject({
      exitCode: 0,
      warnings: [expect.stringContaining('do not show the holder')],
    })
    expect(result.verdicts.find(({ guarantee }) => guarantee === 'ownership')?.verdict).toBe(
      'not offered',
    )
  })

  it('whose data do not show the holder survives a crash that its own grant triggers', async () => {
    const faults = [
      { kind: 'crash', node: 'redis', at: { node: 'redis', event: 'service-revoked' }, forMs: 100 },
    ] as const
    const { findings } = answerTo(await examinedLock('unseen-holders#namesNext'), {
      clients: 3,
      faults: [...faults],
    })
    expect(findings.flatMap(({ ending }) => ending?.rule ?? [])).toEqual([])
  })

  it('is not blamed if the error of the plan comes after a conflict that it would repeat', async () => {
    const scripts = [[{ workMs: 1_000 }], [{ atMs: 500, fails: 'after-write' as const }]]
    const lock = await examinedLock('transactions#repeatsConflict')
    expect(lock.realCode?.observed.holderBy).toBe('writer')
    expect(answerTo(lock, { workload: { scripts } }).findings).toEqual([])
  })

  it('may remove its own lease when that is over', async () => {
    const late = { kind: 'message', from: 'client-1' } as const
    const { findings } = answerTo(await examinedLock('removes-stale.ts'), {
      clients: 1,
      rounds: 2,
      faults: [
        {
          ...late,
          at: { node: 'client-1', event: 'read-returned' },
          to: 'store',
          action: 'delay',
          byMs: 31_000,
        },
        { ...late, at: { node: 'client-1', event: 'granted' }, to: 'redis', action: 'lose' },
      ],
    })
    expect(findings[0]?.ending?.name).toBe('late')
  })
})

it.each([
  'SELECT pg_advisory_xact_lock_shared(1)',
  'SELECT * FROM t FOR SHARE',
  'LOCK t IN SHARE MODE',
])('"%s" is refused as a shared lock', async (sql) => {
  const file = realModule({
    'a.sim.mjs': `import pg from 'pg'
const pool = new pg.Pool({ connectionString: 'postgres://app@postgres/app' })
export const locksim = { tables: 'CREATE TABLE t (a int); INSERT INTO t VALUES (1)' }
export const acquire = async () => { const client = await pool.connect(); await client.query('BEGIN; ${sql}'); return client }
export const release = (client) => client.query('COMMIT').finally(() => client.release())`,
  })
  await expect(loadAlgorithms([file])).rejects.toThrow(
    /only a shared lock .* cannot judge it alone/,
  )
})
