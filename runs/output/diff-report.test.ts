/** The reports of a comparison with several differences. */

import { describe, expect, it } from 'vitest'
import { defineAlgorithm } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { myLock } from '../../test/examples/my-lock.ts'
import type { FoundDifference } from '../commands/diff/diff-tasks.ts'
import type { DiffResult } from '../commands/diff/diff-versions.ts'
import type { Side } from '../commands/diff/compare.ts'
import { addRun, emptySum } from '../commands/fuzz/sum.ts'
import type { CampaignSum } from '../commands/fuzz/sum.ts'
import { parsePlan } from '../engine/plan/plan.ts'
import { run, Runner } from '../engine/runner/runner.ts'
import { planScenario, scenarioNamed } from '../plans/scenarios/index.ts'
import { counterexampleOf } from '../explain/shrink/explain.ts'
import { runForFailure } from '../explain/story/failure-runs.ts'
import { diffGithub } from './ci/diff-github.ts'
import { diffSummary } from './diff-report.ts'
import type { DiffReportInput } from './diff-report.ts'
import { diffJson } from './json/diff-json.ts'
import { diffMarkdown } from './markdown/diff-markdown.ts'
import { diffReport } from './text/diff-text.ts'
import { plainStyle } from './text/style.ts'

const careless = defineAlgorithm({
  ...myLock,
  *release(me) {
    yield* me.services.redis.primary.del(me.lock)
    return 'ok'
  },
})
const versions = { before: myLock, after: careless } as const

const planOf = (scenario: string, algorithm: AnyAlgorithm) => {
  const plan = planScenario(scenarioNamed(scenario), algorithm, 0)
  if ('skip' in plan) throw new Error(plan.skip)
  return plan
}

/** A difference in which this version violates the guarantee under a scenario. */
const difference = (failing: Side, guarantee: GuaranteeName, scenario: string): FoundDifference => {
  const algorithm = versions[failing]
  const plan = planOf(scenario, algorithm)
  const counterexample = counterexampleOf({
    runner: new Runner(algorithm),
    guarantee,
    plan,
    minimal: true,
  })
  return { failing, guarantee, counterexample, byName: false, similar: { runs: 300, violated: 90 } }
}

const sumOf = (algorithm: AnyAlgorithm): CampaignSum => {
  const sum = emptySum()
  const plan = planOf('pause', algorithm)
  addRun(sum, 0, plan, run(plan, { algorithm }))
  return sum
}

const failureOf = (one: FoundDifference) =>
  runForFailure(versions[one.failing], parsePlan(one.counterexample.plan), one)!

const inputOf = (
  found: readonly FoundDifference[],
  more: Partial<DiffReportInput> = {},
): DiffReportInput => {
  const sums = { before: sumOf(myLock), after: sumOf(careless) }
  const result: DiffResult = {
    versions,
    guarantee: undefined,

    seed: 0,
    runs: 1_000,
    sums,
    found,
    changes: [],
    tokens: undefined,
    undecided: [],
    profileChanges: [],
    preparedLeftOut: 0,
    stopped: 'runs',
  }
  return {
    result,
    names: { before: 'main', after: './my-lock.ts' },
    references: { after: './my-lock.ts' },
    isUnchanged: false,
    failures: new Map(
      result.found.map((one) => [
        one,
        {
          ...failureOf(one),
          command: one.failing === 'after' ? 'npx locksim replay a.json' : undefined,
        },
      ]),
    ),
    repeat: 'npx locksim diff main ./my-lock.ts',
    ...more,
  }
}

const text = (input: DiffReportInput, full = false): string =>
  diffReport({ ...input, full, docs: 'docs/' }, plainStyle)

const unwrapped = (report: string): string => report.replaceAll(/\s+/g, ' ')

const paused = difference('after', 'exclusion/effect', 'pause')
const slow = difference('after', 'ownership', 'slow-holder')
const repaired = difference('before', 'lost-update', 'pause')

