/** What reports say of violations that decide and of those that do not, and how they conclude. */

import { describe, expect, it } from 'vitest'
import type { GuaranteeName, Verdict, VerdictName } from '#checkers'
import type { LockCheck } from '../../commands/check/lock-task.ts'
import { parsePlan, PLAN_FORMAT } from '../../engine/plan/plan.ts'
import { outcomeOf } from '../../engine/run/outcome.ts'
import type { ExitCode } from '../../engine/run/outcome.ts'
import { difference } from '../../commands/check/differences.ts'
import { checkLine } from './check-text.ts'
import { conclusion, conclusionText } from './conclusion.ts'
import type { ConclusionInput } from './conclusion.ts'
import { plainPaint, plainStyle } from './style.ts'
import { proofs, verdictTable } from './verdict-lines.ts'

const algorithm = { name: 'my-lock', claims: [{ guarantee: 'ownership' }] }
const plan = parsePlan({ format: PLAN_FORMAT, algorithm: 'redlock' })

const verdict = (guarantee: GuaranteeName, said: VerdictName): Verdict => ({
  guarantee,
  verdict: said,
  evidence: '',
  measures: {},
  ...(said === 'violated' ? { witness: { events: [], proof: [`proof of ${guarantee}`] } } : {}),
})

const concluded = (...verdicts: readonly Verdict[]): string => {
  const outcome = outcomeOf(algorithm, { plan, verdicts, landed: [] })
  return conclusion({ name: algorithm.name, outcome }, plainStyle).replace(/\s+/g, ' ').trim()
}

describe('a conclusion', () => {
  const held = verdict('ownership', 'held')

  it('names what decided', () => {
    expect(concluded(verdict('ownership', 'violated'), verdict('fairness', 'violated'))).toBe(
      '✗ my-lock violated ownership',
    )
  })

  it('is a success only where nothing was violated', () => {
    expect(concluded(held)).toBe('✓ held in this run (evidence, not proof)')
    expect(concluded(held, verdict('fairness', 'violated'))).toBe(
      '~ fairness (a waiter is overtaken) was violated, but my-lock does not claim that guarantee',
    )
    expect(
      concluded(held, verdict('exclusion/belief', 'violated'), verdict('fairness', 'violated')),
    ).toBe(
      '~ exclusion/belief (too many holders) and fairness (a waiter is overtaken) were violated, but my-lock does not claim them',
    )
  })

  it('does not say that nothing was violated where something was', () => {
    const untested = verdict('ownership', 'untested')
    expect(concluded(untested)).toBe(
      '? no violation, but this run is inconclusive: ownership is untested',
    )
    expect(concluded(untested, verdict('fairness', 'violated'))).toBe(
      '? fairness (a waiter is overtaken) was violated, but my-lock does not claim that guarantee; apart from that, this run is inconclusive: ownership is untested',
    )
  })

  it('names everything that was violated, and every doubt', () => {
    const both = [verdict('ownership', 'violated'), verdict('exclusion/effect', 'violated')]
    expect(concluded(...both)).toBe('✗ my-lock violated ownership, exclusion/effect')
    const doubts = [verdict('ownership', 'untested'), verdict('exclusion/effect', 'inconclusive')]
    expect(concluded(...doubts)).toContain(
      'ownership is untested; exclusion/effect is inconclusive',
    )
  })

  it('says whether it is about one run or many, and about which guarantee', () => {
    const text = (exitCode: ExitCode, fields: Partial<ConclusionInput> = {}): string => {
      const outcome = { exitCode, broken: [], undocumented: [], whyInconclusive: ['a doubt'] }
      return conclusionText({ name: 'my-lock', outcome, ...fields })
    }
    const many = { many: true }
    expect(text(0, { guarantee: 'fairness' })).toMatch(/^fairness held in this run /)
    expect(text(0, many)).toMatch(/^held in these runs /)
    expect(text(4, many)).toBe('no violation, but these runs are inconclusive: a doubt')
    for (const exitCode of [2, 3] as const) {
      expect(text(exitCode)).toMatch(/^the code of my-lock failed, so that this run says little /)
      expect(text(exitCode, many)).toMatch(/ these runs say little /)
    }
  })
})

describe('verdicts', () => {
  const paint = { ...plainPaint, bad: (text: string) => `!${text}`, warn: (text: string) => text }
  const style = { ...plainStyle, paint }
  const verdicts = [verdict('exclusion/belief', 'violated'), verdict('ownership', 'violated')]

  it('mark as deciding what decides, and nothing else', () => {
    const table = verdictTable({ algorithm, verdicts }, style)
    expect(table).toMatch(/^✗ exclusion\/belief /m)
    expect(table).toMatch(/^!✗ ownership \* /m)
    const asked = verdictTable({ algorithm, verdicts, asked: 'exclusion/belief' }, style)
    expect(asked).toMatch(/^!✗ exclusion\/belief /m)
  })

  it('are proved in this order: first what decides', () => {
    const told = proofs({ algorithm, verdicts }, plainStyle)
    expect(told.indexOf('proof of ownership')).toBeLessThan(told.indexOf('proof of exclusion'))
  })
})

describe('the line of a check', () => {
  const check: LockCheck = {
    algorithm: 'my-lock',
    budget: { seed: 0, runs: 5, parameters: {}, service: {} },
    files: [],
    verdicts: { 'exclusion/effect': 'held' },
    recorded: undefined,
    recordPath: undefined,
    edits: [],
    differences: [],
    notes: [],
    update: undefined,
  }
  const lineOf = (fields: Partial<LockCheck>): string =>
    checkLine({ ...check, ...fields }, ['my-lock'], { ...plainStyle, columns: 100 }).trimEnd()

  it('says that a lock held only where nothing was violated', () => {
    expect(lineOf({})).toBe('✓  my-lock  held: 0 counterexamples, 5 random runs')
    const verdicts = { ...check.verdicts, fairness: 'violated' } as const
    expect(lineOf({ verdicts })).toBe(
      '~  my-lock  violated, but not claimed: fairness; checked: 0 counterexamples, 5 random runs',
    )
    expect(lineOf({ verdicts, recorded: verdicts })).toContain('✓  my-lock  as recorded')
  })

  it('speaks of differences only if there is a record to differ from', () => {
    const differences = [difference('untested', 'fencing', 'fencing should hold')]
    expect(lineOf({ differences })).toContain('my-lock  1 problem; checked: 0 counterexamples')
    expect(lineOf({ differences, recorded: check.verdicts })).toContain(
      'my-lock  1 difference from the record; checked: 0 counterexamples',
    )
  })
})
