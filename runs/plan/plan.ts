/** The plan: one JSON document that determines a run completely. */

import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan } from '#sim'
import * as v from 'valibot'
import { earlierDefaults } from './earlier-defaults.ts'
import { InputError, unknownName } from './errors.ts'
import { readBySchema, SCHEMA_FIELD } from './issues.ts'
import type { Contents } from './issues.ts'

/** The version of the format of plans. It changes if old plans would get another meaning. */
export const PLAN_FORMAT = 'locksim-plan/1'

/** What the store can check. */
export const FENCING = ['off', 'writes', 'all', 'compare'] as const

/** How a client asks for the lock when work is due. */
export const ASKS = ['once', 'until-done', 'always'] as const

const ms = v.pipe(
  v.number('a number of ms'),
  v.finite('a finite number of ms'),
  v.minValue(0, 'a number of ms, 0 or more'),
)
const msList = v.pipe(
  v.array(ms, 'a list of ms'),
  v.minLength(1, 'a list of at least one number of ms'),
)
const signedMs = v.pipe(v.number('a number of ms'), v.finite('a finite number of ms'))
const whole = (minimum: number, maximum: number) =>
  v.pipe(
    v.number('an integer'),
    v.integer('an integer'),
    v.minValue(minimum, `an integer from ${minimum} to ${maximum}`),
    v.maxValue(maximum, `an integer from ${minimum} to ${maximum}`),
  )

/** The value of a parameter or an option. */
export const setting = v.union(
  [v.number(), v.boolean(), v.string()],
  'a number, true, false or a string',
)

/** What the user's servers are like. */
export const statedSchema = v.record(
  v.string(),
  setting,
  'options by name, e.g. { "persistence": "always" }',
)

/** A version of locksim. */
const versionSchema = v.pipe(
  v.string('a version such as "0.2.0"'),
  v.regex(/^\d+\.\d+\.\d+/, 'a version such as "0.2.0"'),
)

/** When work is due. */
export const dueSchema = v.strictObject(
  {
    /** Work is due whenever the wall clock of a client reaches a multiple of this. */
    everyMs: v.pipe(
      v.number('an integer number of ms'),
      v.safeInteger('an integer number of ms'),
      v.minValue(1, 'an integer number of ms, 1 or more'),
    ),
    /** How a client asks: "once" for each due time (the default), again "until-done" by any client, or "always". */
    asks: v.optional(v.picklist(ASKS, '"once", "until-done" or "always"')),
  },
  ({ expected }) =>
    expected === 'Object' ? 'an object such as { everyMs: 60000 }' : 'an integer number of ms',
)

export const WORK_FAILURES = ['before-write', 'after-write'] as const

const turnSchema = v.strictObject({
  /** The earliest time at which the client asks, in ms. */
  atMs: v.optional(ms),
  /** Time between reading the store and writing it. */
  workMs: v.optional(ms),
  /** Whether it gives up after the first refusal. */
  once: v.optional(v.boolean('true or false')),
  /** When its work throws an error. If the lock calls the work again, that succeeds. */
  fails: v.optional(v.picklist(WORK_FAILURES, '"before-write" or "after-write"')),
})

/** One job of a client with a script. */
export type ScriptTurn = v.InferOutput<typeof turnSchema>

const fault = v.variant(
  'kind',
  Object.values(faultKinds).map(({ schema }) => schema) as never,
  `an object whose "kind" is one of ${Object.keys(faultKinds).join(', ')}`,
) as unknown as v.GenericSchema<AnyFaultPlan>

