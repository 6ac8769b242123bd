/** A campaign as one JSON value: the output of `fuzz --json`. */

import * as v from 'valibot'
import { isOperation } from '#algorithms'
import { faultsWithoutEffect } from '../../commands/fuzz/whole-coverage.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import type { FuzzRequest } from '../../commands/fuzz/fuzz-request.ts'
import { profileSchema } from '../../plans/systematic/profile.ts'
import { given, omitted } from '../../engine/plan/defaults.ts'
import type { ReadonlyDeep } from '../../engine/plan/issues.ts'
import { planSchema, statedSchema } from '../../engine/plan/plan.ts'
import type { ExitCode } from '../../engine/run/outcome.ts'
import { dataServersOf } from '../../engine/workloads/operation/operation-workload.ts'
import { searchSchema, untestedRuleSchema } from '../../explain/examine/examined.ts'
import {
  ANSWER_FIELDS,
  answerJson,
  EVIDENCE_FIELDS,
  evidenceJson,
  failedRun,
} from './answer-json.ts'
import { exitCode } from './error-json.ts'
import { sweepSchema } from './operation-json.ts'
import { explorationSchema } from '../../plans/systematic/peers/summary.ts'

const text = v.string()
const count = v.number()

const found = v.object({
  algorithm: text,
  /** The guarantee that was violated. */
  guarantee: text,
  /** Whether the guarantee is required, so that a violation counts for the exit code. */
  decides: v.boolean(),
  ...ANSWER_FIELDS,
  /** Whether it is the limit `late` or `cut-off`, which every lock with a lease has. */
  anyLease: v.boolean(),
  /** The first run that violated it, counted from 1; 0 if only a systematic run did. */
  firstAtRun: count,
  /** How many runs violated it. */
  runs: count,
  ...EVIDENCE_FIELDS,
  /** The smallest plan that violates it: only what differs from the defaults. */
  plan: planSchema,
  /** The plan from which it was reduced. */
  asDrawn: planSchema,
  /** The file of the counterexample, or null. */
  file: v.nullable(text),
})

const coverage = v.object({
  algorithm: text,
  runs: count,
  /** The systematic runs that came before the random ones. */
  fixedRuns: v.exactOptional(count),
  /** What the systematic runs measured. */
  profile: v.exactOptional(profileSchema),
  /** The rules, faults and claims that could not be tested, each with what to add to the lock. */
  untestedRules: v.exactOptional(v.array(untestedRuleSchema)),
  /** For an operation: what the systematic runs covered. */
  sweep: v.exactOptional(sweepSchema),
  /** For peers: what the exhaustive search covered, the assumptions that they need, and their messages. */
  exploration: v.exactOptional(explorationSchema),
  /** For an operation: its jobs. Those of the systematic runs are counted in `sweep` only. */
  jobs: v.exactOptional(
    v.object({
      /** How many began. */
      begun: count,
      /** How many returned. */
      returned: count,
    }),
  ),
  /** For an operation: the servers that never lost their data, because the invariant is about them. */
  dataServers: v.exactOptional(v.array(text)),
  /** What the systematic runs have tried, and what they have left out. */
  search: v.exactOptional(searchSchema),
  /** The limits that do not fail the campaign. */
  accepts: v.exactOptional(v.array(text)),
  /** Runs in which clients competed. */
  contended: count,
  /** How many faults of each kind were planned in the random runs, and how many took effect. */
  faults: v.record(text, v.object({ planned: count, tookEffect: count })),
  /** Kinds of faults that were requested and took effect in no run, whether systematic or random. */
  neverTookEffect: v.array(text),
  /** For each guarantee, the number of runs by verdict. */
  verdicts: v.record(text, v.record(text, count)),
  /** Number of runs that the lock's own code ended. */
  failedRuns: count,
  /** The first few of these runs. */
  failures: v.array(failedRun),
  /** Releases that never returned: the number of runs, and the first one. */
  neverReleased: v.object({ runs: count, first: v.nullable(failedRun) }),
  /** Processes that the lock's own code ended, e.g. by an unhandled rejection: the number of runs, and the first one. */
  processEnded: v.object({ runs: count, first: v.nullable(failedRun) }),
  /** Runs that ended because they reached their limit of events. */
  cutOff: count,
  /** Messages about plans that did not give the same run each time. If there are any, the results are not reliable. */
  nondeterminism: v.array(text),
  /** Files of the lock that were edited during the campaign, so that the results may come from different code. */
  edited: v.array(text),
  /** Limits that could not be looked for, because the lock's own code failed in their systematic runs. */
  unprobed: v.array(text),
  /** Limits that were not looked for to the end, because the time was up or the campaign was interrupted. */
  unfinished: v.array(text),
  /** What was stated about its servers, with `--service` or in its module. The results hold only for such servers. */
  service: statedSchema,
  /** What the verdicts do not cover, a sentence each; left out if there is nothing. */
  warnings: v.exactOptional(v.array(text)),
  /** What real code has read besides its sources, a sentence each. */
  inputs: v.exactOptional(v.array(text)),
  /** What the verdicts assume about the work of real code. */
  assumedWork: v.exactOptional(text),
  /** The guesses about the application on which the answer rests, each beginning with "only if". */
  conditions: v.exactOptional(v.array(text)),
  /** Why the campaign ended. */
  stopped: v.picklist(['runs', 'time', 'found', 'interrupted', 'failures']),
  exitCode,
})

