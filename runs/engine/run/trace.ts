/** The trace of a run as a document with many lines: a header, one event per line, and the end. */

import { VERDICTS } from '#checkers'
import { FACTS, STAMP, TRAFFIC } from '#sim'
import type { EventTable, FactEvent, TraceEvent } from '#sim'
import * as v from 'valibot'
import { InputError } from '../plan/errors.ts'
import { explainIssue, SCHEMA_FIELD } from '../plan/issues.ts'
import type { ReadonlyDeep } from '../plan/issues.ts'
import { planSchema } from '../plan/plan.ts'
import type { RunResult } from './run-plan.ts'
import { SETUP } from './setup.ts'

/** The version of the document. It changes if old traces would get another meaning. */
export const TRACE_FORMAT = 'locksim-trace/2'

/** The first line. New fields may be added: readers ignore unknown ones. */
export const traceHeader = v.object({
  ...SCHEMA_FIELD,
  /** The version of this document. */
  format: v.literal(TRACE_FORMAT, `"${TRACE_FORMAT}"`),
  /** The version of locksim that wrote it. */
  locksim: v.string('a version'),
  ...SETUP,
  /** The plan of the run, including all defaults. */
  plan: planSchema,
})

const finite = v.pipe(v.number(), v.finite())

/** The last line. */
export const traceEnd = v.object({
  end: v.object({
    /** A 64-bit hash of everything that happened, in hexadecimal. */
    hash: v.string(),
    /** Events of the simulator; more than the lines of the file. */
    events: finite,
    /** Why the run ended: all clients were done, or the limit of time or events was reached. */
    why: v.picklist(['finished', 'horizon', 'event-budget']),
    endedAtMs: v.pipe(finite, v.minValue(0)),
    /** Whether no event was left although a client still wanted the lock. */
    idle: v.boolean(),
    /** True time after which no fault was active; null if one was still active at the end. */
    faultsOverAtMs: v.nullable(finite),
    verdicts: v.array(
      v.object({ guarantee: v.string(), verdict: v.picklist(VERDICTS), evidence: v.string() }),
    ),
  }),
  /** A hash of the time, node and kind of all events, in their order. Traces of 0.1.0 and 0.2.0 have none. */
  checksum: v.exactOptional(v.string()),
  /** Guarantees that are required only because a defect violated them. Only further runs show that. */
  defective: v.exactOptional(v.array(v.string())),
})

/** The last line of a trace. */
export type TraceEnd = ReadonlyDeep<v.InferOutput<typeof traceEnd>>['end']

const schemasOf = (table: EventTable) =>
  Object.entries(table).map(([kind, fields]) => {
    const { atMs, node, wallMs } = STAMP
    return v.object({ atMs, node, kind: v.literal(kind), wallMs, ...fields })
  })

const facts = schemasOf(FACTS)
const events = [...facts, ...schemasOf(TRAFFIC)]
const eventOfKind = new Map(events.map((schema) => [schema.entries.kind.literal, schema]))

export const factEvent = v.variant('kind', facts) as unknown as v.GenericSchema<FactEvent>
export const traceEvent = v.variant('kind', events) as unknown as v.GenericSchema<TraceEvent>

const someEvent = v.object({ kind: v.picklist([...eventOfKind.keys()], 'the kind of an event') })

/**
 * One line between header and end.
 *
 * @throws InputError that begins with `where` and says what is wrong
 */
export const readEvent = (value: unknown, where: string): TraceEvent => {
  const kind = typeof value === 'object' && value !== null && 'kind' in value ? value.kind : ''
  const { success, output, issues } = v.safeParse(eventOfKind.get(String(kind)) ?? someEvent, value)
  if (success) return output as TraceEvent
  throw new InputError(`${where}: not an event: ${explainIssue(issues[0], 'the line')}`)
}

/** One event as one line: first when, where and what, then the other fields in the order of the simulator. */
export const eventLine = (event: TraceEvent): string => {
  const { atMs, node, kind, wallMs, ...rest } = event
  return JSON.stringify(
    wallMs === undefined ? { atMs, node, kind, ...rest } : { atMs, node, kind, wallMs, ...rest },
  )
}

/** The last line for a result. */
export const endOf = (end: RunResult<string>): TraceEnd => v.parse(traceEnd, { end }).end
