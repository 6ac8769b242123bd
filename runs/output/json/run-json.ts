/** A run as one JSON value: the output of `run --json`. */

import type { Costs } from '#sim'
import * as v from 'valibot'
import { VERDICTS } from '#checkers'
import type { RunToAnswer, WithAnswer } from '../../explain/answer/run-answer.ts'
import type { ReadonlyDeep } from '../../engine/plan/issues.ts'
import { planSchema } from '../../engine/plan/plan.ts'
import { decidesWith, isClaimed } from '../../engine/run/outcome.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import type { RunSetup } from '../../engine/run/setup.ts'
import { factEvent } from '../../engine/run/trace.ts'
import { ANSWER_FIELDS, answerJson } from './answer-json.ts'
import { error, exitCode } from './error-json.ts'

const text = v.string()
const count = v.number()
const ms = v.number()

const costs = v.object({
  /** Requests to the lock's servers. */
  requests: count,
  /** Round trips. Requests that a client sends together count as one. */
  roundTrips: count,
})

/** The schema of the value. */
export const runJsonSchema = v.object({
  /** The version of this document. */
  format: v.literal('locksim-run/1'),
  /** Name of the lock. For a lock that was given by its path, `plan.algorithm` is the path. */
  algorithm: text,
  /** The scenario that the plan came from, or null. */
  scenario: v.nullable(text),
  seed: count,
  /** A 64-bit hash of everything that happened, in hexadecimal. The same plan gives the same hash. */
  hash: text,
  /** Events of the simulator. */
  events: count,
  /** True time at the end, in ms. */
  endedAtMs: ms,
  /** Why the run ended: all clients were done, or the limit of time or events was reached. */
  why: v.picklist(['finished', 'horizon', 'event-budget']),
  exitCode,
  /** The faults that took effect, by their index in `plan.faults`. */
  tookEffect: v.array(count),
  /** The plan of the run, including all defaults. */
  plan: planSchema,
  /** One for each guarantee. */
  verdicts: v.array(
    v.object({
      guarantee: text,
      verdict: v.picklist(VERDICTS),
      /** Whether the lock documents this guarantee. */
      claimed: v.boolean(),
      /** Whether a violation makes `exitCode` 1. */
      decides: v.boolean(),
      /** The evidence, in numbers. */
      evidence: text,
      /** The events that contradict the guarantee, oldest first, and the proof; null unless violated. */
      witness: v.nullable(
        v.object({
          /** The events. */
          events: v.array(factEvent),
          /** The proof, sentence by sentence. */
          proof: v.array(text),
        }),
      ),
      /** Measurements of the checker, without those that did not occur in the run. */
      measures: v.record(text, v.number()),
    }),
  ),
  /** How the hold ended in the violation that sets the exit code; left out unless a repair was found. */
  ending: v.exactOptional(ANSWER_FIELDS.ending),
  /** That repair. Only `run` and `replay` of one lock look for it. */
  fix: v.exactOptional(ANSWER_FIELDS.fix),
  /** What the verdicts do not cover, and that a counterexample no longer violates its guarantee, a sentence each; left out if there is nothing. */
  warnings: v.exactOptional(v.array(text)),
  /** What real code has read besides its sources, a sentence each. */
  inputs: v.exactOptional(v.array(text)),
  /** What the verdicts assume about the work of real code. */
  assumedWork: v.exactOptional(text),
  /** The guesses about the application on which the answer rests, each beginning with "only if". */
  conditions: v.exactOptional(v.array(text)),
  /** How long the servers and the clients disagreed about who had the lock. */
  measures: v.object({
    /** Total time in which the servers granted the lock while no client believed that it held it. */
    orphanMs: ms,
    longestOrphanMs: ms,
    /** Total time in which a client believed that it held the lock while the servers had not granted it. */
    phantomMs: ms,
    longestPhantomMs: ms,
  }),
  /** Attempts to acquire the lock, and their results. */
  tally: v.object({ attempts: count, grants: count, denials: count, releases: count }),
  /** The network costs of the run; null for a saved trace, which does not contain them. */
  costs: v.nullable(
    v.object({
      /** To acquire the lock. */
      acquiring: costs,
      /** To release it. */
      releasing: costs,
      /** Renewals, heartbeats, monitors. */
      upkeep: costs,
      /** Messages among servers. */
      peerMessages: count,
      /** Clients woken by a server: by a watch, a message or the reply to a blocked call. */
      wakeUps: count,
    }),
  ),
})

