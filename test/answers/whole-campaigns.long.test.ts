/** A whole campaign for each kind of code, correct and defective. Each runs once, as `fuzz` runs it; all tests of outputs read its result. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as v from 'valibot'
import { describe, expect, it } from 'vitest'
import { askFuzz } from '../../bin/options/ask-fuzz.ts'
import type { FuzzOptions } from '../../bin/options/ask-fuzz.ts'
import { openIndex } from '../../bin/pages/campaign-index.ts'
import { command } from '../../bin/commands/fuzz.ts'
import { COLUMNS_MIN } from '../../bin/terminal/io.ts'
import { printFuzz } from '../../bin/results/print-fuzz.ts'
import type { FinishedFuzz } from '../../bin/results/print-fuzz.ts'
import { fuzzEach } from '../../runs/commands/fuzz/fuzz-campaign.ts'
import type { FuzzResult } from '../../runs/commands/fuzz/fuzz-request.ts'
import { LIMITS } from '../../runs/engine/endings/endings.ts'
import { parsePlan } from '../../runs/engine/plan/plan.ts'
import { fuzzJsonSchema } from '../../runs/output/json/fuzz-json.ts'
import { run } from '../../runs/engine/runner/runner.ts'
import { commandIn } from '../support/helpers/command-in.ts'
import { beyondScreen, onAPage, widest } from '../support/helpers/on-a-page.ts'
import { belowVerdicts } from '../support/helpers/report-parts.ts'
import { typedFor } from '../support/helpers/typed-line.ts'
import { effortInCi } from '../support/runner/search/random-runs.ts'
import { answerIn, referenceIn, unwrapped } from './answer-of.ts'
import { knownLock } from './known/index.ts'
import { mistakesIn } from './mistakes.ts'

const QUEUE = '../../packages/queues/bullmq-sigterm.sim.ts'
const SIGNUP = '../operations/apps/signup.sim.mjs'

/** For the slowest kinds. The others have deeper systematic runs in CI, too. */
const BRIEFLY = `--effort ${effortInCi(0)}`

/** The kind, its code and options, and the exit code once all limits are accepted. */
const CAMPAIGNS = [
  ['a correct model', 'redis-set-px', '--runs 1000', 0],
  ['a defective model', 'redbeat-extend.mjs#published', '--runs 400', 1],
  ['a model that releases on SIGTERM', 'release-on-cancel.mjs#early', '--runs 200', 1],
  ['correct code on Redis', 'renewing.sim.mjs', '--runs 100', 0],
  ['defective code on Redis', 'bare-pexpire.sim.mjs', '--runs 100', 1],
  ['correct code on PostgreSQL', 'pg-rows.sim.mjs#lease', `--runs 60 ${BRIEFLY}`, 0],
  ['defective code on PostgreSQL', 'pg-rows.sim.mjs#deletesAny', `--runs 60 ${BRIEFLY}`, 1],
  ['a correct scheduler', 'schedulers.mjs#keeps', '--runs 200', 0],
  ['a defective scheduler', 'schedulers.mjs#deletes', '--runs 200', 1],
  ['a correct queue worker', `${QUEUE}#graceful`, `--runs 10 --faults stop ${BRIEFLY}`, 0],
  ['a defective queue worker', `${QUEUE}#forced`, `--runs 10 --faults stop ${BRIEFLY}`, 1],
  ['a correct operation', `${SIGNUP}#repaired`, '--runs 20', 0],
  ['a defective operation', `${SIGNUP}#faulty`, '--runs 20', 1],
] as const

const finished = new Map<string, FinishedFuzz>()

const campaignOf = async (lock: string) => {
  if (!finished.has(lock)) {
    const [, , options = ''] = CAMPAIGNS.find(([, name]) => name === lock) ?? []
    const asked = await askFuzz(...typedFor(command, [referenceIn(lock), ...options.split(' ')]))
    finished.set(lock, { ...asked, ended: await fuzzEach(asked.locks, asked.request) })
  }
  const done = finished.get(lock) as FinishedFuzz
  const print = (options: FuzzOptions, changes: Partial<FinishedFuzz> = {}, columns = 80) =>
    onAPage((io) => printFuzz({ ...done, ...changes }, options, io), { columns })
  return { result: done.ended[0] as FuzzResult, print }
}

