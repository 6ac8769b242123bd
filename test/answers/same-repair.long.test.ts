/** Every output prints the same answer: a run or a campaign has one repair, in all formats. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { algorithms } from '#algorithms'
import { isDefect } from '../../runs/engine/endings/endings.ts'
import { answerRun } from '../../runs/explain/answer/run-answer.ts'
import type { RunPage } from '../../runs/commands/play/run-page.ts'
import { EVENTS_MAX } from '../../runs/commands/play/limits.ts'
import { playRun } from '../../runs/commands/play/play-run.ts'
import { formatRun } from '../../runs/api/format-run.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { planScenario, scenarios } from '../../runs/plans/scenarios/index.ts'
import { commandIn } from '../support/helpers/command-in.ts'
import { locksim } from '../support/helpers/on-a-page.ts'
import { randomRuns } from '../support/runner/search/random-runs.ts'
import { repairIn, repairLine } from './repair-line.ts'

/** One lock of each kind goes through the commands, under a scenario that it fails. `scenario-reports.long.test.ts` compares the outputs of all locks on data. */
const FIXED_CASES = [
  ['redlock', 'gc-pause'],
  ['redis-setnx-expire', 'late-reply'],
  ['shedlock', 'gc-pause'],
  ['two-phase-commit', 'coordinator-crash'],
]

const FILES = {
  'leaky.sim.mjs': `import { Redis } from 'ioredis'
const redis = new Redis()
export const acquire = (name) => redis.set(name, '1', 'PX', 10_000, 'NX')
export const release = () => redis.del('lock')`,
}

const pictureIn = (path: string) => {
  const [, data = ''] = /id="data">([^<]*)/.exec(readFileSync(path, 'utf8')) ?? []
  return (JSON.parse(data) as RunPage).picture
}

interface Project {
  readonly folder: string
  readonly locksim: typeof locksim | ReturnType<typeof commandIn>['locksim']
}

/** Checks all outputs of one run, and returns its repair. Without one, the JSON has the rule that is broken. */
const repairOf = async (
  { folder, locksim: command }: Project,
  words: readonly string[],
  brokenRule?: () => string | undefined,
) => {
  const [html, trace] = [join(folder, 'run.html'), join(folder, 'run.jsonl')]
  const brief = await command([...words, '--html', html, '--trace', trace])
  const repair = repairIn(brief.out)
  expect(repairLine(pictureIn(html).advice)).toBe(repair)
  for (const format of [['--full'], ['--format', 'timeline']]) {
    const { code, out } = await command([...words, ...format])
    expect([code, repairIn(out)]).toEqual([brief.code, repair])
  }
  // The JSON has only the repairs of defects and limits, and `show` has no lock to run.
  const json = JSON.parse((await command([...words, '--json'])).out)
  const fix = json.ending && (repair ?? brokenRule?.())
  expect([json.exitCode, repairLine(json.fix)]).toEqual([brief.code, fix])
  const shown = await command(['show', trace, '--html', html])
  expect([shown.code, repairIn(shown.out), pictureIn(html).advice]).toEqual([
    0,
    undefined,
    undefined,
  ])
  expect(shown.out.split(' ', 1)).toEqual(brief.out.split(' ', 1))
  return repair
}

describe('one run', () => {
  const cases = algorithms.flatMap((lock) =>
    scenarios.flatMap((scenario) => {
      const plan = planScenario(scenario, lock, 0)
      return 'skip' in plan ? [] : [[lock.name, scenario.name, plan] as const]
    }),
  )

  const expectOneRepair = async (...[lock, scenario, plan]: (typeof cases)[number]) => {
    const project = { ...commandIn({}), locksim }
    const result = run(plan)
    const brokenRule = () => answerRun(result).findings[0]?.ending?.breach?.demand
    const repair = await repairOf(project, ['run', lock, '--scenario', scenario], brokenRule)
    expect(repairIn(formatRun(result))).toBe(repair)
    // The playground refuses larger runs.
    if (result.events > EVENTS_MAX) return
    expect(repairLine(playRun({ plan }).picture.advice)).toBe(repair)
  }

  it.each(FIXED_CASES)('of %s under %s has one repair in every output', (lock, scenario) =>
    expectOneRepair(
      ...(cases.find((one) => one[0] === lock && one[1] === scenario) as (typeof cases)[number]),
    ),
  )

  it('of a random lock and scenario has one repair in every output', () =>
    fc.assert(
      fc.asyncProperty(fc.constantFrom(...cases), (one) => expectOneRepair(...one)),
      { numRuns: randomRuns({ ci: 3, search: 100 }) },
    ))

  it.each([
    ['redis-set-px', 'crash-restart', 'appendfsync always'],
    ['postgres-advisory', 'crash-restart', 'fencing tokens'],
    ['redlock', 'clock-jump', 'use a lock that has them'],
    ['./leaky.sim.mjs', 'crash-restart', 'appendfsync always'],
  ] as const)('of %s under %s has the repair that was tried: %s', async (lock, scenario, words) => {
    expect(await repairOf(commandIn(FILES), ['run', lock, '--scenario', scenario])).toContain(words)
  })

  it('without a known repair has none in its reports, and the broken rule in its JSON', async () => {
    const words = ['run', 'no-lock', '--scenario', 'calm']
    const rule = 'acquire may succeed only if it has taken a free lock'
    expect(await repairOf(commandIn({}), words, () => rule)).toBeUndefined()
  })

  it('keeps its exit code in its trace, if only a defect makes it 1', async () => {
    const trace = join(commandIn({}).folder, 'run.jsonl')
    const ran = await locksim(`run consul-session-published --scenario vm-suspend --trace ${trace}`)
    const shown = JSON.parse((await locksim(['show', trace, '--json'])).out)
    expect([ran.code, shown.exitCode, (await locksim(['replay', trace])).code]).toEqual([1, 1, 1])
  })

  it('gives programs its repair, too', async () => {
    const { out } = await locksim('run redis-set-px --scenario crash-restart --json')
    expect(JSON.parse(out)).toMatchObject({
      ending: { name: 'forgets' },
      fix: { options: '--service persistence=always' },
    })
  })
})

describe('a campaign', () => {
  it.each(['redlock', 'shedlock', './leaky.sim.mjs'])(
    'of %s has the same repairs in text, JSON and pages',
    async (lock) => {
      const { folder, locksim: inProject } = commandIn(FILES)
      const pages = join(folder, 'pages')
      const words = ['fuzz', lock, '--runs', '60']
      const { found } = JSON.parse((await inProject([...words, '--json', '--html', pages])).out)
      const { text } = await inProject([...words, '--full'])
      const pictures = readdirSync(pages).flatMap((name) =>
        name === 'index.html' ? [] : pictureIn(join(pages, name)),
      )
      const repaired = found.filter((one: { fix: unknown }) => one.fix !== null)
      expect(repaired.length).toBeGreaterThan(1)
      // The first screen gives limits only a few words each.
      const first = isDefect(found[0].ending.name) ? repairLine(found[0].fix) : undefined
      expect(repairIn((await inProject(words)).out)).toBe(first)
      for (const { fix, hash } of repaired) {
        expect(text).toContain(repairLine(fix))
        const own = pictures.filter((one) => one.hash === hash)
        expect(own.map(({ advice }) => repairLine(advice))).toContain(repairLine(fix))
      }
    },
  )
})
