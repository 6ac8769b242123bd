/** A comparison as one JSON value: the output of `diff --json`. */

import * as v from 'valibot'
import { TOKEN_CHANGES } from '../../explain/answer/compare-answers.ts'
import type { FoundDifference } from '../../commands/diff/diff-tasks.ts'
import { diffOutcome } from '../../commands/diff/diff-outcome.ts'
import type { Side } from '../../commands/diff/compare.ts'
import { newlyAccepted } from '../../engine/run/accepted-limits.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { ReadonlyDeep } from '../../engine/plan/issues.ts'
import { planSchema } from '../../engine/plan/plan.ts'
import { diffSummary } from '../diff-report.ts'
import type { DiffReportInput } from '../diff-report.ts'
import {
  ANSWER_FIELDS,
  answerJson,
  EVIDENCE_FIELDS,
  evidenceJson,
  failedRun,
} from './answer-json.ts'
import { exitCode } from './error-json.ts'
import { operationWarnings } from '../operation-diff.ts'
import { searchedJson, searchedSchema } from './operation-json.ts'

const text = v.string()
const count = v.number()

const difference = v.object({
  /** The guarantee that is violated. */
  guarantee: text,
  ...ANSWER_FIELDS,
  ...EVIDENCE_FIELDS,
  /** The smallest plan with which only one version shows it, without defaults. */
  plan: planSchema,
  /** Similar plans: how many were run, and how many of them showed it. With the other version, none did. */
  similar: v.object({
    /** How many were run. */
    runs: count,
    violated: count,
  }),
  /** What has got worse, if it is a situation that the old version survived. */
  worsened: v.exactOptional(text),
  /** The page of the run, or null. */
  html: v.nullable(text),
})

const version = v.object({
  /** The version as it was named on the command line. */
  reference: text,
  /** The name of its lock. */
  algorithm: text,
  /** For each guarantee, the number of runs by verdict. */
  verdicts: v.record(text, v.record(text, count)),
  /** Number of runs that the lock's own code ended. */
  failedRuns: count,
  /** The first few of these runs. */
  failures: v.array(failedRun),
  /** Only for an operation. */
  operation: v.exactOptional(searchedSchema),
})

/** The schema of the value. */
export const diffJsonSchema = v.object({
  /** The version of this document. */
  format: v.literal('locksim-diff/1'),
  exitCode,
  /** The result in a sentence. */
  conclusion: text,
  /** Whether both versions are the same code, so that nothing was run. */
  unchanged: v.boolean(),
  /** Number of plans with which both versions were run. */
  runs: count,
  /** Number of prepared plans for which the runs or the time were not enough. */
  preparedLeftOut: count,
  /** The random seed. */
  seed: count,
  /** Why no more plans were run. */
  stopped: v.picklist(['runs', 'time', 'interrupted', 'failures']),
  /** The old version. */
  before: version,
  /** The new version. */
  after: version,
  /** What makes the new version worse: one for each defect, limit and other guarantee, the defects and the simplest first. */
  worse: v.array(difference),
  /** What only the old version has. */
  better: v.array(difference),
  /** What only the new version shows without being worse: a new limit, or a defect that another one hid before. */
  changes: v.array(difference),
  /** Whether its fencing tokens are new, lost, or no longer checked; null if they are as before. It is worse unless they are new. */
  tokens: v.nullable(v.picklist(TOKEN_CHANGES)),
  /** How its profile and its `accepts` have changed, a sentence each. */
  profileChanges: v.exactOptional(v.array(text)),
  /** For an operation: why it may be worse than its runs show, a sentence each. */
  warnings: v.exactOptional(v.array(text)),
  /** Guarantees that both versions violate. */
  violatedByBoth: v.array(text),
  /** Reasons why the runs prove little. */
  whyInconclusive: v.array(text),
})

type DiffJson = ReadonlyDeep<v.InferInput<typeof diffJsonSchema>>

const versionJson = (side: Side, { result, names }: DiffReportInput): DiffJson['before'] => {
  const { guarantees, errors, firstErrors } = result.sums[side]
  return {
    reference: names[side],
    algorithm: result.versions[side].name,
    verdicts: Object.fromEntries(
      Object.entries(guarantees).map(([name, { counts }]) => [name, counts]),
    ),
    ...(result.operations && { operation: searchedJson(result.operations[side]) }),
    failedRuns: errors,
    failures: firstErrors.map(({ run, seed, message }) => ({ run: run + 1, seed, message })),
  }
}

export const diffJson = (input: DiffReportInput): DiffJson => {
  const { result, isUnchanged, htmlOf } = input
  const { runs, seed, stopped } = result
  const summary = diffSummary(input)
  const differenceJson = (one: FoundDifference): DiffJson['worse'][number] => {
    const { guarantee, similar, counterexample } = one
    return {
      guarantee,
      ...answerJson(result.versions[one.failing], one),
      ...evidenceJson(counterexample),
      plan: counterexample.plan,
      similar,
      ...given({ worsened: one.worsened }),
      html: htmlOf?.(one) ?? null,
    }
  }
  return {
    format: 'locksim-diff/1',
    exitCode: summary.exitCode,
    conclusion: `${input.names.after} ${summary.conclusion}`,
    unchanged: isUnchanged,
    runs,
    preparedLeftOut: result.preparedLeftOut,
    seed,
    stopped: stopped === 'mishaps' ? 'failures' : stopped,
    before: versionJson('before', input),
    after: versionJson('after', input),
    worse: summary.worse.map(differenceJson),
    better: summary.better.map(differenceJson),
    changes: summary.changes.map(differenceJson),
    tokens: result.tokens ?? null,
    profileChanges: [
      ...result.profileChanges.map((one) => one.text),
      ...newlyAccepted(result.versions.before.accepts, result.versions.after.accepts),
    ],
    ...(result.operations && { warnings: operationWarnings(result) }),
    violatedByBoth: summary.shared,
    whyInconclusive: isUnchanged ? [] : diffOutcome(result).whyInconclusive,
  }
}
