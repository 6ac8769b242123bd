/** Functions of `locksim/core` that take options, as programs call them: with a warning for unknown ones. */

import type { AnyAlgorithm } from '#algorithms'
import * as draw from '../plans/random/draw.ts'
import type { DrawOptions, PlanOptions } from '../plans/random/draw.ts'
import * as page from '../commands/play/run-page.ts'
import type { RunPageOptions } from '../commands/play/run-page.ts'
import { withKnownOptions } from '../engine/plan/unknown-names.ts'
import type { OptionNames } from '../engine/plan/unknown-names.ts'
import * as runs from '../engine/runner/runner.ts'
import type { RunOptions } from '../engine/run/run-plan.ts'
import { Runner } from '../engine/runner/runner.ts'
import { aimScenario } from '../plans/scenarios/aim-scenario.ts'
import type { Overrides } from '../plans/scenarios/index.ts'

/** A function of a runner as programs call it: with the lock, for which each call gets a new runner. */
export const ofLock =
  <Rest extends readonly unknown[], Result>(call: (runner: Runner, ...rest: Rest) => Result) =>
  (algorithm: AnyAlgorithm, ...rest: Rest): Result =>
    call(new Runner(algorithm), ...rest)

export const RUN_OPTIONS: OptionNames<RunOptions> = {
  record: true,
  lines: true,
  fact: true,
  step: true,
  requested: true,
  log: true,
  inspect: true,
  stopNoticed: true,
  deadline: true,
  until: true,
  checkers: true,
  algorithm: true,
  extraRequest: true,
  choice: true,
}

const OF_LOCK = { parameters: true, fencing: true, service: true, due: true } as const

export const PLAN_OPTIONS: OptionNames<PlanOptions> = { ...OF_LOCK, faults: true }

const DRAW_OPTIONS: OptionNames<DrawOptions> = { ...PLAN_OPTIONS, under: true }

const OVERRIDES: OptionNames<Overrides> = { ...OF_LOCK, clients: true, servers: true, rounds: true }

const PAGE_OPTIONS: OptionNames<RunPageOptions> = { repeat: true, closest: true }

/** Runs a plan: verdicts, hash and costs. The same plan gives the same run. */
export const run = withKnownOptions('run', 1, RUN_OPTIONS, runs.run)

/**
 * A random plan for a lock. With `under`, a plan with one class of faults, or the reason why it does not apply to the lock.
 *
 * @throws InputError for a class or a parameter that does not exist
 */
export const drawPlan = withKnownOptions('drawPlan', 2, DRAW_OPTIONS, draw.drawPlan)

/** The plan of a scenario for a lock, or the reason why it does not apply to the lock. */
export const planScenario = withKnownOptions('planScenario', 3, OVERRIDES, aimScenario)

/** The page of a run, as data. */
export const runPageOf = withKnownOptions('runPageOf', 1, PAGE_OPTIONS, page.runPageOf)
