/** Every built-in lock under every scenario. Each run is answered once, and all tests of its reports read that answer. */

import { afterAll, describe, expect, it } from 'vitest'
import { algorithms, isPeers } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { titleOf } from '#checkers'
import { answerRun, withAnswer } from '../../runs/explain/answer/run-answer.ts'
import { planFor } from '../../runs/plans/random/request.ts'
import { runPageOf } from '../../runs/commands/play/run-page.ts'
import type { RunPage } from '../../runs/commands/play/run-page.ts'
import { repeatLine } from '../../runs/engine/plan/repeat.ts'
import { dataText, pageText } from '../../runs/output/html/page-text.ts'
import { runBrief } from '../../runs/output/text/run-brief.ts'
import { runReport } from '../../runs/output/text/run-report.ts'
import { asciiGlyphs, plainStyle, unicodeGlyphs } from '../../runs/output/text/style.ts'
import { runTimeline } from '../../runs/output/text/timeline.ts'
import { mainViolation, outcomeOf } from '../../runs/engine/run/outcome.ts'
import { run, Runner } from '../../runs/engine/runner/runner.ts'
import { scenarios } from '../../runs/plans/scenarios/index.ts'
import { highlightsOf } from '../../runs/explain/story/highlights.ts'
import { storyOf } from '../../runs/explain/story/story.ts'
import { describePages } from '../support/helpers/pages.ts'
import { belowVerdicts, unwrapped } from '../support/helpers/report-parts.ts'
import { randomRuns } from '../support/runner/search/random-runs.ts'
import { repairIn, repairLine } from './repair-line.ts'

/** A terminal of 24 lines, with one for the prompt. */
const LINES_MAX = 23

/** No row of a cause and no price is dropped to fit the screen, so these take a few lines more. */
const LONGER_TIMELINES = [
  'redis-setnx-published under client-clock-back',
  ...['client-clock-back', 'vm-suspend', 'late-reply'].map(
    (scenario) => `redis-setnx-getset-published under ${scenario}`,
  ),
  ...['db-for-update', 'mysql-get-lock', 'postgres-advisory'].map(
    (lock) => `${lock} under late-write`,
  ),
  ...[
    'db-insert',
    'db-insert-blocking',
    'db-insert-reentrant',
    'db-queue',
    'redis-blind-delete',
    'redis-queue',
    'redis-semaphore',
    'redis-set-px',
    'redis-setnx-expire',
    'redis-setnx-getset',
    'redis-token-list',
    'shedlock',
    'spring-jdbc-lock',
    'spring-redis-lock',
  ].map((lock) => `${lock} under failover`),
  ...algorithms.filter(isPeers).map(({ name }) => `${name} under rolling-deploy`),
]

const answerAll = (lock: AnyAlgorithm) =>
  scenarios.flatMap(({ name: scenario }) => {
    const plan = planFor(lock, { scenario })
    if ('skip' in plan) return []
    const { result, events } = new Runner(lock).run(plan, 'trace')
    const story = storyOf({ ...result, events })
    const repeat = repeatLine(plan, { scenario })
    const input = withAnswer({ ...result, events, story, repeat, docs: 'docs/' })
    return {
      what: `${lock.name} under ${scenario}`,
      input,
      brief: runBrief(input, plainStyle),
      timeline: runTimeline(input, plainStyle),
      page: runPageOf(input, { repeat }),
    }
  })

type Reports = ReturnType<typeof answerAll>[number]

const answered = new Map<AnyAlgorithm, readonly Reports[]>()
afterAll(() => answered.clear())

const reportsOf = (lock: AnyAlgorithm): readonly Reports[] => {
  const reports = answered.get(lock) ?? answerAll(lock)
  answered.set(lock, reports)
  return reports
}

const violationsOf = (lock: AnyAlgorithm) =>
  reportsOf(lock).filter(({ input }) => input.story.clashes.length > 0)

