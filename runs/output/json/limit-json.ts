/** The answer of `limit` as one JSON value. */

import * as v from 'valibot'
import { PAUSE_KINDS, pauseExitCode, pauseVerdict } from '../../commands/limit/pause-answer.ts'
import type {
  PauseAnswer,
  PauseFinding,
  TriedTtl,
  TtlAnswer,
} from '../../commands/limit/pause-answer.ts'
import type { ReadonlyDeep } from '../../engine/plan/issues.ts'
import { FENCING, planSchema, setting } from '../../engine/plan/plan.ts'
import { limitWords } from '../text/ttl-words.ts'
import { exitCode } from './error-json.ts'

const result = v.object({
  /** Of `exclusion/effect`, or of the `invariant` of an operation, for pauses up to `longestMs`. */
  verdict: v.picklist(['held', 'violated', 'untested']),
  /** Null if the lock has none. */
  leaseMs: v.nullable(v.number()),
  /** The time between the read and the write; with `careful` the longest. For an operation, the time of a job. */
  workMs: v.number(),
  /** The longest pause that the verdict is about. */
  longestMs: v.number(),
  /** The shortest pause that was found to break the lock, or null. It may be longer than `longestMs`; 0 if the lock breaks without one. */
  shortestMs: v.nullable(v.number()),
  /** What the paused client was about to do, or null. */
  before: v.nullable(v.string()),
  /** What happened to the data, or null. */
  harm: v.nullable(v.string()),
  /** The run with that pause, or null. */
  plan: v.nullable(planSchema),
  /** Why the runs show nothing about other pauses, or null. */
  untested: v.nullable(v.string()),
  /** At how many moments a pause of the client can begin. */
  moments: v.number(),
})

const triedTtl = v.object({
  /** The TTL in ms. */
  ttlMs: v.number(),
  /** The parameters that set it, and the renewal interval if that changes too. */
  settings: v.record(v.string(), setting),
  /** What was found with them. */
  result,
})

/** The schema of the value. */
export const limitJsonSchema = v.object({
  /** The version of this document. */
  format: v.literal('locksim-limit/1'),
  algorithm: v.string(),
  exitCode,
  /** The first line of the text. */
  answer: v.string(),
  /** The kind of the fault. */
  of: v.picklist(PAUSE_KINDS),
  /** Whether clients check their lease before they write. */
  careful: v.boolean(),
  /** What the store checks. */
  fencing: v.picklist(FENCING),
  /** For the lock as it is. */
  result,
  /** The answer to `--pause`, or null. */
  ttl: v.nullable(
    v.object({
      /** `calculated`: no parameter sets the TTL, so it was not run. `nothing-to-set`: the lock has no lease, or the TTL does not matter. */
      outcome: v.picklist(['found', 'calculated', 'none-helps', 'nothing-to-set', 'untested']),
      /** The TTL that was found or calculated, or null. */
      ttlMs: v.nullable(v.number()),
      /** The renewal interval that a calculated TTL relies on, or null. */
      renewalMs: v.nullable(v.number()),
      /** The shortest TTL that held, or null. */
      enough: v.nullable(triedTtl),
      /** One second less than that; if none helps, the longest that was run; or null. */
      tooShort: v.nullable(triedTtl),
    }),
  ),
  /** Only for an operation, whose `ttl` is always null. */
  operation: v.optional(
    v.object({
      /** The pauses of `result.plan`, the longest first. */
      paused: v.array(
        v.object({
          /** The number of the paused job. */
          job: v.number(),
          /** The length of its pause. */
          ms: v.number(),
          /** The request at which it was paused. */
          request: v.string(),
          /** Whether it had just sent that request; otherwise it was about to. */
          isSent: v.boolean(),
          /** The receiver of that request. */
          to: v.string(),
        }),
      ),
      /** Whether the invariant fails only because it does not allow for the outcome `unknown`. */
      forgetsUnknown: v.boolean(),
      /** Whether the module accepts `late`. This does not change the exit code of `limit`. */
      acceptsLate: v.boolean(),
      /** The most jobs that ran at once in a run with a pause. */
      clients: v.number(),
      /** The jobs of all runs. */
      jobs: v.number(),
      /** Those of them that returned. */
      returned: v.number(),
    }),
  ),
  /** Runs of all searches. */
  runs: v.number(),
  /** What the answer does not cover. */
  warnings: v.array(v.string()),
})

type LimitJson = ReadonlyDeep<v.InferOutput<typeof limitJsonSchema>>

const resultJson = (finding: PauseFinding): LimitJson['result'] => {
  const { leaseMs, workMs, longestMs, shortest, untested = null, moments } = finding
  return {
    verdict: pauseVerdict(finding),
    leaseMs: leaseMs === Infinity ? null : leaseMs,
    workMs,
    longestMs,
    shortestMs: shortest?.ms ?? null,
    before: shortest?.action ?? null,
    harm: shortest?.harm ?? null,
    plan: shortest?.plan ?? null,
    untested,
    moments,
  }
}

const triedJson = (tried: TriedTtl | undefined) =>
  tried === undefined
    ? null
    : { ttlMs: tried.ttlMs, settings: tried.settings, result: resultJson(tried.finding) }

const ttlJson = (ttl: TtlAnswer): LimitJson['ttl'] => {
  const empty = { outcome: ttl.outcome, ttlMs: null, renewalMs: null, enough: null, tooShort: null }
  switch (ttl.outcome) {
    case 'found': {
      const { enough, less } = ttl
      return { ...empty, ttlMs: enough.ttlMs, enough: triedJson(enough), tooShort: triedJson(less) }
    }
    case 'calculated':
      return { ...empty, ttlMs: ttl.ttlMs, renewalMs: ttl.renewalMs ?? null }
    case 'none-helps':
      return { ...empty, tooShort: triedJson(ttl.longest) }
    default:
      return empty
  }
}

/** The JSON value of an answer. */
export const limitJson = (answer: PauseAnswer): LimitJson => {
  const { reference, kind, careful, fencing, finding, ttl, operation, runs, warnings } = answer
  return {
    format: 'locksim-limit/1',
    algorithm: reference,
    exitCode: pauseExitCode(answer),
    answer: limitWords(answer).headline,
    of: kind,
    careful,
    fencing,
    result: resultJson(finding),
    ttl: ttl === undefined ? null : ttlJson(ttl),
    ...(operation && { operation }),
    runs,
    warnings,
  }
}
