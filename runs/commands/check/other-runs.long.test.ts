/** A fresh record under other runs than its own. */

import { readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { describe, expect, it } from 'vitest'
import { keyLock, realModule } from '../../../test/support/helpers/real-module.ts'
import { check } from './check-folder.ts'
import { hasOnlyOtherRuns } from './other-runs.ts'

const nightly = async (lock: string, edit = (record: string) => record) => {
  const folder = `${dirname(realModule({ '.keep': '', 'records/.keep': '' }))}/records`
  await check({ folder, only: [lock], update: true, effort: 0, workers: 1 })
  const path = `${folder}/${lock}.json`
  writeFileSync(path, edit(readFileSync(path, 'utf8')))
  return (await check({ folder, seed: 1, runs: 1_000, workers: 1 })).locks[0]
}

describe('a fresh record', () => {
  it('does not call a guarantee held that the run of a limit violates', async () => {
    expect(await nightly('redlock')).toMatchObject({
      recorded: { 'exclusion/validity': 'violated' },
      differences: [],
    })
  })

  it('gets a note for a limit that its runs had not met', async () => {
    const checked = await nightly('db-insert-sweeper', (record) => record.replace(/"forgets",/, ''))
    expect(checked?.differences).toEqual([])
    expect(checked?.notes.join()).toMatch(/the lock is unchanged.* forgets/)
  })

  it('fails for a defect that only other runs meet', async () => {
    expect((await nightly('db-insert-blocking'))?.differences).toMatchObject([
      { ending: 'ends-other' },
    ])
  })

  it('excuses nothing after an edit, or on other servers', () => {
    const budget = { seed: 1, runs: 9, parameters: {}, service: {} }
    const record = { ...budget, seed: 0, locksim: '0.4.0', guarantees: {}, code: { './a.ts': 'a' } }
    expect(hasOnlyOtherRuns(record, budget, record.code)).toBe(true)
    expect(hasOnlyOtherRuns(record, budget, { './a.ts': 'b' })).toBe(false)
    expect(
      hasOnlyOtherRuns(record, { ...budget, service: { persistence: 'none' } }, record.code),
    ).toBe(false)
  })
})

it('notes that a violation of an older record is gone, also with other runs', async () => {
  const file = realModule({ 'a.sim.ts': keyLock(), 'records/.keep': '' })
  const request = { folder: `${dirname(file)}/records`, trust: true, runs: 5, workers: 1 }
  await check({ ...request, only: [file], effort: 0, update: true })
  const path = `${request.folder}/a.sim.json`
  const record = JSON.parse(readFileSync(path, 'utf8'))
  Object.assign(record.verdicts, { locksim: '0.3.0', examination: 2 }).guarantees.ownership =
    'violated'
  writeFileSync(path, JSON.stringify(record))
  const [checked] = (await check({ ...request, runs: 6 })).locks
  expect(checked?.differences).toEqual([])
  expect(checked?.notes.join()).toContain('locksim has changed: ownership is recorded as violated')
})