/** The violations whose repair names options, with these. */
const advisedOf = (lock: AnyAlgorithm) =>
  violationsOf(lock).flatMap(({ what, input, brief }) => {
    const fix = /^fix: ([^]*?)^(?:price|try|more):/m.exec(brief)?.[1]?.replaceAll(/\s+/g, ' ') ?? ''
    const settings = [...fix.matchAll(/--set (\S+)/g)].map(([, setting = '']) => setting)
    const store = fix.includes('--fencing all') ? ({ fencing: 'all' } as const) : undefined
    return settings.length > 0 || store ? { what, input, options: { settings, ...store } } : []
  })

const linesOf = (text: string): readonly string[] => text.trimEnd().split('\n')

/** How many lines of the terminal a text takes: it breaks long ones. */
const heightOf = (text: string): number =>
  linesOf(text).reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / 80)), 0)

/** The steps of a defect are all needed. */
const canDropSteps = ({ answer }: Reports['input']): boolean =>
  answer.findings[0]?.evidence === undefined

describe.each(algorithms)('under each scenario, $name', (lock) => {
  it('has the same repair in every report', () => {
    expect(reportsOf(lock).length).toBeGreaterThan(3)
    for (const { what, input, brief, timeline, page } of reportsOf(lock)) {
      const repair = repairLine(page.picture.advice)
      const printed = [brief, timeline, runReport(input, plainStyle)].map(repairIn)
      expect([what, ...printed]).toEqual([what, repair, repair, repair])
    }
  })

  describe('has a brief report of a violation that', () => {
    it('fits a terminal of 80 columns and 24 lines below its verdicts, unless the cause needs more steps', () => {
      for (const { what, brief } of violationsOf(lock).filter(({ input }) => canDropSteps(input)))
        expect([what, heightOf(belowVerdicts(brief)) > LINES_MAX]).toEqual([what, false])
    })

    it('has a headline of one sentence, whose sign is that of the exit code', () => {
      const signs = { 0: '~', 1: '✗|⊘|✗⊘', 2: '!', 3: '!', 4: '\\?' } as const
      for (const { input, brief } of violationsOf(lock)) {
        const { exitCode } = answerRun(input, { effort: 'defects' })
        const isSaved = exitCode === 1 && brief.includes('Fencing kept the data safe')
        // The built-in peers fail only outside their assumptions.
        const [verb, rest] = isPeers(lock)
          ? ['assumes', /[^.]+\. If [^.]+\. It does not claim to tolerate that/]
          : [
              'violates',
              /[^:]+(?:: without any fault, |: .*; this also happens without any fault|: .*; then |: .* This is a defect)/,
            ]
        expect(brief).toMatch(
          new RegExp(`^(?:${isSaved ? '!' : signs[exitCode]}) ${lock.name} ${verb} `, 'm'),
        )
        expect(unwrapped(brief)).toMatch(new RegExp(` ${verb} ${rest.source}`))
      }
    })

    it('names every violated guarantee', () => {
      for (const { input, brief } of violationsOf(lock))
        for (const { guarantee } of input.story.clashes) expect(brief).toContain(titleOf(guarantee))
    })

    it('gives options that prevent the violation, where it names any', () => {
      const useless = advisedOf(lock).filter(({ input, options }) => {
        const plan = planFor(lock, { plan: input.plan, ...options })
        const verdicts = 'skip' in plan ? [] : run(plan).verdicts
        const verdictOn = (name: string) =>
          verdicts.find(({ guarantee }) => guarantee === name)?.verdict
        const main = mainViolation(outcomeOf(input.setup.lock, input))
        if (main?.guarantee === 'once') return verdictOn('once') !== 'held'
        return !['held', 'untested'].includes(verdictOn('exclusion/effect') ?? '')
      })
      expect(useless.map(({ what }) => what)).toEqual([])
    })
  })

  describe('has highlights that', () => {
    it('keep every clashing event, however few rows there may be', () => {
      for (const {
        what,
        input: { story },
      } of violationsOf(lock)) {
        for (const { guarantee, events } of story.clashes) {
          const kept = highlightsOf(story, guarantee, 1).rows.flatMap((row) => row.events)
          const told = story.rows.flatMap((row) => row.events).filter((one) => events.includes(one))
          expect([what, kept]).toEqual([what, expect.arrayContaining(told)])
        }
      }
    })

    it('are in the order of the run, and more than asked for only to keep the clash and its cause', () => {
      for (const { input } of violationsOf(lock)) {
        const { rows } = highlightsOf(input.story, undefined, 6)
        const needed = highlightsOf(input.story, undefined, 0).rows
        expect(rows.length).toBeLessThanOrEqual(Math.max(6, needed.length))
        expect(rows).toEqual(rows.toSorted((one, other) => one.atMs - other.atMs))
      }
    })
  })

  describe('has a timeline that', () => {
    it.each([50, 80])('has no line that is longer than a page of %i columns', (columns) => {
      for (const { what, input, timeline } of reportsOf(lock)) {
        const text =
          columns === plainStyle.columns ? timeline : runTimeline(input, { ...plainStyle, columns })
        // Commands are not wrapped, so that they can be copied.
        const longer = linesOf(text).filter(
          (line) => line.length > columns && !/^(?:try|again): +npx/.test(line),
        )
        expect([what, longer]).toEqual([what, []])
      }
    })

    it('fits a terminal of 24 lines below its verdicts', () => {
      const longer = reportsOf(lock)
        .filter(({ timeline }) => linesOf(belowVerdicts(timeline)).length > LINES_MAX)
        .map(({ what }) => what)
      expect(longer.filter((what) => !LONGER_TIMELINES.includes(what))).toEqual([])
    })

    it('is drawn in ASCII where a terminal supports only that', () => {
      const drawn = Object.values(unicodeGlyphs).filter((glyph) => /\P{ASCII}/u.test(glyph))
      for (const { what, input } of reportsOf(lock)) {
        const text = runTimeline(input, { ...plainStyle, glyphs: asciiGlyphs })
        expect([what, drawn.filter((glyph) => text.includes(glyph))]).toEqual([what, []])
      }
    })
  })
})