/** The schema of the value for a lock that was not run. */
const notRunSchema = v.object({
  format: v.literal('locksim-run/1'),
  algorithm: text,
  scenario: v.nullable(text),
  /** Why the lock does not take part in the scenario. */
  skipped: v.exactOptional(text),
  /** The error of the lock's own code. */
  error: v.exactOptional(error),
})

/** The schema of the value for several locks. */
const runsJsonSchema = v.object({
  /** The version of this document. */
  format: v.literal('locksim-runs/1'),
  exitCode,
  runs: v.array(v.union([runJsonSchema, notRunSchema])),
})

/** The schema of everything that `run --json` prints. */
export const runOutputSchema = v.union([runJsonSchema, notRunSchema, runsJsonSchema])

/** The JSON value of one run. */
export type RunJson = ReadonlyDeep<v.InferOutput<typeof runJsonSchema>>
/** The JSON value of a lock that was not run. */
type NotRunJson = ReadonlyDeep<v.InferOutput<typeof notRunSchema>>
/** The JSON value of several runs. */
type RunsJson = ReadonlyDeep<v.InferOutput<typeof runsJsonSchema>>
/** The JSON value of a lock that was not run, because it does not take part in the scenario or its own code failed. */
export const notRunJson = (
  algorithm: string,
  scenario: string | undefined,
  why: Pick<NotRunJson, 'skipped' | 'error'>,
): NotRunJson => ({ format: 'locksim-run/1', algorithm, scenario: scenario ?? null, ...why })

/** The JSON value of the runs of several locks. */
export const runsJson = (
  code: RunsJson['exitCode'],
  runs: readonly (RunJson | NotRunJson)[],
): RunsJson => ({ format: 'locksim-runs/1', exitCode: code, runs })

/** The input for the JSON value of a run. */
export interface RunJsonInput
  extends
    Omit<RunToAnswer, 'setup' | 'why' | 'endedAtMs'>,
    Pick<RunResult, 'hash' | 'events' | 'endedAtMs' | 'why' | 'measures' | 'tally'> {
  readonly setup: Pick<RunSetup, 'lock'>
  /** The network costs; a saved trace does not contain them. */
  readonly costs?: Costs
}

/** The JSON value of a run. `notes` are further warnings. */
export const runJson = (run: WithAnswer<RunJsonInput>, notes: readonly string[] = []): RunJson => {
  const { plan, setup, algorithm, hash, events, endedAtMs, why, answer, asked } = run
  const [main] = answer.findings
  const warnings = [...notes, ...answer.warnings]
  return {
    format: 'locksim-run/1',
    algorithm: setup.lock.name,
    scenario: plan.scenario ?? null,
    seed: plan.seed,
    hash,
    events,
    endedAtMs,
    why,
    exitCode: answer.exitCode,
    tookEffect: run.landed,
    plan,
    verdicts: run.verdicts.map(({ guarantee, verdict, evidence, witness, measures }) => ({
      guarantee,
      verdict,
      claimed: isClaimed(setup.lock, guarantee),
      decides: decidesWith(setup.lock, { guarantee, verdict }, asked, answer.defective),
      evidence,
      witness: witness ?? null,
      measures,
    })),
    ...(algorithm && main?.ending && answerJson(algorithm, main)),
    ...(answer.assumed.work !== undefined && { assumedWork: answer.assumed.work }),
    ...(answer.assumed.conditions && { conditions: answer.assumed.conditions }),
    ...(answer.inputs && { inputs: answer.inputs }),
    ...(warnings.length > 0 && { warnings }),
    measures: run.measures,
    tally: run.tally,
    costs: run.costs ?? null,
  }
}