describe('the report of a comparison', () => {
  it('shows the story of the difference with the fewest faults, and the others in a line', () => {
    const report = text(inputOf([paused, slow, repaired]))
    expect(unwrapped(report)).toContain(`✗ ${failureOf(slow).headline}`)
    expect(report.match(/^steps: /gm)).toHaveLength(1)
    expect(unwrapped(report)).toContain(`also new: ✗ ${failureOf(paused).headline}`)
    expect(unwrapped(report)).toContain(
      `no longer found: ✓ the old version’s lost-update violation: ${repaired.counterexample.sentence}`,
    )
    expect(unwrapped(report)).toContain(
      '✗ my-lock is worse than main: it violates ownership and mutual exclusion',
    )
  })

  it('shows every story in full', () => {
    const report = text(inputOf([paused, slow, repaired]), true)
    expect(report.match(/^steps: /gm)).toHaveLength(3)
    // No command can load the old version.
    expect(report.match(/^show:/gm)).toHaveLength(2)
  })

  it('names the allowed wait of a liveness violation if it is shorter than usual', () => {
    const plan = parsePlan({
      ...planOf('calm', myLock),
      faults: [{ kind: 'message', at: 0, from: 'redis', to: 'client-1', action: 'lose' }],
      clients: 1,
      progressWithinMs: 5_000,
    })
    const [runner, guarantee] = [new Runner(myLock), 'deadlock-freedom'] as const
    const counterexample = counterexampleOf({ runner, guarantee, plan, minimal: true })
    const input = inputOf([{ ...repaired, guarantee, counterexample }])
    for (const report of [text(input), text(input, true), diffMarkdown(input)])
      expect(unwrapped(report)).toContain('this run allows a wait of only 5 s')
    expect(text(inputOf([repaired]), true)).not.toContain('allows a wait')
  })

  it('names what both versions violate, so that "no worse" does not look like "held"', () => {
    const report = text(inputOf([]))
    expect(unwrapped(report)).toContain('both versions violate mutual exclusion')
    expect(report).toContain('✓ my-lock is no worse than main in these runs (evidence, not proof)')
    expect(diffJson(inputOf([])).violatedByBoth).toEqual(['exclusion/effect'])
  })

  it('does not say that the new version is no worse if its own code failed, or little was tested', () => {
    const input = inputOf([])
    const { before } = input.result.sums
    const withAfter = (after: CampaignSum): DiffReportInput => ({
      ...input,
      result: { ...input.result, sums: { before, after } },
    })
    const error = { run: 1, seed: 7, message: 'threw TypeError: no such key' }
    const failed = { ...sumOf(careless), errors: 1, firstErrors: [error] }
    expect(diffSummary(withAfter(failed))).toMatchObject({
      exitCode: 2,
      sign: 'failed',
      conclusion:
        'failed in its own code, unlike main, first with seed 7: threw TypeError: no such key',
    })
    expect(diffSummary(withAfter(emptySum()))).toMatchObject({ exitCode: 4, sign: 'unsure' })
    const undecided = { ...input, result: { ...input.result, undecided: ['ownership'] as const } }
    expect(diffSummary(undecided)).toMatchObject({ exitCode: 4, sign: 'unsure' })
  })

  it('is an annotation for each difference', () => {
    const lines = diffGithub(inputOf([paused, slow, repaired]))
      .trimEnd()
      .split('\n')
    expect(lines.map((line) => /title=(.+?)%3A/.exec(line)?.[1])).toEqual([
      'ownership',
      'mutual exclusion',
    ])
  })
})

describe('the comment for a pull request', () => {
  it('has a diagram for each difference, folded after the first', () => {
    const comment = diffMarkdown(inputOf([paused, slow, repaired]))
    expect(comment).toMatch(
      /^<!-- locksim diff \.\/my-lock\.ts -->\n✗ `\.\/my-lock\.ts` is worse than main/,
    )
    expect(comment.match(/```mermaid\nsequenceDiagram\n/g)).toHaveLength(2)
    expect(comment.match(/^<details>$/gm)).toHaveLength(
      comment.match(/^<\/details>$/gm)?.length ?? 0,
    )
    expect(comment).toContain(`- lost-update: `)
  })

  it('contains no markup, link or mention from a lock or a name', () => {
    const hostile = '</details><img src=x> [a](http://b.c) @everyone www.d.e `f` ```\n# g'
    const found = {
      ...slow,
      counterexample: { ...slow.counterexample, sentence: hostile },
    }
    const names = { before: hostile, after: `a\`b --> ${hostile}` }
    const comment = diffMarkdown(inputOf([found], { names }))
    const [mark, ...lines] = comment.split('\n')
    const prose = lines
      .join('\n')
      .replaceAll(/^(`{3,})[^]*?^\1$/gm, '')
      .replaceAll(/(?<!`)(`+)(?!`).*?(?<!`)\1(?!`)/g, '')
    expect(prose).not.toMatch(/<img|\]\(|@\w|http:\/|www\.\w|^# g/m)
    expect(mark).toMatch(/^<!-- locksim diff [^>]* -->$/)
  })
})
