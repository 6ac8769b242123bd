/** A lease in a `timestamp` column, written by processes and sessions in several time zones. */

import { describe, expect, it } from 'vitest'
import { realModule } from '../../../../../test/support/helpers/real-module.ts'
import '../../../../user-code/load/node-host.ts'
import { loadRealLock } from '../../load-real-lock.ts'
import { parsePlan, PLAN_FORMAT } from '../../../../engine/plan/plan.ts'
import { run } from '../../../../engine/runner/runner.ts'

const BY_CLIENT = { until: '$3', now: '$4', values: 'new Date(Date.now() + 10_000), new Date()' }
const MIXED = { until: '$3', now: 'now()', values: 'new Date(Date.now() + 10_000)' }
const BY_SERVER = { until: "now() + interval '10 s'", now: 'now()', values: '' }

/** What is observed, and what is violated if a second client asks during a hold whose client then crashes. */
const judge = (env: object, { until, now, values }: typeof MIXED, type = 'timestamp') => {
  const file = realModule({
    'mine.sim.ts': `import pg from 'pg'
export const locksim = {
  env: ${JSON.stringify(env)},
  tables: 'CREATE TABLE locks (name text PRIMARY KEY, owner text, until ${type})',
}
const pool = new pg.Pool({ host: 'db' })
export const acquire = async (name) => {
  const held = [name, crypto.randomUUID()]
  const take = "INSERT INTO locks VALUES ($1, $2, ${until}) ON CONFLICT (name) DO UPDATE SET owner = $2, until = ${until} WHERE locks.until < ${now}"
  return (await pool.query(take, [...held, ${values}])).rowCount === 1 && held
}
export const release = (held) => pool.query('DELETE FROM locks WHERE name = $1 AND owner = $2', held)`,
  })
  const { lock: algorithm } = loadRealLock(file, file)
  const plan = parsePlan({
    format: PLAN_FORMAT,
    algorithm: algorithm.name,
    clients: 2,
    workload: { startMs: [0, 100], workMs: 1_000, retryMs: 2_000 },
    faults: [{ kind: 'crash', node: 'client-1', at: 500 }],
  })
  const { verdicts } = run(plan, { algorithm })
  return {
    leaseMs: algorithm.leaseMs({}),
    violated: verdicts.flatMap((one) => (one.verdict === 'violated' ? one.guarantee : [])),
    warning: algorithm.realCode?.notes.warnings?.join(),
    hint: algorithm.realCode?.notes.flaw?.hint,
  }
}

const WORKS = { leaseMs: 10_000, violated: [], hint: undefined }

describe('a lease without a time zone', () => {
  it('has two holders if a process west of UTC writes it and the server compares it', () => {
    const { violated, hint } = judge({ TZ: 'America/New_York' }, MIXED)
    expect(violated).toContain('exclusion/belief')
    expect(hint).toMatch(/locks.until to timestamptz.*America\/New_York/)
  })

  it('lasts for hours if that process is east of UTC', () => {
    expect(judge({ TZ: 'Asia/Tokyo' }, MIXED).leaseMs).toBeGreaterThan(8 * 3_600_000)
  })

  it.each([
    [{}, MIXED, 'does not run in UTC'],
    [{ TZ: 'America/New_York' }, BY_CLIENT, 'America/New_York'],
    [{ TZ: 'Asia/Kolkata' }, BY_CLIENT, 'Asia/Kolkata'],
    [{ PGOPTIONS: '-c timezone=America/Denver' }, BY_SERVER, 'America/Denver'],
  ])('works with a warning if it is written and read in one zone: %j', (env, dates, words) => {
    const { warning, ...found } = judge(env, dates)
    expect(found).toEqual(WORKS)
    expect(warning).toContain(words)
  })

  it('gets no warning if only a server in UTC computes it', () => {
    expect(judge({ TZ: 'Asia/Tokyo' }, BY_SERVER)).toEqual({ ...WORKS, warning: '' })
  })

  it('is repaired by timestamptz', () => {
    expect(judge({ TZ: 'America/New_York' }, MIXED, 'timestamptz')).toEqual({
      ...WORKS,
      warning: '',
    })
  })
})