/** The schema of the document. Editors show the comments as descriptions: texts in the schema would make the program larger. */
export const planSchema = v.strictObject({
  ...SCHEMA_FIELD,
  /** The version of this document. */
  format: v.literal(PLAN_FORMAT, `"${PLAN_FORMAT}"`),
  /** The version of locksim whose defaults apply to the parameters of a built-in lock. Default: the one that runs the plan. */
  locksim: v.optional(versionSchema),
  /** The lock: its name, or the path of its module. */
  algorithm: v.pipe(v.string('the name of a lock'), v.nonEmpty('the name of a lock')),
  /** Parameters of the lock that differ from its defaults. */
  parameters: v.optional(v.record(v.string(), setting), {}),
  /** The scenario that the plan came from. Does not affect the run. */
  scenario: v.optional(v.string('the name of a scenario')),
  /** The published fault sequence that the plan came from. Does not affect the run. */
  sequence: v.optional(v.string('the row of a sequence')),
  /** Whether the faults were drawn at random. Then a fault that never takes effect is not reported. */
  drawn: v.optional(v.boolean('true or false'), false),
  /** The random seed: the same plan with the same seed gives the same run. */
  seed: v.optional(
    v.pipe(
      v.number('an integer'),
      v.safeInteger('an integer'),
      v.minValue(0, 'an integer, 0 or more'),
    ),
    0,
  ),
  /** How many clients want the lock. */
  clients: v.optional(whole(1, 10_000), 2),
  /** Number of servers, if the lock allows different ones. */
  servers: v.optional(whole(1, 101)),
  /** How often each client takes the lock; with due times, how many of them it has. */
  rounds: v.optional(whole(1, 1_000_000), 1),
  /** What the clients do. */
  workload: v.optional(
    v.strictObject({
      /** When each client begins, in ms; the last value applies to all further clients. With due times: how long after each it asks. */
      startMs: v.optional(msList, [0]),
      /** Time between reading the store and writing it. */
      workMs: v.optional(ms, 100),
      /** Time between a release and the next attempt. */
      thinkMs: v.optional(ms, 50),
      /** Time between a refusal and the next attempt; up to the same time is added at random. */
      retryMs: v.optional(ms, 100),
      /** Whether clients check, before they write, that their lease is valid and that they were not told of its loss. */
      careful: v.optional(v.boolean('true or false'), false),
      /** Whether each client takes the lock a second time while it holds it, and releases that first. */
      nested: v.optional(v.boolean('true or false'), false),
      /** How many clients share one process, like concurrent jobs. */
      clientsPerProcess: v.optional(whole(1, 10_000), 1),
      /** How long a client waits for the store. */
      storeTimeoutMs: v.optional(ms, 30_000),
      /** The work of the first rounds, one entry per round, in ms. Further rounds take `workMs`. */
      roundsWorkMs: v.optional(msList),
      /** Clients ask for the lock only when work is due. Default: as a scheduler declares it; for other locks, all the time. */
      due: v.optional(dueSchema),
      /** For each client, its jobs in order. They replace its `rounds`. */
      scripts: v.optional(v.array(v.array(turnSchema, 'a list of jobs'), 'a list for each client')),
    }),
    {},
  ),
  /** Latency and keepalive of every link. */
  network: v.optional(
    v.strictObject({
      /** One-way latency, uniformly distributed. */
      latencyMs: v.optional(
        v.pipe(
          v.strictObject({
            /** The shortest latency. */
            minMs: ms,
            /** The longest latency. */
            maxMs: ms,
          }),
          v.check(({ minMs, maxMs }) => maxMs >= minMs, 'a range in which maxMs is at least minMs'),
        ),
        { minMs: 0.5, maxMs: 1.5 },
      ),
      /**
       * "tcp" if left out: lost packets are sent again, in order, until the connection breaks. "datagram": lost
       * messages stay lost, and messages can overtake each other.
       */
      transport: v.optional(v.picklist(['tcp', 'datagram'], '"tcp" or "datagram"')),
      /** How long a server takes to notice a silent client. Linux: 7,200 s + 9 × 75 s (tcp(7)). */
      keepaliveMs: v.optional(ms, 7_875_000),
    }),
    {},
  ),
  /** The store that the lock protects. */
  store: v.optional(
    v.strictObject({
      /** Which fencing tokens it checks, or with "compare" that no other write came in between. Default: set by the lock. */
      fencing: v.optional(v.picklist(FENCING, '"off", "writes", "all" or "compare"')),
    }),
    {},
  ),
  /** Options of services, by service, e.g. { "redis": { "persistence": "always" } }. */
  services: v.optional(v.record(v.string(), v.record(v.string(), setting)), {}),
  /** Facts about the user's servers, from `--service`: options of the lock's services that shrinking never removes. */
  statedOptions: v.optional(statedSchema),
  /** Clocks that are wrong from the start, by node. */
  clocks: v.optional(
    v.record(
      v.string(),
      v.strictObject({
        /** How far the wall clock is ahead of true time at the start, in ms. */
        offsetMs: v.optional(signedMs, 0),
        /** How much faster both clocks of the node run, in parts per million. */
        driftPpm: v.optional(
          v.pipe(v.number('parts per million'), v.minValue(-900_000, 'at least -900000 ppm')),
          0,
        ),
      }),
    ),
    {},
  ),
  /** The faults, each with its moment. */
  faults: v.optional(v.array(fault, 'a list of faults'), []),
  /** True time at which the run ends at the latest, in ms. */
  horizonMs: v.optional(ms, 180_000),
  /** How long a client may wait for the lock while nothing prevents it from getting it, in ms. */
  progressWithinMs: v.optional(ms, 60_000),
  /** The run ends at this number of events at the latest. */
  eventsMax: v.optional(whole(1, 1_000_000_000), 5_000_000),
})

/** A plan with every default filled in. */
export type Plan = Omit<Contents<v.InferOutput<typeof planSchema>>, 'locksim'>
/** A plan as it is written in a file: fields with a default may be left out. */
export type PlanInput = v.InferInput<typeof planSchema>

/**
 * Reads a plan. Its parameters get the defaults of the version that it names.
 *
 * @throws InputError naming each wrong field, what was found and what was expected
 */
export const parsePlan = (input: unknown): Plan => {
  refuseReserved(input)
  const read = readBySchema(planSchema, input, {
    title: 'the plan is not valid:',
    whole: 'the plan',
  })
  if (read.locksim === undefined) return read
  const { locksim, ...plan } = read
  return {
    ...plan,
    parameters: { ...earlierDefaults(plan.algorithm, locksim), ...plan.parameters },
  }
}

/** Names with a special meaning in JavaScript. The schema library drops them silently. */
const RESERVED = ['__proto__', 'constructor', 'prototype']

const refuseReserved = (input: unknown): void => {
  if (typeof input !== 'object' || input === null) return
  for (const [field, value] of Object.entries(input)) {
    if (typeof value !== 'object' || value === null) continue
    const found = RESERVED.find((name) => Object.hasOwn(value, name))
    if (found !== undefined) {
      throw new InputError(
        `the plan is not valid:\n  ${field}.${found}: ${unknownName('field', found, [])}`,
      )
    }
  }
}

/** What a scenario adds to a plan that names a lock. */
export type ScenarioPlan = Omit<PlanInput, 'format' | 'algorithm' | 'scenario' | 'seed'>

/** The reason why a scenario or a class of faults does not apply to a lock. */
export interface Skip {
  readonly skip: string
}

/** The plan with each fault that begins at a time so much later. */
export const withLaterFaults = (plan: Plan, ms: number): Plan => ({
  ...plan,
  faults: plan.faults.map((one) =>
    typeof one.at === 'number' ? { ...one, at: one.at + ms } : one,
  ),
})
