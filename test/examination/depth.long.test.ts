/** The depth of the search in the commands: what a green says, `--effort`, records, and a lock that moves. */

import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { ranksToCatchUp } from '../../runs/commands/diff/compare-profiles.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { Runner } from '../../runs/engine/runner/runner.ts'
import { Examiner } from '../../runs/explain/examine/examiner.ts'
import { examine } from '../../runs/explain/examine/examine.ts'
import { lockNamed, wholeAnswerOf } from '../answers/answer-of.ts'
import { checkedVersion } from '../support/helpers/checked-version.ts'
import { commandIn } from '../support/helpers/command-in.ts'
import { twinOf } from './twins.ts'

const DEEP = join(import.meta.dirname, 'ladder/release-fallback.mjs')

describe('fuzz', () => {
  const line = 'fuzz redis-set-px --runs 10 --faults pause --workers 1'

  it('says what it has searched, and what it has left out', async () => {
    const { out } = await commandIn({}).locksim(`${line} --accept late`)
    expect(out).toMatch(
      /^The search aimed up to \d faults or other events per run at 2 request types\.\nIt left out at least [\d,]+ less promising runs; --effort 5 tries more\.$/m,
    )
  })

  it('refuses an effort that could fill its memory, as does the library', async () => {
    const { err } = await commandIn({}).locksim(`${line} --effort 26`)
    expect(err).toMatch(/0\s+to\s+25/)
    const lock = await lockNamed('redis-set-px')
    expect(() => wholeAnswerOf(lock, { runs: 1, effort: 26 })).toThrow(
      'effort: found 26, expected an integer, 0 to 25',
    )
  })

  it('makes more systematic runs with each step of --effort', async () => {
    const { locksim } = commandIn({})
    const runs = []
    for (const effort of [0, 1, 3]) {
      const [coverage] = JSON.parse(
        (await locksim(`${line} --effort ${effort} --json`)).out,
      ).coverage
      expect(coverage.search.effort).toBe(effort)
      runs.push(coverage.fixedRuns)
    }
    expect(runs).toEqual([...new Set(runs)].sort((one, other) => one - other))
  })
})

describe('a defect in a deeper run', () => {
  it('fails check only if the record has covered its rank, and lacks its name', async () => {
    const saved = (await checkedVersion(twinOf(DEEP), 1)).record()
    const faulty = await checkedVersion(DEEP, 1)
    const checked = (fields: object) =>
      faulty.check({ files: [], record: { ...saved.record, ...fields } })
    const isAboutIt = expect.objectContaining({ ending: 'ends-other' })
    expect(checked({}).differences).toContainEqual(isAboutIt)
    const shallow = checked({ searchedRank: 0 })
    expect(shallow.differences).not.toContainEqual(isAboutIt)
    expect(shallow.notes.join()).toContain('this may be old: the defect ends-other')
    const named = checked({ endings: ['ends-other'] })
    expect(named.differences).not.toContainEqual(isAboutIt)
    expect(named.notes.join()).toContain('this may be old: the defect ends-other')
    const older = checked({ examination: 3, code: faulty.record().record.code })
    expect(older.differences).not.toContainEqual(isAboutIt)
    expect(older.notes.join()).toMatch(/locksim finds more now: .* new defect, ends-other/)
  })

  it('makes diff search the other version as deeply', async () => {
    const lock = await lockNamed(DEEP)
    const [before, after] = [
      examine(new Runner(lock), { effort: 0 }),
      examine(new Runner(lock), {}),
    ]
    expect(ranksToCatchUp({ before, after })).toEqual([['before', after.defects[0]?.rank]])
    expect(ranksToCatchUp({ before: after, after })).toEqual([])
  })
})

it('a client that polls has not slept through a release, whatever fault came before', async () => {
  const lock = await lockNamed(twinOf(join(DEEP, '../error-count.sim.mjs')))
  const scripts = [[{ workMs: 1_000 }], [{ atMs: 1_022, workMs: 9_956 }], [{ atMs: 11_012 }]]
  const plan = parsePlan({
    format: 'locksim-plan/1',
    algorithm: lock.name,
    seed: 0,
    clients: 3,
    workload: { retryMs: 2_500, clientsPerProcess: 2, scripts },
    network: { latencyMs: { minMs: 1, maxMs: 1 } },
    faults: [
      { kind: 'message', at: 1_012.5, from: 'redis', to: 'client-1', action: 'delay', byMs: 40 },
    ],
  })
  const played = new Examiner(new Runner(lock), {}).play({ plan, testsWakeUp: true }, 'facts')
  expect(played?.showsDefect).toBe(false)
})

describe('a lock that has moved to another key', () => {
  const WARNING = /WARNING: the lock has moved from "lock" on \w+ to "app:lock" on \w+\. During/

  it('gets a warning from diff', async () => {
    const old = readFileSync(twinOf(DEEP.replace('.mjs', '.sim.mjs')), 'utf8')
    const moved = old.replace('const value', 'key = `app:${key}`\n  const value')
    const { locksim } = commandIn({ 'old.sim.mjs': old, 'new.sim.mjs': moved })
    const { text } = await locksim(
      'diff ./old.sim.mjs ./new.sim.mjs --runs 1 --faults pause --effort 0 --workers 1',
    )
    expect(text).toMatch(WARNING)
  })

  it('gets one from check, and passes', async () => {
    const [old, moved] = [twinOf(DEEP), twinOf(DEEP)]
    for (const path of [moved, join(moved, '../lease.mjs')])
      writeFileSync(
        path,
        readFileSync(path, 'utf8').replaceAll(/me\.lock|(?<=redis, )lock/g, "'app:lock'"),
      )
    const saved = (await checkedVersion(old, 1)).record()
    const { notes, differences } = (await checkedVersion(moved, 1)).check(saved)
    expect(differences).toEqual([])
    expect(notes.join()).toMatch(WARNING)
  })
})
