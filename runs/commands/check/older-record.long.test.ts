/** After an update of locksim, `check` only notes the changed verdicts of unchanged code. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { checkedVersion } from '../../../test/support/helpers/checked-version.ts'
import { commandIn } from '../../../test/support/helpers/command-in.ts'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { relativeReference } from '../../files/module-path.ts'
import type { Counterexample } from '../../explain/shrink/counterexample.ts'
import type { LockRecord } from '../../files/record-file.ts'
import { sinceRecordOf } from './since-record.ts'

const LAST_RELEASE = '0.4.0'
const inTests = (path: string): string => join(import.meta.dirname, '../../../test', path)

/** Each of them violates something. */
const FORMS = {
  'a built-in lock': 'redis-blind-delete',
  'a commit protocol': 'two-phase-commit',
  'a model': inTests('answers/locks/no-renewal.mjs#published'),
  'a scheduler': inTests('answers/locks/cron.sim.mjs#ordinary'),
  'acquire and release': inTests('answers/locks/plain-del.sim.mjs'),
  'a wrapper': inTests('examination/locks/wrappers.sim.mjs#noFinally'),
  'a leader': inTests('examination/locks/elections.sim.mjs#followerDeletes'),
  'a semaphore': inTests('answers/locks/semaphores.sim.mjs#deletesAll'),
  'a queue': inTests('answers/locks/polling-queue.sim.mjs'),
  'an operation': inTests('answers/operations/apps/signup.sim.mjs#faulty'),
}

/** As if that version had found no violation. */
const withoutFindings = (record: LockRecord): LockRecord => ({
  ...record,
  guarantees: Object.fromEntries(
    Object.entries(record.guarantees).map(([name, verdict]) => [
      name,
      verdict === 'violated' ? 'held' : verdict,
    ]),
  ),
  brokenRules: [],
  ...(record.failures ? { failures: [] } : { endings: [] }),
})

/** As if that version had accused it of more, with a counterexample that shows nothing today. */
const withAccusation = (record: LockRecord, algorithm: string) => {
  const [guarantee = ''] = Object.entries(record.guarantees).find(([, one]) => one === 'held') ?? []
  const plan = {
    format: 'locksim-plan/1',
    algorithm,
    horizonMs: 50,
    ...(record.failures && { workload: { scripts: [[{}]] } }),
  }
  const counterexample = { algorithm, guarantee, plan, story: [] } as unknown as Counterexample
  const failures = record.failures && [...record.failures, { guarantee, ending: 'race' }]
  return {
    record: {
      ...record,
      guarantees: { ...record.guarantees, [guarantee]: 'violated' },
      ...(failures && { failures }),
    } as LockRecord,
    files: [{ path: 'accusation.json', counterexample }],
  }
}

describe('a new violation, and one that is gone', () => {
  it.each(Object.entries(FORMS))('are notes if only locksim has changed: %s', async (_, lock) => {
    const version = await checkedVersion(lock, lock.includes('.') ? 2 : 60, { effort: 0 })
    const { record } = version.record()
    for (const [saved, note] of [
      [{ record: withoutFindings(record), files: [] }, 'locksim finds more now: '],
      [withAccusation(record, lock), 'locksim has changed: '],
    ] as const) {
      const checkedWith = (fields: Partial<LockRecord>) =>
        version.check({ ...saved, record: { ...saved.record, ...fields } })
      const { differences, verdicts } = checkedWith({})
      expect(differences).not.toEqual([])
      const older = checkedWith({ locksim: LAST_RELEASE })
      expect(older).toMatchObject({ differences: [], verdicts })
      for (const { message } of differences) expect(older.notes.join()).toContain(message)
      expect(older.notes.join()).toContain(note)
    }
  })

  it.each(['a model', 'an operation'] as const)(
    'fail after an edit, on other servers, and with the record of a newer locksim: %s',
    async (form) => {
      const lock = FORMS[form]
      const version = await checkedVersion(lock, 2, { effort: 0 })
      const { record } = version.record()
      const code = { ...record.code, [relativeReference(lock.replace(/#.*/, ''))]: 'edited' }
      for (const saved of [
        { record: withoutFindings(record), files: [] },
        withAccusation(record, lock),
      ])
        for (const fields of [
          { locksim: LAST_RELEASE, code },
          { locksim: LAST_RELEASE, service: { persistence: 'always' } },
          { locksim: '99.0.0' },
        ])
          expect(
            version.check({ ...saved, record: { ...saved.record, ...fields } }).differences,
          ).not.toEqual([])
    },
  )
})

describe('a green record of 0.3.0 for an operation that can deadlock', () => {
  const NAMES = ['counterexamples/move.sim.json', 'db/001_stock.sql', 'src/move.sim.mjs']
  const project = () =>
    commandIn(
      Object.fromEntries(
        NAMES.map((name) => [
          name,
          readFileSync(inTests(`project/saved/deadlock-0.3.0/${name}`), 'utf8'),
        ]),
      ),
    )

  it.each(['', ' --seed 7'])('passes with a note in check%s', async (more) => {
    expect(await project().locksim(`check counterexamples --trust${more}`)).toMatchObject({
      code: 0,
      text: expect.stringContaining('locksim finds more now: progress is violated'),
    })
  })

  it('fails after a new migration, although no recorded file has changed', async () => {
    const { folder, locksim } = project()
    writeFileSync(join(folder, 'db/002_note.sql'), 'ALTER TABLE docks ADD note text')
    expect(await locksim('check counterexamples --trust')).toMatchObject({
      code: 1,
      text: expect.stringContaining('your code has changed (./db/002_note.sql (new))'),
    })
  })
})

describe('a file that only the record or only today’s code has', () => {
  it.each([
    ['an import that the older version did not list', [], ['helper.mjs'], false],
    ['a file that this version does not list', ['other.mjs'], [], false],
    ['a file that is not imported', [], ['other.mjs'], true],
    ['a file that was deleted', ['deleted.sql'], [], true],
    ['an import that takes the place of another', ['other.mjs'], ['helper.mjs'], true],
  ])('is an edit unless the versions list it differently: %s', (_, before, now, isEdit) => {
    const files = { 'lock.mjs': `import './helper.mjs'`, 'helper.mjs': '', 'other.mjs': '' }
    const algorithm = realModule(files)
    const codeWith = (names: readonly string[]) =>
      Object.fromEntries(
        ['lock.mjs', ...names].map((name) => [relativeReference(join(algorithm, '..', name)), '']),
      )
    const budget = { seed: 0, runs: 1, parameters: {}, service: {} }
    const record = { ...budget, locksim: LAST_RELEASE, guarantees: {}, code: codeWith(before) }
    const recorded = { algorithm, record, files: [], recordPath: undefined }
    expect(sinceRecordOf(recorded, budget, codeWith(now))?.edits?.length !== 0).toBe(isEdit)
  })
})
