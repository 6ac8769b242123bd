/** Operations in `diff`, `check`, `new --ci`, the matchers and JSON. */

import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { diff, fuzzHere, isOperation, loadAlgorithms } from 'locksim'
import 'locksim/vitest'
import * as v from 'valibot'
import { describe, expect, it } from 'vitest'
import type { Operation } from '#algorithms'
import { worseHere } from '../../../runs/commands/diff/diff-here.ts'
import { explainOwnFailure } from '../../../runs/commands/diff/operation-differences.ts'
import { algorithmNamed } from '../../../runs/engine/plan/resolve.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { changeTexts, diffSummary } from '../../../runs/output/diff-report.ts'
import { checkJsonSchema } from '../../../runs/output/json/check-json.ts'
import { diffJsonSchema } from '../../../runs/output/json/diff-json.ts'
import { fuzzJsonSchema } from '../../../runs/output/json/fuzz-json.ts'
import { commandIn } from '../../support/helpers/command-in.ts'
import { realModule } from '../../support/helpers/real-module.ts'
import { ACCEPTING, counter, JOBS } from './edited-apps.ts'

const FEW = { runs: 8, seed: 0 }
const LOCK_WORDS = /\b(?:locks?|holds?|holder)\b/
const WEAK = { check: 'sum >= 0' }

const load = async (...given: Parameters<typeof counter>): Promise<Operation> => {
  const [loaded] = await loadAlgorithms([realModule({ 'count.sim.mjs': counter(...given) })])
  if (loaded === undefined || !isOperation(loaded)) throw new Error('it is no operation')
  return loaded
}

const names = { before: 'old', after: 'new' }

const compare = (before: Operation, after: Operation) => {
  const input = { result: worseHere({ before, after }, FEW), names, isUnchanged: false }
  return { ...diffSummary(input), result: input.result, notes: changeTexts(input).join('\n') }
}

const project = (...first: Parameters<typeof counter>) => {
  const { folder, locksim } = commandIn({
    'count.sim.mjs': counter(...first),
    'package.json': '{}',
    'kept/README.md': '',
  })
  const edit = (...next: Parameters<typeof counter>) =>
    writeFileSync(join(folder, 'count.sim.mjs'), counter(...next))
  return { folder, locksim, edit, read: (name: string) => readFileSync(join(folder, name), 'utf8') }
}

describe('diff of operations', () => {
  it('does not count what a race has hidden, and says that the new version still fails', async () => {
    const [race, interrupted] = [await load(JOBS.race), await load(JOBS.interrupted)]
    const { exitCode, conclusion } = compare(race, interrupted)
    expect(exitCode).toBe(0)
    expect(conclusion).toContain('it still fails: wrong data (interrupted')
    expect(compare(interrupted, race).conclusion).toBe(
      'is worse than old: it now has wrong data (race)',
    )
  })

  it('passes with a note if the new failure is accepted, or the invariant no longer sees it', async () => {
    const correct = await load(JOBS.correct)
    const accepting = compare(correct, await load(JOBS.interrupted, ACCEPTING))
    const weak = compare(correct, await load(JOBS.race, WEAK))
    expect([accepting.exitCode, weak.exitCode]).toEqual([0, 0])
    expect(accepting.notes).toContain('`accepts` has grown by interrupted')
    expect(weak.notes).toContain('new: the invariant may be too weak')
  })

  it('finds a failure that the runs of the old version have missed, at its own request', async () => {
    const after = await load(`for (const key of 'abc') await redis.get(key); ${JOBS.interrupted}`)
    const [found] = fuzzHere(after, { ...FEW, until: 'found' }).found
    const own =
      found && ({ guarantee: 'invariant', ending: 'interrupted', plan: found.plan } as const)
    const against = async (job: string) =>
      explainOwnFailure(
        { before: new Runner(await load(job)), after: new Runner(after) },
        { failing: 'after', about: '', own, suspects: [] },
        FEW,
      )
    expect(await against(JOBS.interrupted)).toBeUndefined()
    expect(await against(JOBS.correct)).toMatchObject({ ending: { name: 'interrupted' } })
  })

  it('is inconclusive if a run of the sweep meets something that is not modelled', async () => {
    const after = await load(`const began = Date.now(); ${JOBS.correct}
      if (Date.now() - began > 600_000) await redis.call('GEOADD', 'places', 1, 1, 'a')`)
    const { exitCode, conclusion } = compare(await load(JOBS.correct), after)
    expect(conclusion).toContain('the sweep of the new version is incomplete')
    expect(exitCode).toBe(4)
  })

  it('calls a version worse that leaves its key to expire', async () => {
    const job = `if (!(await redis.set('key', n, 'PX', 5000, 'NX'))) throw new Error('busy'); ${JOBS.correct}`
    const [releasing, keeping] = [await load(`${job}; await redis.del('key')`), await load(job)]
    const calm = { ...FEW, under: [] }
    expect(() => expect(keeping).toBeNoWorseThan(releasing, calm)).toThrow(/no\s+longer\s+removes/)
    expect(releasing).toBeNoWorseThan(keeping, calm)
  })

  it('refuses a lock as the other version', async () => {
    const versions = { before: algorithmNamed('redlock'), after: await load(JOBS.correct) }
    await expect(diff(versions, FEW)).rejects.toThrow('no guarantee in common')
  })

  it('compares with a Git revision, in every format', async () => {
    const { folder, locksim, edit, read } = project(JOBS.correct)
    for (const line of [
      'init -q',
      'add count.sim.mjs package.json',
      '-c user.name=a -c user.email=a@example.org commit -qm first',
    ])
      execFileSync('git', line.split(' '), { cwd: folder })
    edit(JOBS.interrupted)
    const line = 'diff HEAD ./count.sim.mjs --runs 8 --workers 1'
    const { code, out } = await locksim(`${line} --github --markdown diff.md --html pages`)
    expect(code).toBe(1)
    expect(out).toContain('::error file=count.sim.mjs')
    expect(out + read('diff.md')).not.toMatch(LOCK_WORDS)
    const { before, after } = v.parse(
      diffJsonSchema,
      JSON.parse((await locksim(`${line} --json`)).out),
    )
    expect(before.operation?.found).toEqual([])
    expect(after.operation?.found).toContainEqual({
      guarantee: 'invariant',
      name: 'interrupted',
      accepted: false,
    })
  })
})

