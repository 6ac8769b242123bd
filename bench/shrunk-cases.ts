/** Shrinks failing plans of many locks, and confirms with all checkers that each result is 1-minimal. */

import { algorithms } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { faultClasses } from '../runs/plans/random/classes/index.ts'
import { drawPlan } from '../runs/plans/random/draw.ts'
import type { Plan } from '../runs/engine/plan/plan.ts'
import type { ShrunkCase } from './shrinking-markdown.ts'
import { run, Runner } from '../runs/engine/runner/runner.ts'
import type { RunResult } from '../runs/engine/run/run-plan.ts'
import { breaks, failsWhere, shrink } from '../runs/explain/shrink/shrink-plan.ts'
import { sizeOf } from '../runs/explain/shrink/sizes.ts'
import { isUnrecoverable } from '../runs/explain/shrink/unrecoverable.ts'
import { weakenings } from '../runs/explain/shrink/weaken.ts'

const SEEDS_MAX = 2_000
/** The sources of plans: each fault class, and all of them mixed. */
const SOURCES = [undefined, ...faultClasses]

const planFrom = (
  algorithm: AnyAlgorithm,
  source: (typeof SOURCES)[number],
  seed: number,
): Plan | undefined => {
  const plan =
    source === undefined
      ? drawPlan(algorithm, seed)
      : drawPlan(algorithm, seed, { under: source.name })
  return 'skip' in plan ? undefined : plan
}

interface Failure {
  readonly guarantee: string
  readonly before: RunResult
}

/** After this many seeds, one more of each kind is taken. */
const SEEDS_EACH = 25
/** Maximum number of similar plans, for each guarantee and source, and for each guarantee and lock. */
const ALIKE_MAX = 4

/**
 * Runs that violate a guarantee, distributed over guarantees, locks and sources. Otherwise locks that always violate
 * one would be half of them.
 */
function* failures(firstSeed: number): Generator<Failure, void, void> {
  const taken = new Map<string, number>()
  for (let seed = 0; seed < SEEDS_MAX; seed++) {
    const each = 1 + Math.floor(seed / SEEDS_EACH)
    for (const algorithm of algorithms) {
      for (const source of SOURCES) {
        const plan = planFrom(algorithm, source, firstSeed + seed)
        if (plan === undefined) continue
        const before = run(plan, { algorithm })
        for (const { guarantee, verdict } of before.verdicts) {
          if (verdict !== 'violated') continue
          const limits: readonly (readonly [string, number])[] = [
            [`${guarantee} ${algorithm.name} ${source?.name ?? ''}`, each],
            [`${guarantee} under ${source?.name ?? ''}`, ALIKE_MAX * each],
            [`${guarantee} of ${algorithm.name}`, ALIKE_MAX * each],
          ]
          if (limits.some(([kind, most]) => (taken.get(kind) ?? 0) >= most)) continue
          for (const [kind] of limits) taken.set(kind, (taken.get(kind) ?? 0) + 1)
          yield { guarantee, before }
        }
      }
    }
  }
}

/** Runs every weaker plan again with all checkers: none may violate the guarantee. */
const isCertified = (algorithm: AnyAlgorithm, plan: Plan, guarantee: string): boolean => {
  const stillBroken = failsWhere(
    new Runner(algorithm),
    ({ verdicts, plan: weaker, landed }) =>
      verdicts.some((one) => one.guarantee === guarantee && one.verdict === 'violated') &&
      !isUnrecoverable(weaker, landed),
  )
  if (!stillBroken(plan)) return false
  for (const weaker of weakenings(plan, new Runner(algorithm)))
    if (stillBroken(weaker)) return false
  return true
}

/** One shrunk plan after the other, drawn from this seed on. */
export function* shrunkCases(firstSeed = 0): Generator<ShrunkCase, void, void> {
  for (const { guarantee, before } of failures(firstSeed)) {
    const { algorithm, plan } = before
    const began = process.cpuUsage()
    const shrunk = shrink(new Runner(algorithm), plan, breaks(new Runner(algorithm), guarantee))
    const { user, system } = process.cpuUsage(began)
    const tookMs = (user + system) / 1_000
    yield {
      algorithm: algorithm.name,
      guarantee,
      before: sizeOf(before),
      after: sizeOf(run(shrunk.plan, { algorithm })),
      tries: shrunk.tries,
      tookMs,
      minimal: shrunk.minimal && isCertified(algorithm, shrunk.plan, guarantee),
    }
  }
}
