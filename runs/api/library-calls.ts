/** Further functions of the library that take options, as programs call them: with a warning for unknown ones. */

import type { AnyAlgorithm } from '#algorithms'
import { CAMPAIGN_OPTION_NAMES } from '../commands/fuzz/campaign-options.ts'
import * as comparison from '../commands/diff/diff-versions.ts'
import type { DiffRequest } from '../commands/diff/diff-versions.ts'
import type { FuzzRequest } from '../commands/fuzz/fuzz-request.ts'
import type { CheckRequest } from '../commands/check/check-folder.ts'
import type { Plan } from '../engine/plan/plan.ts'
import { ofLock, PLAN_OPTIONS, RUN_OPTIONS } from './core-calls.ts'
import * as earlier from './earlier-release.ts'
import * as plans from './plans.ts'
import * as replays from '../files/replay-file.ts'
import * as text from './format-run.ts'
import type { FormatOptions } from './format-run.ts'
import * as pages from './html-report.ts'
import type { HtmlReportOptions } from './html-report.ts'
import { withKnownOptions } from '../engine/plan/unknown-names.ts'
import type { OptionNames } from '../engine/plan/unknown-names.ts'
import { Runner } from '../engine/runner/runner.ts'
import * as audits from '../user-code/threads/audit.ts'
import type { AuditRequest } from '../user-code/threads/audit.ts'
import * as cause from '../explain/shrink/cause.ts'
import * as necessary from '../explain/shrink/necessary.ts'
import * as weaken from '../explain/shrink/weaken.ts'
import * as shrinking from '../explain/shrink/shrink-plan.ts'
import type { Fails, ShrinkOptions } from '../explain/shrink/shrink-plan.ts'
import { violatedMember } from '../explain/shrink/violated-member.ts'

/** `promise` is the name of `guarantee` in release 7df8c2d. */
const FUZZ_REQUEST: OptionNames<FuzzRequest & { readonly promise: string }> = {
  ...CAMPAIGN_OPTION_NAMES,
  runs: true,
  timeMs: true,
  workers: true,
  isolate: true,
  until: true,
  accept: true,
  promise: true,
  folder: true,
  fresh: true,
  signal: true,
  progress: true,
}

const DIFF_REQUEST: OptionNames<DiffRequest> = {
  ...CAMPAIGN_OPTION_NAMES,
  runs: true,
  timeMs: true,
  randomRunsMin: true,
  workers: true,
  isolate: true,
  signal: true,
  progress: true,
}

const CHECK_REQUEST: OptionNames<CheckRequest> = {
  folder: true,
  seed: true,
  runs: true,
  effort: true,
  workers: true,
  isolate: true,
  service: true,
  update: true,
  cache: true,
  only: true,
  shard: true,
  trust: true,
  signal: true,
  lock: true,
  progress: true,
}

const AUDIT_REQUEST: OptionNames<AuditRequest> = {
  reference: true,
  plans: true,
  limits: true,
  tracedMax: true,
}

const SHRINK_OPTIONS: OptionNames<ShrinkOptions> = { triesMax: true, keep: true }

const FORMAT_OPTIONS: OptionNames<FormatOptions> = {
  events: true,
  columns: true,
  full: true,
  timeline: true,
  ascii: true,
}

const HTML_OPTIONS: OptionNames<HtmlReportOptions> = {
  events: true,
  guarantee: true,
  compare: true,
  repeat: true,
}

/**
 * Runs a lock with many random plans, in several threads.
 *
 * @throws InputError for an invalid request, and for a folder with other files
 */
export const fuzz = withKnownOptions('fuzz', 1, FUZZ_REQUEST, earlier.fuzz)

/** `fuzz` synchronously in this thread, also for a lock that is in no file. Writes no files. */
export const fuzzHere = withKnownOptions('fuzzHere', 1, FUZZ_REQUEST, earlier.fuzzHere)

/** Compares two versions of a lock with the same random plans. */
export const diff = withKnownOptions('diff', 1, DIFF_REQUEST, comparison.diff)

/**
 * Checks a folder of counterexamples and recorded verdicts.
 *
 * @throws InputError if the folder or a file in it is invalid, or cannot be written
 */
export const check = withKnownOptions('check', 0, CHECK_REQUEST, earlier.check)

/** Repeats plans of a lock in the same thread and in fresh ones, and names the first event that differs. */
export const auditDeterminism = withKnownOptions(
  'auditDeterminism',
  0,
  AUDIT_REQUEST,
  audits.auditDeterminism,
)

/** Random plans for a lock, as an arbitrary of fast-check, for your own properties. */
export const plansFor = withKnownOptions('plansFor', 1, PLAN_OPTIONS, plans.plansFor)

/** Weakens a plan one part at a time while it fails. The same plan and condition give the same smallest plan. */
export const shrink = withKnownOptions('shrink', 3, SHRINK_OPTIONS, ofLock(shrinking.shrink))

/** A condition on plans may outlive a change of its lock, so it must recall no run. */
const conditionOf =
  <Rest extends readonly unknown[]>(make: (runner: Runner, ...rest: Rest) => Fails) =>
  (algorithm: AnyAlgorithm, ...rest: Rest): Fails =>
  (plan) =>
    ofLock(make)(algorithm, ...rest)(plan)

/** Turns a condition on the result of a run into one on its plan. A plan on which the lock's own code fails does not count. */
export const failsWhere = conditionOf(shrinking.failsWhere)

/**
 * Whether a plan violates this guarantee, and not only because it waits for a promotion that never happens. Runs no
 * other checker, which would take half of the time.
 */
export const breaks = conditionOf(shrinking.breaks)

/**
 * Plans that are one step weaker, the largest steps first: finitely many, the same for the same plan, and all of them
 * can be run. The requirements on a run (`progressWithinMs`) do not change, and its time limit is never lowered.
 */
export const weakenings = (plan: Plan, algorithm: AnyAlgorithm) =>
  weaken.weakenings(plan, new Runner(algorithm))

/** Every fault of a plan, with the verdict on the guarantee if only this fault is removed. */
export const necessaryFaults = ofLock((runner, plan: Plan, guarantee: string) =>
  necessary.necessaryFaults(runner, plan, violatedMember(runner, plan, guarantee)),
)

/**
 * The cause of this violation in a sentence. If the plan does not violate the guarantee, the sentence says so. It names the faults that are
 * necessary, or every fault of the plan.
 */
export const causeOf = ofLock((runner, plan: Plan, guarantee: string, everyFault?: boolean) =>
  cause.causeOf(runner, plan, violatedMember(runner, plan, guarantee), everyFault),
)

/** Runs the plan of a plan file or a trace file again. */
export const replay = withKnownOptions('replay', 1, RUN_OPTIONS, replays.replay)

/**
 * A run as text: what happened, the events that explain it, the verdicts, what to do, and how to repeat it.
 *
 * @throws InputError if there are no events and the plan does not repeat the run
 */
export const formatRun = withKnownOptions('formatRun', 1, FORMAT_OPTIONS, text.formatRun)

/**
 * A run as a page: the text of an HTML file that needs nothing else.
 *
 * @throws InputError if there are no events and the plan does not repeat the run
 */
export const htmlReport = withKnownOptions('htmlReport', 1, HTML_OPTIONS, pages.htmlReport)
