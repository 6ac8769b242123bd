/** What the timeline of a run draws as true was true. */

import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { algorithms, isProtocol } from '#algorithms'
import type { TraceEvent } from '#sim'
import { withAnswer } from '../../explain/answer/run-answer.ts'
import { drawPlan } from '../../plans/random/draw.ts'
import { planFor } from '../../plans/random/request.ts'
import { pictureOf } from '../../commands/play/run-page.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { repeatLine } from '../../engine/plan/repeat.ts'
import type { RunRequest } from '../../engine/plan/repeat.ts'
import { algorithmNamed } from '../../engine/plan/resolve.ts'
import { run } from '../../engine/runner/runner.ts'
import { storyOf } from '../../explain/story/story.ts'
import { plainStyle } from './style.ts'
import { chartOf } from './timeline/timeline-chart.ts'
import { clientLane } from './timeline/lanes.ts'
import { runTimeline } from './timeline.ts'

const recorded = (plan: Plan) => {
  const events: TraceEvent[] = []
  const result = run(plan, { record: (event) => events.push(event) })
  return { ...result, events, story: storyOf({ ...result, events }) }
}

describe('the timeline of a run', () => {
  it('never draws a false belief as a true one', () => {
    const locks = algorithms.filter((algorithm) => !isProtocol(algorithm))
    let falseBeliefs = 0
    const law = fc.property(fc.constantFrom(...locks), fc.nat(), (lock, seed) => {
      const { story, algorithm: _algorithm, ...result } = recorded(drawPlan(lock, seed))
      const picture = pictureOf(result)
      const chart = chartOf(picture, story.rows.slice(0, 9), plainStyle, 70)
      for (const { client, fromMs, toMs, truths } of chart.picture.beliefs) {
        const lane = clientLane(chart, client).text()
        const edges = [fromMs, ...truths.flatMap((truth) => [truth.fromMs, truth.toMs]), toMs]
        edges.forEach((edge, index) => {
          const atMs = (edge + (edges[index + 1] ?? edge)) / 2
          const isFalse = !truths.some((truth) => truth.fromMs <= atMs && atMs <= truth.toMs)
          if (!isFalse || atMs === toMs) return
          falseBeliefs++
          expect(lane[chart.columnOf(atMs)]).not.toBe(plainStyle.glyphs.believes)
        })
      }
    })
    fc.assert(law, { numRuns: 150 })
    expect(falseBeliefs).toBeGreaterThan(20)
  })

  it('shows how a paused client overwrites the value of another', () => {
    const request: RunRequest = { scenario: 'gc-pause', seed: 42 }
    const plan = planFor(algorithmNamed('redlock'), request)
    if ('skip' in plan) throw new Error(plan.skip)
    const input = { ...recorded(plan), repeat: repeatLine(plan, request), docs: 'docs/' }
    expect(runTimeline(withAnswer(input), plainStyle)).toMatchInlineSnapshot(`
      "✗ mutual exclusion  violated: two clients worked at once; the lock kept only its
                          weaker claim that valid leases never overlap
      · fencing           not offered: the lock issues no tokens
      ✓ liveness          held, as the lock claims: a free lock was granted in time
      ~ lost-update       violated, but not claimed: the stored data ended up wrong

      ✗ redlock violates mutual exclusion: client-1 was paused for 15 s, longer than
        its lease; then it overwrote the value that client-2 had written. This is a
        known limitation, called "late".
      lock      █ client-1 ██████████████·········█client-2█···············
      client-1  █ has it █║█ paused 15 s ▒ still believes it ▒▒▒▒▒▒▒▒▒▒▒║▒▒▒
      client-2  ──────────────────────────────────█ has it █──────────────│
      data      ─ 0 ────────────────────────────────────────▼─ 1 ─────────✗─ 1, not 2
                1  2      3              4        5         6           7 8
                2 ms      504 ms         10 s     11 s      12 s        15.5 s
      steps: ▶ is an injected fault, ✗ is the violation
      1     2 ms    client-1  gets the lock, valid until 9.9 s
      2     3 ms    client-1  reads 0
      3   504 ms  ▶ client-1 is paused for 15 s
      4     10 s    redis-2   the lease of client-1 expires
      5     11 s    client-2  gets the lock too, valid until 20.9 s
      6     12 s    client-2  writes 1 over 0
      7 15.504 s  ▶ client-1  resumes, unaware of the pause
      8 15.506 s  ✗ client-1  writes 1 over 1
      fix:   redlock has no fencing tokens; use a lock that has them, such as
             zk-sequential or etcd-mutex, and let the store check them
      try:   npx locksim run zk-sequential --scenario gc-pause --seed 42 --fencing all
      again: npx locksim run redlock --scenario gc-pause --seed 42
      "
    `)
  })
})
