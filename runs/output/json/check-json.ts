/** The result of a check as one JSON value. */

import { VERDICTS } from '#checkers'
import * as v from 'valibot'
import type { CheckResult } from '../../commands/check/check-folder.ts'
import { DIFFERENCES } from '../../commands/check/differences.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { ReadonlyDeep } from '../../engine/plan/issues.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import type { ExitCode } from '../../engine/run/outcome.ts'
import { counterexampleSchema } from '../../explain/shrink/counterexample.ts'
import { ANSWER_FIELDS } from './answer-json.ts'
import { exitCode } from './error-json.ts'
import { searchedJson, searchedSchema } from './operation-json.ts'

/** The exit code: 0 if all is as recorded or was recorded now, 1 for any difference. */
export const checkExitCode = ({ locks }: CheckResult): ExitCode =>
  locks.some(({ differences }) => differences.length > 0) ? EXIT.broken : EXIT.held

const verdict = v.picklist(VERDICTS)
const setting = v.union([v.number(), v.boolean(), v.string()])

/** The schema of the value. */
export const checkJsonSchema = v.object({
  /** The version of this document. */
  format: v.literal('locksim-check/1'),
  /** The folder that was checked. */
  folder: v.string(),
  /** The part that `--shard` selected. */
  shard: v.optional(
    v.object({
      /** The number of this shard, from 1. */
      index: v.number(),
      /** The number of shards. */
      count: v.number(),
      /** The number of locks in all shards. */
      totalLocks: v.number(),
    }),
  ),
  exitCode,
  /** One for each lock. */
  locks: v.array(
    v.object({
      /** Name of the lock, or the path of its module. */
      algorithm: v.string(),
      /** Set if `--cache` has skipped the lock. The other fields are from its last check. */
      cached: v.exactOptional(v.literal(true)),
      /** The first seed of the random runs. */
      seed: v.number(),
      /** The number of random runs. */
      runs: v.number(),
      /** Parameters of the random runs that differ from the defaults. */
      parameters: v.record(v.string(), setting),
      /** What was stated about its servers with `--service`, now or when it was recorded. */
      service: v.record(v.string(), setting),
      /** The verdicts of the random runs. */
      verdicts: v.array(
        v.object({
          guarantee: v.string(),
          verdict,
          /** The recorded verdict, or null. */
          recorded: v.nullable(verdict),
        }),
      ),
      /** The recorded counterexamples. */
      counterexamples: v.array(
        v.object({
          /** The file, or the file of its lock and its name in it. */
          file: v.string(),
          /** The guarantee that it violated. */
          guarantee: v.string(),
          /** Whether it still violates its guarantee. */
          outcome: v.picklist(['still broken', 'no longer broken', 'does not apply']),
          /** Whether the run has the same hash as the recorded one. */
          identical: v.boolean(),
          message: v.string(),
        }),
      ),
      /** Files and packages of the lock that have changed since its counterexamples were recorded. */
      edits: v.array(v.string()),
      /** Changes that do not fail the check: new tokens, a new limit, a defect that is gone or was hidden. */
      notes: v.array(v.string()),
      /** The guesses about the application on which the verdicts rest, each beginning with "only if". */
      conditions: v.exactOptional(v.array(v.string())),
      /** Only for an operation. */
      operation: v.exactOptional(searchedSchema),
      /** How the lock differs from what is recorded. */
      differences: v.array(
        v.object({
          kind: v.picklist(DIFFERENCES),
          /** Null if the difference is about the lock's own code, or its profile. */
          guarantee: v.nullable(v.string()),
          /** The file of the counterexample that the difference is about, or null. */
          file: v.nullable(v.string()),
          message: v.string(),
          /** The smallest run that violates the guarantee, or null. */
          counterexample: v.nullable(counterexampleSchema),
          evidence: ANSWER_FIELDS.evidence,
        }),
      ),
    }),
  ),
  /** The changes that `--update` wrote. */
  changes: v.array(
    v.object({
      what: v.picklist(['rewritten', 'removed', 'added', 'recorded']),
      path: v.string(),
      why: v.string(),
    }),
  ),
})

type CheckJson = ReadonlyDeep<v.InferInput<typeof checkJsonSchema>>

export const checkJson = (result: CheckResult): CheckJson => ({
  format: 'locksim-check/1',
  folder: result.folder,
  ...given({ shard: result.shard }),
  exitCode: checkExitCode(result),
  locks: result.locks.map(
    ({
      algorithm,
      budget,
      files,
      verdicts,
      recorded,
      edits,
      notes,
      differences,
      operation,
      isCached,
      conditions,
    }) => ({
      algorithm,
      ...given({ cached: isCached, conditions }),
      ...budget,
      verdicts: Object.entries(verdicts).map(([guarantee, verdict]) => ({
        guarantee,
        verdict,
        recorded: recorded?.[guarantee] ?? null,
      })),
      counterexamples: files.map(({ path, counterexample: { guarantee }, recheck }) => ({
        file: path,
        guarantee,
        outcome: recheck.outcome,
        identical: recheck.outcome === 'still broken' && recheck.identical,
        message: recheck.message,
      })),
      edits,
      notes,
      ...(operation && { operation: searchedJson(operation) }),
      differences: differences.map(
        ({ kind, guarantee, file, message, counterexample, evidence }) => ({
          ...given({ evidence }),
          kind,
          guarantee: guarantee ?? null,
          file: file ?? null,
          message,
          counterexample: counterexample ?? null,
        }),
      ),
    }),
  ),
  changes: result.changes,
})
