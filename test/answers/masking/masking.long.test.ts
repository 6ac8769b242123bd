/** A known failure hides no new one: `check`, `diff` and the matchers compare situations. */

import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { toBeNoWorseThan } from '../../../runs/api/vitest/to-be-no-worse-than.ts'
import { omitted } from '../../../runs/engine/plan/defaults.ts'
import { parsePlan } from '../../../runs/engine/plan/plan.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { diagnose } from '../../../runs/explain/diagnosis/diagnose.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { checkedVersion } from '../../support/helpers/checked-version.ts'
import { diffOn } from '../../support/helpers/compared-versions.ts'
import { unwrapped } from '../answer-of.ts'

const RUNS = 10
const pathOf = (reference: string): string => `./test/answers/masking/${reference}`
const checked = (reference: string) => checkedVersion(pathOf(reference), RUNS, { effort: 0 })
const checkAfter = async (before: string, after: string) =>
  (await checked(after)).check((await checked(before)).record())

const CUT_OFF = /when the holder is cut off, it used to learn in time .* now it keeps working/

describe.each([
  ['redisson-entry.mjs', 'not-renewed'],
  ['curator-latch.mjs', 'not-renewed'],
  ['watchdog-stays.ts', 'not-released'],
  ['quartz-aba.mjs', 'same-token'],
])('the published bug in %s', (file, defect) => {
  const [repaired, published] = [`${file}#repaired`, `${file}#published`]

  it('fails the check against the record of its repair, which passes that check itself', async () => {
    const [before, after] = [await checked(repaired), await checked(published)]
    const saved = before.record()
    expect(after.check(saved).differences.map(({ ending }) => ending)).toContain(defect)
    expect(before.check(saved).differences).toEqual([])
  })

  it('is worse than its repair for diff', async () => {
    const { code, text } = await diffOn([repaired, published].map(pathOf), '--runs 4')
    expect(text).toContain('This is a defect.')
    expect(code).toBe(1)
  })
})

describe('a fault that was over before the client got the lock', () => {
  it.each(['redisson-entry.mjs', 'curator-latch.mjs'])('is no excuse in %s', async (file) => {
    const locks = await loadAlgorithms([`${file}#repaired`, `${file}#published`].map(pathOf))
    const plan = parsePlan(
      JSON.parse(readFileSync(pathOf(file.replace('.mjs', '.plan.json')), 'utf8')),
    )
    const [repaired, published] = locks.map(
      (lock) => diagnose({ runner: new Runner(lock), guarantee: 'exclusion/effect' }, plan)?.ending,
    )
    expect(published).toMatchObject({ name: 'not-renewed', rule: 'hold-lasts' })
    expect(repaired).toBeUndefined()
  })

  it('still excuses a lock whose servers disagree after one has lost its disk', () => {
    const algorithm = 'consul-session-published'
    const at = { node: 'store', event: 'store-read', nth: 2 }
    const faults = [
      { kind: 'crash', node: 'consul-3', at: 0, forMs: 1_500 },
      { kind: 'crash', node: 'consul-1', at, forMs: 0, losesDisk: true },
    ]
    const plan = parsePlan({
      format: 'locksim-plan/1',
      algorithm,
      rounds: 2,
      workload: { workMs: 150 },
      faults,
    })
    const target = {
      runner: new Runner(algorithmNamed(algorithm)),
      guarantee: 'ownership',
    } as const
    expect(diagnose(target, plan)?.ending.name).toBe('forgets')
  })
})

describe.each(['gives-up.mjs', 'gives-up.sim.mjs'])(
  'a holder that no longer stops, in %s',
  (file) => {
    const [before, after] = [`${file}#before`, `${file}#after`]

    it('fails the check with one sentence and a counterexample, but the repair passes', async () => {
      const [old, edited] = [await checked(before), await checked(after)]
      expect(edited.check(old.record()).differences).toMatchObject([
        {
          message: expect.stringMatching(CUT_OFF),
          counterexample: { guarantee: 'exclusion/belief' },
        },
      ])
      expect(old.check(edited.record()).differences).toEqual([])
    })

    it('is a regression for diff, and is not called a known limitation', async () => {
      const { code, text } = await diffOn([before, after].map(pathOf), '--runs 4')
      expect(text).toMatch(CUT_OFF)
      expect(text).toContain('This is a regression.')
      expect(text).not.toMatch(/known limitation|fix:/)
      expect(code).toBe(1)
    })
  },
)

describe('a situation that has got worse', () => {
  it('fails the matcher', async () => {
    const references = ['gives-up.mjs#before', 'gives-up.mjs#after'].map(pathOf)
    const [before, after] = await loadAlgorithms(references)
    const { pass, message } = toBeNoWorseThan(after, before, { runs: RUNS, effort: 0 })
    expect(unwrapped(message())).toMatch(CUT_OFF)
    expect(pass).toBe(false)
  })

  it('is only a note if the lease has changed, too', async () => {
    const references = ['gives-up.mjs#before', 'gives-up.mjs#longerLease'] as const
    const { differences, notes } = await checkAfter(...references)
    expect(differences.filter(({ worsened }) => worsened !== undefined)).toEqual([])
    expect(notes).toContainEqual(expect.stringMatching(/^the lease has changed.*cut off/))
    const { code, text } = await diffOn(references.map(pathOf), '--runs 40')
    expect(text).toMatch(/the lease has changed.*cut off/)
    expect(code).toBe(0)
  })

  it('is not hidden by a limit that the module has accepted all along', async () => {
    const after = 'gives-up.mjs#acceptingAfter'
    const { differences } = await checkAfter('gives-up.mjs#acceptingBefore', after)
    expect(differences).toMatchObject([{ message: expect.stringMatching(CUT_OFF) }])
    expect((await checkAfter('gives-up.mjs#before', after)).differences).toEqual([])
  })

  it('is not seen with an older record, and the check asks for --update', async () => {
    const { record, files } = (await checked('gives-up.mjs#before')).record()
    const older = { ...omitted(record, 'situations'), examination: 6 }
    const { differences, notes } = (await checked('gives-up.mjs#after')).check({
      record: older,
      files,
    })
    expect(differences).toEqual([])
    expect(notes).toContainEqual(expect.stringContaining('until you run --update'))
  })
})
