/** The story of an operation has the statements, keys and lines of its user, on one screen and on a page. */

import { resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import { withAnswer } from '../../../runs/explain/answer/run-answer.ts'
import { FORGETS_UNKNOWN } from '../../../runs/engine/endings/job-endings.ts'
import { loadAlgorithms } from '../../../runs/user-code/load/load-locks.ts'
import { parsePlan, PLAN_FORMAT } from '../../../runs/engine/plan/plan.ts'
import { Runner } from '../../../runs/engine/runner/runner.ts'
import { runBrief } from '../../../runs/output/text/run-brief.ts'
import { fitsScreen, plainStyle } from '../../../runs/output/text/style.ts'
import { runTimeline } from '../../../runs/output/text/timeline.ts'
import { counterexampleOf } from '../../../runs/explain/shrink/explain.ts'
import { mermaidOf } from '../../../runs/explain/story/mermaid.ts'
import { drawPicture } from '../../../runs/explain/story/picture/picture.ts'
import { storyOf } from '../../../runs/explain/story/story.ts'
import { commandIn } from '../../support/helpers/command-in.ts'

const before = (nth: number) => ({ node: 'client-1', event: 'job-asks', nth })
const pause = (nth: number) => ({ kind: 'pause', node: 'client-1', at: before(nth), forMs: 9_000 })
const crash = (nth: number) => ({ kind: 'crash', node: 'client-1', at: before(nth) })
const lostReply = (nth: number, from: string) => ({
  kind: 'message',
  action: 'lose',
  from,
  to: 'client-1',
  at: before(nth),
})

const planOf = (
  file: string,
  faults: readonly object[],
  startsMs = [0, 100],
  clientsPerProcess = 1,
) => ({
  format: PLAN_FORMAT,
  algorithm: resolve(import.meta.dirname, file),
  clients: startsMs.length,
  workload: { clientsPerProcess, scripts: startsMs.map((atMs) => [{ atMs }]) },
  network: { latencyMs: { minMs: 1, maxMs: 1 } },
  faults,
})

/** The brief report of a run. It must fit the screen; `text` has single spaces only. */
const tell = async (...given: Parameters<typeof planOf>) => {
  const plan = parsePlan(planOf(...given))
  const [algorithm] = await loadAlgorithms([plan.algorithm])
  const { result, events } = new Runner(algorithm as AnyAlgorithm).run(plan, 'trace')
  const run = withAnswer({ ...result, events }, { effort: 'none' })
  const input = { ...run, story: storyOf(run), repeat: 'again', docs: '' }
  const page = runBrief(input, plainStyle)
  expect(fitsScreen(page, plainStyle)).toBe(true)
  expect(page).not.toMatch(/.{81}|client-\d|\bstore\b|request \d/)
  return { ...input, text: page.replaceAll(/\s+/g, ' ') }
}

const inOrder = (...parts: readonly string[]): RegExp => new RegExp(parts.join('.*'))

describe('the story of an operation', () => {
  it('has statements with values, the key that expires, and the caller of a wrapper, but no polls', async () => {
    const { text } = await tell('apps/balance.sim.mjs#faulty', [pause(3)])
    expect(text).toMatch(
      inOrder(
        'rows left out',
        'job 1 SELECT balance FROM account → 1000 :20',
        'job 1 is paused for 9 s before UPDATE',
        'the key lock:account of job 1 expires',
        'job 2 UPDATE account SET balance = 990 → 1 row :21',
        'job 1 UPDATE account SET balance = 990 → 1 row :21',
        'jobs 1, 2 ok',
        'the invariant fails: 2 paid out, 1 booked :13',
      ),
    )
    expect(text).not.toContain('null')
  })

  it('finds the statements that matter among 12 jobs of 30', async () => {
    const startsMs = Array.from({ length: 12 }, (_, index) => 100 * index)
    const { text } = await tell('stories/month-end.sim.mjs', [pause(8)], startsMs)
    expect(text).toMatch(
      inOrder(
        'job 1 select … from ledger where id = 1 → cents=0 \\S+ :31',
        'job 2 update ledger set cents = 70',
        'job 1 update ledger set cents = 70 where id = 1 → 1 row :34',
        'jobs 1…12 ok',
      ),
    )
    expect(text).toContain("assert.ok(cents >= 70 * count(jobs, 'ok')) got false")
  })

  it('has one row for three servers, and the lines of fetch and of a plain error', async () => {
    const { text } = await tell('stories/stock.sim.mjs', [pause(8)])
    expect(text).toMatch(
      inOrder(
        'job 1 GET warehouse/sold/7 → 200 0 \\S*:25',
        'the key stock:7 of job 1 expires on redis-1…3',
        'job 1 PUT warehouse/sold/7 1 → 200 1 \\S*:26',
        'fails: 1 sold \\S*:32',
      ),
    )
  })

  it('shows a MULTI that was executed twice, and the values of a comparison', async () => {
    const { text } = await tell('apps/transfer.sim.mjs#half', [lostReply(3, 'redis')], [0])
    expect(text).toContain('the reply of redis to "MULTI" of job 1 was lost')
    expect(text.match(/job 1 MULTI; DECRBY a 10; INCRBY b 10/g)).toHaveLength(2)
    expect(text).toContain('expected [ 90, 110 ], got [ 80, 120 ]')
  })

  it('gives the COMMIT of an ORM the line of its transaction', async () => {
    const { story } = await tell('libraries/wallet.sim.mjs#faulty', [], [0])
    const lines = story.rows.flatMap(({ actor, source }) => (actor === 'job 1' && source) || [])
    expect(lines).toEqual([52, 43, 45, 52].map((line) => `wallet.mjs:${line}`))
  })

  it('shows what jobs that are stuck have taken, and what they wait for', async () => {
    const { text } = await tell('apps/transfer.sim.mjs#faulty', [], [0, 0])
    expect(text).toMatch(
      inOrder(
        'job 2 SET lock:b \\S+ PX 5000 NX → OK',
        'job 1 SET lock:b \\S+ PX 5000 NX → null \\(\\d+ times',
        'lock:a of job 1 expires',
      ),
    )
  })

  it('tells the jobs of one process apart', async () => {
    const { text } = await tell('apps/signup.sim.mjs#faulty', [], [0, 0], 2)
    expect(text).toMatch(inOrder('job 1 SELECT', 'job 2 SELECT', 'job 1 INSERT', 'job 2 INSERT'))
  })

  it('says above the headline that an invariant forgets unknown outcomes', async () => {
    const run = await tell('stories/stock.sim.mjs', [crash(9)])
    expect(run.text.split(`? ${FORGETS_UNKNOWN}`)[1]).toMatch(/^\s✗ \S+ violates its invariant/)
    expect(drawPicture(run).headline.text.toLowerCase()).toBe(FORGETS_UNKNOWN)
  })

  it('names jobs and requests in a counterexample, a timeline, a diagram and a picture', async () => {
    const run = await tell('apps/charge.sim.mjs#faulty', [crash(4)])
    const saved = counterexampleOf({
      runner: new Runner(run.algorithm),
      plan: run.plan,
      guarantee: 'invariant',
      minimal: false,
    })
    expect(saved.hash).toBe(run.hash)
    expect(saved.sentence).toContain('job 1 crashed before "UPDATE invoice SET paid = true"; then')
    expect(saved.story.filter((line) => line.includes('crashed'))).toEqual(['client-1 crashed'])
    expect(runTimeline(run, plainStyle)).toMatch(/^lock:invoice:7 .*job 1/m)
    expect(mermaidOf(run.story)).toMatch(/as job 2[^]*as payments[^]*->>.*POST/)
    expect(drawPicture(run)).toMatchObject({
      operations: [],
      disturbances: [{ kind: 'crashed', node: 'client-1' }],
      operation: { jobs: [{ end: 'unknown' }, { end: 'ok' }], checked: { why: 'charged 2 times' } },
    })
  })

  it('is shown from a saved trace, with its violation', async () => {
    const { locksim } = commandIn({
      'plan.json': JSON.stringify(planOf('apps/charge.sim.mjs#faulty', [crash(4)])),
    })
    await locksim('run --plan plan.json --trust --trace trace.jsonl')
    const { out } = await locksim('show trace.jsonl')
    expect(out).toMatch(/^✗ charge violates its invariant: job 1 crashed before "UPDATE invoice/m)
    expect(out).toMatch(/job 2 +POST payments\/charges → 200 \{"charges":2\} .*:20/)
  })
})