describe.each(CAMPAIGNS)('the campaign of %s', (_kind, lock, _options, whenAccepted) => {
  it('has the same exit code in each format', async () => {
    const { print } = await campaignOf(lock)
    const [brief, full, json] = [
      await print({}),
      await print({ full: true }),
      await print({ json: true }),
    ]
    expect([full.code, json.code, JSON.parse(json.out).exitCode]).toEqual([
      brief.code,
      brief.code,
      brief.code,
    ])
    expect(brief.err + full.err + json.err).toBe('')
  })

  it(`exits with ${whenAccepted} once all limits are accepted`, async () => {
    const { result, print } = await campaignOf(lock)
    expect((await print({}, { ended: [{ ...result, accepts: LIMITS }] })).code).toBe(whenAccepted)
  })

  it('fits the width of the terminal, except for what is to be copied', async () => {
    const { print } = await campaignOf(lock)
    const text = (await print({})).out + (await print({ full: true })).out
    expect(widest(text)).toBeLessThanOrEqual(80)
  })

  it('prints JSON of its schema, with plans that violate what they are listed for', async () => {
    const { result, print } = await campaignOf(lock)
    const json = JSON.parse((await print({ json: true })).out)
    expect(v.parse(fuzzJsonSchema, json).found).toHaveLength(result.found.length)
    expect(json).toMatchObject({ runs: result.runs, coverage: [{ stopped: 'runs' }] })
    for (const { guarantee, plan, hash } of json.found) {
      const again = run(parsePlan(plan), { algorithm: result.algorithm })
      expect(again.hash).toBe(hash)
      expect(again.verdicts.find((one) => one.guarantee === guarantee)?.verdict).toBe('violated')
    }
  })

  it('writes an index, and a page for each counterexample', async () => {
    const { result, print } = await campaignOf(lock)
    const pages = join(commandIn({}).folder, 'pages')
    expect((await print({}, { index: await openIndex(pages) })).out).toContain('index.html')
    const text = readdirSync(pages)
      .map((name) => readFileSync(join(pages, name), 'utf8'))
      .join()
    expect(
      result.found.filter(({ counterexample }) => !text.includes(counterexample.hash)),
    ).toEqual([])
  })
})

describe('a whole campaign', () => {
  it.each(CAMPAIGNS.filter(([, lock]) => !lock.startsWith('../')))(
    'gives the known answer on %s',
    async (_kind, lock) => {
      expect(mistakesIn(knownLock(lock), answerIn((await campaignOf(lock)).result))).toEqual([])
    },
  )

  it.each([
    [`${QUEUE}#graceful`, undefined],
    [`${QUEUE}#forced`, expect.objectContaining({ way: 'heartbeat-ends' })],
    [`${SIGNUP}#repaired`, undefined],
    [`${SIGNUP}#faulty`, expect.objectContaining({ name: 'race' })],
  ])('names the failure of %s, if it has one', async (lock, ending) => {
    expect((await campaignOf(lock)).result.found[0]?.ending).toEqual(ending)
  })

  it('answers correct code on Redis with its verdicts, and on one screen with its profile, then a line and a repair for each limit', async () => {
    const { screen } = answerIn((await campaignOf('renewing.sim.mjs')).result)
    const lines = screen.trimEnd().split('\n')
    expect(lines[0]).toMatch(/^! mutual exclusion +violated: two clients worked at once/)
    expect(lines).toContain(
      '! renewing: no defect found in its code, but such locks have known limitations.',
    )
    expect(screen).toMatch(/^ {2}lease +10 s, renewed after 3.3 s/m)
    expect(screen).toMatch(/ if\n {2}late +a client is paused .* → fencing tokens$/m)
    expect(screen).toMatch(/ redis restarts without its data +→ appendfsync always$/m)
    expect(screen).toMatch(/ a replica is promoted in a failover +→ synchronous durability$/m)
    expect(beyondScreen(belowVerdicts(screen))).toEqual([])
    expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80)
  })

  it('answers defective code on Redis with its defect, then the names of its limits', async () => {
    const { code, out } = await (await campaignOf('bare-pexpire.sim.mjs')).print({})
    expect(unwrapped(out)).toMatch(
      / ✗ bare-pexpire violates ownership: .* Known limitations \(see --full\): late/,
    )
    expect(code).toBe(1)
  })

  it('shows what was violated and how, what was covered, and the command that repeats it', async () => {
    const { print } = await campaignOf('redis-set-px')
    for (const columns of [80, COLUMNS_MIN]) {
      const { code, out, err } = await print({ full: true }, {}, columns)
      expect([code, err]).toEqual([1, ''])
      expect(widest(out)).toBeLessThanOrEqual(columns)
      expect(unwrapped(out)).toMatch(
        /exclusion\/effect was violated in .* \d+ of 1,000 random runs, first in run \d+/,
      )
      expect(out).toMatch(/^✗ redis-set-px violates lost-update/m)
      expect(unwrapped(out)).toMatch(/held.* deadlock-freedom/)
      expect(out.replace(/\s+/g, ' ')).toMatch(/random runs \(\d+ % with competing clients\)/)
      expect(out).toMatch(
        /^✗ redis-set-px violated exclusion\/effect\nagain: npx locksim fuzz redis-set-px --runs 1000 --seed 0\n$/m,
      )
      expect(out).toContain(`npx locksim run redis-set-px --plan '{`)
    }
  })

  it('fits on one screen below its verdicts, unless everything is asked for', async () => {
    const { print } = await campaignOf('redis-set-px')
    const { out } = await print({})
    expect(belowVerdicts(out)).toMatch(/^! redis-set-px: no defect found/)
    expect(beyondScreen(belowVerdicts(out))).toEqual([])
    expect(out).toMatch(
      /\nmore: {2}--full shows each counterexample; `limit` finds the shortest pause\n/,
    )
    expect(out.trimEnd().split('\n').at(-1)).toMatch(/^again: npx locksim fuzz /)
  })
})
