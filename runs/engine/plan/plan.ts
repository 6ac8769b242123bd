/** The plan: one JSON document that determines a run completely. */

import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan } from '#sim'
import * as v from 'valibot'
import { earlierDefaults } from './earlier-defaults.ts'
import { withFaultsOf } from './earlier-faults.ts'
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
  /** The version of the file format. */
  format: v.literal(PLAN_FORMAT, `"${PLAN_FORMAT}"`),
  /**
   * The version of locksim whose defaults apply to the parameters of a built-in lock. Default: the
   * one that runs the plan. `--save` writes it.
   */
  locksim: v.optional(versionSchema),
  /**
   * The name of a built-in lock or commit protocol, or the path of your module, relative to the
   * file of the plan.
   */
  algorithm: v.pipe(v.string('the name of a lock'), v.nonEmpty('the name of a lock')),
  /** Parameters of the lock that differ from its defaults. */
  parameters: v.optional(v.record(v.string(), setting), {}),
  /** The scenario that the plan came from. Does not affect the run. */
  scenario: v.optional(v.string('the name of a scenario')),
  /** The published fault sequence that the plan came from. Does not affect the run. */
  sequence: v.optional(v.string('the row of a sequence')),
  /** Whether the faults are random. If so, some of them may never take effect, which is not reported. */
  drawn: v.optional(v.boolean('true or false'), false),
  /** The random seed for latencies and jitter. The same plan with the same seed gives the same run. */
  seed: v.optional(
    v.pipe(
      v.number('an integer'),
      v.safeInteger('an integer'),
      v.minValue(0, 'an integer, 0 or more'),
    ),
    0,
  ),
  /** The number of clients. Their nodes are `client-1`, `client-2` and so on. */
  clients: v.optional(whole(1, 10_000), 2),
  /** The number of servers, if the lock allows a choice. Default: set by the lock. */
  servers: v.optional(whole(1, 101)),
  /** How many times each client takes the lock. For a scheduler, the number of due times. */
  rounds: v.optional(whole(1, 1_000_000), 1),
  /**
   * What the clients do. In each round, a client acquires the lock, reads the counter in the store,
   * works, writes the counter plus one (with the fencing token, if there is one), and releases the
   * lock. For a commit protocol, each client is a coordinator and each round a transaction on the
   * same row, and only `startMs` and `thinkMs` have an effect.
   */
  workload: v.optional(
    v.strictObject({
      /**
       * When each client begins; the last value applies to all further clients. For a scheduler,
       * how long after each due time the client asks.
       */
      startMs: v.optional(msList, [0]),
      /** Time between reading the store and writing it. */
      workMs: v.optional(ms, 100),
      /** Time between a release and the next attempt. */
      thinkMs: v.optional(ms, 50),
      /** Time between a refusal and the next attempt; up to the same time is added at random. */
      retryMs: v.optional(ms, 100),
      /**
       * Whether a client checks, right before it writes, that its lease has not expired and that no
       * loss of the lock was reported.
       */
      careful: v.optional(v.boolean('true or false'), false),
      /** Whether each client takes the lock a second time while it holds it, and releases that first. */
      nested: v.optional(v.boolean('true or false'), false),
      /**
       * How many clients share one process, like concurrent jobs. They are paused, crash and
       * restart together, and real code shares its memory.
       */
      clientsPerProcess: v.optional(whole(1, 10_000), 1),
      /** How long a client waits for the store. */
      storeTimeoutMs: v.optional(ms, 30_000),
      /**
       * How long the work takes in each of the first rounds: with `[100, 45000]`, a short hold
       * comes before a long one. Further rounds take `workMs`.
       */
      roundsWorkMs: v.optional(msList),
      /** Clients ask for the lock only when work is due. Default: as a scheduler declares it; for other locks, all the time. */
      due: v.optional(dueSchema),
      /** For a read/write lock: the numbers of the clients that only read, such as `[1, 3]`. Its model sees that as `me.reads`. */
      readers: v.optional(v.array(whole(1, 10_000), 'a list of numbers of clients')),
      /** For each client, its jobs in order. They replace its `rounds`. For a scheduler, each is one of the due times; for a worker of a queue, one of the jobs that it gets. */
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
      /**
       * How long a server takes to notice that a client has disappeared. The default is that of
       * Linux: 7,200 s + 9 × 75 s (tcp(7)).
       */
      keepaliveMs: v.optional(ms, 7_875_000),
      /** Whether real code gets the replies that arrive together on a connection in one `data` event. Default: one event each. */
      joinsReplies: v.optional(v.boolean('true or false')),
    }),
    {},
  ),
  /** The data that the lock protects: one counter. A commit protocol has no store. */
  store: v.optional(
    v.strictObject({
      /**
       * What the store checks: nothing (`off`), the fencing tokens of `writes` or of `all`
       * operations, or that nobody else wrote since the client read (`compare`). `writes` and `all`
       * need a lock that gives tokens. Default: set by the lock, mostly `off`.
       */
      fencing: v.optional(v.picklist(FENCING, '"off", "writes", "all" or "compare"')),
    }),
    {},
  ),
  /**
   * Options by service, such as `{ "redis": { "persistence": "always" } }`. See
   * docs/reference/services.md.
   */
  services: v.optional(v.record(v.string(), v.record(v.string(), setting)), {}),
  /**
   * Facts about your servers, from `--service`. They are options like those in `services`, but
   * shrinking never removes them.
   */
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
  /** What goes wrong, and when. See docs/reference/faults.md. */
  faults: v.optional(v.array(fault, 'a list of faults'), []),
  /**
   * The true time at which the run ends at the latest. `--clients` and `--rounds` raise it, so that
   * there is time for each hold, and so does a scenario for a long lease. If a pause or a delay
   * outlasts the default, the run is inconclusive.
   */
  horizonMs: v.optional(ms, 180_000),
  /**
   * The time within which some client must get a free lock, once no fault prevents it. For a commit
   * protocol, how long a participant may be in doubt.
   */
  progressWithinMs: v.optional(ms, 60_000),
  /** The maximum number of events. A run that reaches it is cut off. */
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
    ...withFaultsOf(plan, locksim),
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