describe('check of an operation', () => {
  const CHECK = 'check kept --only ./count.sim.mjs --runs 8 --workers 1'

  it('warns of a recorded failure, passes a harmless edit, and fails for a new failure', async () => {
    const { locksim, edit, read } = project(JOBS.interrupted)
    expect((await locksim(`${CHECK} --update`)).text).toContain(
      'WARNING: you have recorded an operation that fails: wrong data (interrupted',
    )
    edit(`await redis.get('other'); ${JOBS.interrupted}`)
    const harmless = await locksim(`${CHECK} --github`)
    expect(harmless.code).toBe(0)
    expect(harmless.out).toMatch(/^::warning .*it still fails/m)
    edit(JOBS.race)
    const { code, text } = await locksim(`${CHECK} --github --junit j.xml --sarif s.json`)
    expect(code).toBe(1)
    for (const report of [text, read('j.xml'), read('s.json')]) {
      expect(report).toContain('this is new: wrong data (race)')
      expect(report).not.toMatch(/the lock|\bholds?\b/)
    }
  })

  it('records with new --ci, and asks to record a repair', async () => {
    const { locksim, edit } = project(JOBS.race)
    expect((await locksim('new --ci ./count.sim.mjs --dir kept')).text).toContain(
      'WARNING: you have recorded',
    )
    edit(JOBS.correct)
    expect(await locksim(CHECK)).toMatchObject({
      code: 1,
      text: expect.stringContaining('these failures are gone') as string,
    })
    expect((await locksim(`${CHECK} --update`)).text).toContain('failures: none')
    expect((await locksim(`${CHECK} --update`)).text).toContain('nothing has changed')
  })

  it('fails for what a resumed fuzz has saved, until the module accepts it', async () => {
    const { locksim, edit } = project(JOBS.interrupted)
    const fuzz = async () =>
      v.parse(
        fuzzJsonSchema,
        JSON.parse((await locksim('fuzz ./count.sim.mjs --runs 8 --seed 0 --out kept --json')).out),
      )
    const first = await fuzz()
    expect(first.coverage[0]).toMatchObject({ dataServers: ['redis'], sweep: { unjudged: 0 } })
    expect(first.coverage[0]?.jobs?.begun).toBeGreaterThan(8)
    expect(await fuzz()).toEqual(first)
    expect((await locksim(`${CHECK} --html pages`)).code).toBe(1)
    edit(JOBS.interrupted, ACCEPTING)
    const { exitCode, locks } = v.parse(
      checkJsonSchema,
      JSON.parse((await locksim(`${CHECK} --json`)).out),
    )
    expect([exitCode, locks[0]?.operation?.found[0]?.accepted]).toEqual([0, true])
  })
})

describe('the matchers on an operation', () => {
  it('fail with the story of the sweep, unless the failure is accepted', async () => {
    const [correct, wrong] = [await load(JOBS.correct), await load(JOBS.interrupted)]
    expect(correct).toHold('invariant', FEW)
    expect(correct).toHold('progress', FEW)
    expect(await load(JOBS.interrupted, ACCEPTING)).toHold('invariant', FEW)
    const story = /returned,\s+\d\s+counted[^]*your data go wrong[^]*systematic\s+run/
    expect(() => expect(wrong).toHold('invariant', FEW)).toThrow(story)
    expect(() => expect(wrong).toBeNoWorseThan(correct, FEW)).toThrow(story)
  })

  it('name an invariant that forgets unknown outcomes before the story', async () => {
    const forgetful = await load(`${JOBS.correct}; await redis.get('other')`, {
      check: 'ok === sum',
    })
    expect(() => expect(forgetful).toHold('invariant', FEW)).toThrow(
      /^\? the invariant may be wrong/,
    )
  })
})