/** The schema of the value. */
export const fuzzJsonSchema = v.object({
  /** The version of this document. */
  format: v.literal('locksim-fuzz/1'),
  /** Runs of all locks. */
  runs: count,
  /** The random seed. */
  seed: count,
  exitCode,
  /** For each lock: one for each defect, then for each limit of its kind, then for each other violated guarantee. */
  found: v.array(found),
  /** One for each lock. */
  coverage: v.array(coverage),
  /** The page with the answer that `--html` wrote, or null. Missing in the output of earlier versions. */
  html: v.optional(v.nullable(text)),
})

type FuzzJson = ReadonlyDeep<v.InferInput<typeof fuzzJsonSchema>>

const coverageJson = (result: AnsweredCampaign): FuzzJson['coverage'][number] => {
  const { algorithm, coverage: seen, neverReleased, processEnded, stopped, examination } = result
  const warnings = [...result.answer.warnings, ...[examination.whyIncomplete ?? []].flat()]
  const faults = Object.entries(seen.landed)
  return {
    algorithm: algorithm.name,
    runs: seen.runs,
    fixedRuns: examination.runs,
    ...given({
      search: examination.search,
      profile: examination.profile,
      untestedRules: examination.untestedRules,
      sweep: examination.sweep,
      exploration: examination.exploration,
      jobs: seen.jobs,
    }),
    ...(isOperation(algorithm) && { dataServers: dataServersOf(algorithm) }),
    accepts: result.accepts,
    contended: seen.contended,
    faults: Object.fromEntries(
      faults.map(([kind, { planned, landed }]) => [kind, { planned, tookEffect: landed }]),
    ),
    neverTookEffect: faultsWithoutEffect(result),
    verdicts: seen.verdicts,
    failedRuns: result.mishapCount,
    failures: result.mishaps,
    neverReleased: { runs: neverReleased.runs, first: neverReleased.first ?? null },
    processEnded: {
      runs: processEnded.runs,
      first: processEnded.first ? omitted(processEnded.first, 'reason') : null,
    },
    cutOff: result.cutOff,
    nondeterminism: result.nondeterminism,
    edited: result.edited,
    unprobed: result.unprobed,
    unfinished: result.unfinished,
    service: result.answer.assumed.service,
    ...(result.answer.assumed.work !== undefined && { assumedWork: result.answer.assumed.work }),
    ...(result.answer.assumed.conditions && { conditions: result.answer.assumed.conditions }),
    ...(result.answer.inputs && { inputs: result.answer.inputs }),
    ...(warnings.length === 0 ? {} : { warnings }),
    stopped: stopped === 'mishaps' ? 'failures' : stopped,
    exitCode: result.answer.exitCode,
  }
}

export const fuzzJson = (
  results: readonly AnsweredCampaign[],
  { seed }: Pick<FuzzRequest, 'seed'>,
  code: ExitCode,
  html: string | undefined,
): FuzzJson => ({
  format: 'locksim-fuzz/1',
  runs: results.reduce((sum, { runs }) => sum + runs, 0),
  seed,
  exitCode: code,
  found: results.flatMap(({ algorithm, answer }) =>
    answer.findings.map(({ counterexample, ...one }) => ({
      algorithm: algorithm.name,
      guarantee: one.guarantee,
      decides: one.decides,
      ...answerJson(algorithm, one),
      anyLease: one.anyLease,
      firstAtRun: one.firstAtRun,
      runs: one.runs,
      ...evidenceJson(counterexample),
      plan: counterexample.plan,
      asDrawn: one.plan,
      file: one.file ?? null,
    })),
  ),
  coverage: results.map(coverageJson),
  html: html ?? null,
})
