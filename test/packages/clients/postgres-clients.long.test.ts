/** ORMs, query builders and postgres.js run unmodified, and their requests belong to the right jobs. */

import { describe, expect, it } from 'vitest'
import { runJobs } from '../../support/helpers/jobs-in-a-process.ts'
import { realModule } from '../../support/helpers/real-module.ts'
import { moduleOf, SQL_CLIENTS } from './client-modules.ts'

const SAFE = {
  writers: ['client-1', 'client-2', 'client-3'],
  verdicts: { 'exclusion/effect': 'held', 'lost-update': 'held', ownership: 'held' },
}

describe('work through the handle of a client', () => {
  it.each(SQL_CLIENTS)('is safe under a lock of the transaction: %s', (client) => {
    expect(runJobs(moduleOf(client), 'correct')).toMatchObject({
      ...SAFE,
      areOwn: [true, true, true],
    })
  })

  it.each(['postgres-3', 'typeorm-1'])('is safe under a lock of the session: %s', (client) => {
    expect(runJobs(moduleOf(client), 'session')).toMatchObject(SAFE)
  })

  it.each(['postgres-3', 'kysely'])('loses updates if a refusal is ignored: %s', (client) => {
    expect(runJobs(moduleOf(client), 'ignoresRefusal').verdicts['lost-update']).toBe('violated')
  })
})

it.each([
  ['postgres', '{ max: 1 }'],
  ['postgres', '{ max: 2, prepare: false, ssl: "require" }'],
  ['postgres4', '{ max: 1 }'],
])('attributes the queued and pipelined queries of %s with %s', (name, options) => {
  const file = realModule({
    'rows.sim.cjs': `const library = require('${name}')
const sql = (library.default ?? library)('postgres://app@postgres/app', ${options})
let jobs = 0
exports.locksim = { tables: 'CREATE TABLE locks (name text PRIMARY KEY, owner text)' }
exports.acquire = async (name) => {
  const owner = 'job-' + ++jobs
  const { count } = await sql\`INSERT INTO locks VALUES (\${name}, \${owner}) ON CONFLICT DO NOTHING\`
  return count === 1 && owner
}
exports.release = (owner) => sql\`DELETE FROM locks WHERE owner = \${owner}\``,
  })
  const result = runJobs(file)
  expect(new Set(result.areOwn)).toEqual(new Set([true]))
  expect(result).toMatchObject(SAFE)
})

it('shows that Drizzle empties its pool if BEGIN fails, unless the caller returns the connection', () => {
  const verdictOf = (lock: string) =>
    runJobs(moduleOf('drizzle-pg'), lock, {
      workload: { retryMs: 625, startMs: [100, 100, 100] },
      faults: [{ kind: 'refuse', node: 'database', error: '57P01', at: 50, forMs: 15_000 }],
    }).verdicts['deadlock-freedom']
  expect(['correct', 'ownConnection'].map(verdictOf)).toEqual(['violated', 'held'])
})