it('many of these runs violate something, and many locks get options against that', () => {
  expect(algorithms.flatMap(reportsOf).length).toBeGreaterThan(350)
  expect(algorithms.flatMap(violationsOf).length).toBeGreaterThan(200)
  expect(algorithms.filter((lock) => advisedOf(lock).length > 0).length).toBeGreaterThan(7)
})

/** Runs the script of a page again for each of these data, and tells which get a chart. They are hidden, because layout takes most of the time. */
const redrawing = (script: string, pages: readonly RunPage[]): string =>
  `${JSON.stringify(pages.map(dataText))}.map((data) => {
    'use strict'
    document.querySelector('#data').textContent = data
    document.querySelector('#page').outerHTML = '<main id="page" style="display: none"></main>'
    { ${script} }
    return document.querySelector('svg.chart') !== null
  })`

/** The locks of a service share a tab, because opening one takes longer than the pages of a lock. */
const serviceOf = ({ needs }: AnyAlgorithm): string => Object.keys(needs)[0] ?? 'no service'

/** In CI, the locks share the scenarios among them. The search draws all pages. */
const PAGES_OF_A_LOCK = randomRuns({ ci: 3, search: scenarios.length })

describePages('the page of each scenario', (browser) => {
  it.each([...new Set(algorithms.map(serviceOf))])(
    'is drawn for the locks on %s, without an error in the console',
    async (service) => {
      // One page of each lock is laid out, but little of it is painted.
      const tab = await browser.open('', '', { viewport: { width: 1280, height: 16 } })
      for (const lock of algorithms.filter((one) => serviceOf(one) === service)) {
        const all = reportsOf(lock).map(({ page }) => page)
        const first = algorithms.indexOf(lock) % all.length
        const pages = [...all.slice(first), ...all.slice(0, first)].slice(0, PAGES_OF_A_LOCK)
        await tab.setContent(pageText(pages[0] as RunPage))
        const script = await tab.evaluate<string>(
          "document.querySelector('[type=module]').textContent",
        )
        const charts = await tab.evaluate(redrawing(script, pages))
        expect([lock.name, charts, ...browser.problems]).toEqual([lock.name, pages.map(() => true)])
      }
    },
  )
})
