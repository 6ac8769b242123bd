/** A failure has the same headline in every command, and each event that the headline names is among its steps. */

import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import {
  algorithmNamed,
  counterexampleOf,
  drawPlan,
  formatRun,
  loadAlgorithms,
  parsePlan,
  run,
} from 'locksim'
import type { GuaranteeName, RunResult } from 'locksim'
import 'locksim/vitest'
import { describe, expect, inject, it } from 'vitest'
import { algorithms } from '#algorithms'
import { commandIn } from '../../support/helpers/command-in.ts'
import { headlineIn, partOf } from '../../support/helpers/report-parts.ts'
import { effortInCi, randomRuns } from '../../support/runner/search/random-runs.ts'

const seed = inject('seed')

/** What a headline can say has happened, and the words of the step that shows it. */
const EVENTS: readonly (readonly [RegExp, string])[] = [
  [/(\S+-\d+) was paused for ([\d.]+ \w+)/g, '$1 is paused for $2'],
  [/(\S+-\d+) was suspended for ([\d.]+ \w+)/g, '$1 is suspended for $2'],
  [/(\S+-\d+) crashed/g, '$1 crashes'],
  [/message from (\S+) to (\S+) was (delayed|lost)/g, 'from $1 to $2 is $3'],
  [/(\S+-\d+) was partitioned/g, '$1'],
  [/clock of (\S+) was set/g, 'clock of $1'],
  [/(client-\d+) was granted the lock/g, '$1 gets the lock'],
  [/(client-\d+) had read the store/g, '$1 reads'],
  [/(client-\d+) overwrote/g, '$1'],
  [/that (client-\d+) had written/g, '$1'],
  [/\block of (client-\d+)/g, '$1'],
  [/(client-\d+) (?:works|removes|takes|loses|gets)/g, '$1'],
]

const missingSteps = (report: string): readonly string[] => {
  const [headline = '', steps] = [headlineIn(report), partOf(report, 'steps')]
  return EVENTS.flatMap(([named, step]) =>
    [...headline.matchAll(named)].map(([words]) => words.replace(named, step)),
  ).filter((step) => !steps.includes(step))
}

const withMissingSteps = (reports: readonly string[]) =>
  reports.flatMap((report) => missingSteps(report).map((step) => `no "${step}" in\n${report}`))

const messageOf = (result: RunResult, guarantee: GuaranteeName): string => {
  try {
    expect(result).toHaveHeld(guarantee)
  } catch (error) {
    return (error as Error).message
  }
  return 'it held'
}

describe('a failure in a random plan of a built-in lock', () => {
  it('has one headline in run, replay, shrink and a matcher, and the steps contain what it names', async () => {
    const { folder, locksim } = commandIn({})
    const plans = fc
      .tuple(fc.constantFrom(...algorithms.map(({ name }) => name)), fc.nat(100_000))
      .map(([name, planSeed]) => drawPlan(algorithmNamed(name), planSeed))
    const property = fc.asyncProperty(fc.noShrink(plans), async (plan) => {
      const result = run(plan)
      const violated = result.verdicts.filter(({ verdict }) => verdict === 'violated')
      fc.pre(violated.length > 0)
      expect(withMissingSteps([formatRun(result)])).toEqual([])
      const { guarantee } = violated[plan.seed % violated.length]!
      writeFileSync(join(folder, 'plan.json'), JSON.stringify(plan))
      const asked = ` --guarantee ${guarantee}`
      const shrunk = await locksim(`shrink plan.json --save small.json${asked}`)
      const small = parsePlan(JSON.parse(readFileSync(join(folder, 'small.json'), 'utf8')))
      const algorithm = algorithmNamed(plan.algorithm)
      const saved = counterexampleOf({ algorithm, plan: small, guarantee, minimal: true })
      writeFileSync(join(folder, 'saved.json'), JSON.stringify(saved))
      const reports = [
        shrunk.out,
        (await locksim(`replay saved.json${asked}`)).out,
        (await locksim(`run --plan small.json${asked}`)).out,
        messageOf(run(small), guarantee),
      ]
      expect(headlineIn(shrunk.out)).toMatch(`${plan.algorithm} violates `)
      expect(reports.map(headlineIn)).toEqual(reports.map(() => headlineIn(shrunk.out)))
      expect(withMissingSteps(reports)).toEqual([])
    })
    await fc.assert(property, { seed, numRuns: randomRuns({ ci: 25, search: 150 }) })
  })
})

/** A model, a piece of a line, its replacement, and the step that shows the edit at work. */
const EDITS = [
  ['redlock', 'votes >= quorum', 'votes >= 2', /client-1 has 3 and client-2 has 2/],
  [
    'redis-set-px',
    'me.lock, value, ttlMs)',
    'me.lock, value, ttlMs / 1000)',
    /lock of client-1 expires/,
  ],
  [
    'redis-setnx-getset',
    'Number(old) >= nowMs',
    'Number(old) < nowMs',
    /GET lock \(line \d+\) → 10000/,
  ],
  ['zk-sequential', 'position === 0', 'position <= 1', /GETCHILDREN .* → client-\d\S+, client-\d/],
  [
    'db-insert-sweeper',
    'if (!old.ok) continue',
    'if (!old.ok) return',
    /background process sweeper ends/,
  ],
] as const

describe.each(EDITS)('a copy of %s in which "%s" became "%s"', (model, before, after, step) => {
  it('has one headline in all commands, is minimal, and check and diff show the edit', async () => {
    const { folder, locksim } = commandIn({})
    const git = (...words: string[]) =>
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@b.c', ...words], {
        cwd: folder,
      })
    const few = `--runs 10 --seed ${seed % 1000} --effort ${effortInCi(0)}`
    await locksim(`new mine --from ${model}`)
    await locksim('new --ci ./mine.ts')
    git('init', '--quiet')
    git('add', 'mine.ts')
    git('commit', '--quiet', '--message', 'Copy a model')
    const path = join(folder, 'mine.ts')
    writeFileSync(path, readFileSync(path, 'utf8').replace(before, after))

    const fuzzed = await locksim(`fuzz ./mine.ts ${few}`)
    const [, plan = '', guarantee] = /--plan '(.*)' --guarantee (\S+)/.exec(fuzzed.out) ?? []
    writeFileSync(join(folder, 'plan.json'), plan)
    const file = `plan.json --guarantee ${guarantee}`
    const [checked, compared, replayed, shrunk] = [
      await locksim(`check counterexamples ${few} --trust`),
      await locksim(`diff HEAD ./mine.ts ${few}`),
      await locksim(`replay ${file} --trust`),
      await locksim(`shrink ${file} --trust`),
    ]
    const [algorithm] = await loadAlgorithms([path])
    const reports = [
      ...[fuzzed, checked, compared, replayed, shrunk].map(({ out, err }) => out + err),
      messageOf(
        run(parsePlan(JSON.parse(plan)), { algorithm: algorithm! }),
        guarantee as GuaranteeName,
      ),
    ]

    expect(headlineIn(fuzzed.out)).toMatch(/^mine violates /)
    expect(reports.map(headlineIn)).toEqual(reports.map(() => headlineIn(fuzzed.out)))
    expect(withMissingSteps(reports)).toEqual([])
    for (const report of reports) expect(partOf(report, 'steps')).toMatch(step)
    const [, ...sizes] = /before +(\d+ +\d+) .*\n +after +(\d+ +\d+) /.exec(shrunk.out) ?? []
    expect(sizes).toEqual([expect.any(String), sizes[0]])
    for (const { out } of [checked, compared]) expect(partOf(out, 'edit')).toContain(after)
  })
})
