/** The rows of a story: one for each event that matters. Parallel requests and refused attempts are merged. */

import { faults } from '#sim'
import type { AnyFaultPlan, TraceEvent } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'
import type { RunSetup } from '../../engine/run/setup.ts'
import { startBoard } from './board.ts'
import type { Snapshot } from './board.ts'
import type { ExplainingRequests } from './explaining-requests.ts'
import {
  answersOf,
  isShownByParticipant,
  isUpkeep,
  NO_ANSWER,
  requestText,
  volleyText,
} from '../../engine/requests/message-rows.ts'
import type { Answers } from '../../engine/requests/message-rows.ts'
import type { Step } from './jobs/job-steps.ts'
import { keptGrantsIn } from '../../engine/requests/kept-grants.ts'
import { replyTo } from '../../engine/requests/reply-words.ts'
import { overwritesOf } from './overwrites.ts'
import { PROMPT_MS, sentenceOf } from './sentences.ts'
import type { SentenceContext, Sentence, Tone } from './sentences.ts'
import { does } from './wording.ts'
import type { Wording } from './wording.ts'

/** One line of a story, as plain data. */
export interface Row extends Wording {
  readonly atMs: number
  /** The wall clock of the node, if it differs from true time. */
  readonly wallMs?: number
  /** The kind of its main event. */
  readonly kind: TraceEvent['kind']
  /** The client that a row of a server is about. In an operation, whose actors are jobs, the node of the row. */
  readonly client?: string
  /** The kind of the fault that begins with it. */
  readonly fault?: AnyFaultPlan['kind']
  /** The nodes that its fault affects, if it announces the beginning or the end of one. */
  readonly affected?: readonly string[]
  /** Whether it is the end of a process that was asked to end. */
  readonly isStopped?: boolean
  /** Whether it is a warning after which its client still sent its write. */
  readonly isIgnored?: boolean
  readonly tone: Tone
  /** The line of the lock's code that caused it, e.g. `my-lock.ts:12`, if it is in a file. */
  readonly source?: string
  /** How often it happened, and the last time. */
  readonly times: number
  readonly untilMs: number
  /** The events of the row, by their index in the trace. The first is the main one. */
  readonly events: readonly number[]
  /** The requests whose replies explain it, by their index in the trace. */
  readonly explainedBy?: readonly number[]
  /** The board after the row: beliefs and grants. */
  readonly board: Snapshot
  /** In an operation: the parts of a request, with its server or host. */
  readonly request?: Pick<Step, 'text' | 'result' | 'remark' | 'effect'> & { readonly to: string }
  /** In an operation: how little it explains of the data. */
  readonly rank?: number
}

/** A row before merging. */
interface Draft extends Row {
  /** Rows with the same key are merged, up to the next row without a key. */
  readonly key: string | undefined
  /** Whether it has a request that explains another row. It is not merged into an earlier row, or into a refused attempt. */
  readonly explains: boolean
  readonly events: number[]
  times: number
  untilMs: number
}

const promptWritesOf = (events: readonly TraceEvent[]): ReadonlySet<string> => {
  const sentMs = new Map<string, number>()
  const prompt = new Set<string>()
  for (const event of events) {
    if (event.kind === 'write-sent') sentMs.set(event.hold, event.atMs)
    else if (
      event.kind === 'store-written' ||
      (event.kind === 'store-refused' && event.operation === 'write')
    ) {
      const atMs = sentMs.get(event.hold)
      // Own work does not state when it sends a write, so none is called delayed.
      if (atMs === undefined || event.atMs - atMs < PROMPT_MS) prompt.add(event.hold)
    }
  }
  return prompt
}

/** Events that a fault causes while a message is sent. They may come between the requests of one volley. */
const FATES: readonly TraceEvent['kind'][] = [
  'message-lost',
  'message-delayed',
  'message-duplicated',
]

interface Volley {
  readonly text: string
  readonly source: string | undefined
  /** Its messages, by their index in the trace. */
  readonly events: number[]
}

/** The volleys of a trace, by their first message. */
const volleysOf = (
  events: readonly TraceEvent[],
  answers: Answers,
): ReadonlyMap<TraceEvent, Volley> => {
  const volleys = new Map<TraceEvent, Volley>()
  let volley: Extract<TraceEvent, { kind: 'request-sent' }>[] = []
  let places: number[] = []
  const flush = (): void => {
    const [first] = volley
    if (first !== undefined)
      volleys.set(first, {
        text: volleyText(volley, answers),
        source: first.source,
        events: places,
      })
    volley = []
    places = []
  }
  for (const [index, event] of events.entries()) {
    const [first] = volley
    if (event.kind === 'request-sent' && event.to !== 'store') {
      const isQuiet = isUpkeep(event.body) || isShownByParticipant(event.to, event.body)
      if (isQuiet && answers.get(event.message) !== NO_ANSWER) continue
      const together =
        first !== undefined &&
        first.node === event.node &&
        first.atMs === event.atMs &&
        requestText(first.body) === requestText(event.body)
      if (!together) flush()
      volley.push(event)
      places.push(index)
    } else if (first !== undefined && event.node === first.node && !FATES.includes(event.kind))
      flush()
  }
  flush()
  return volleys
}

const FAULT_EFFECTS: readonly TraceEvent['kind'][] = [
  'paused',
  'stopping',
  'crashed',
  'promoted',
  'clock-changed',
]

const isEffectOf = (fault: TraceEvent, next: TraceEvent | undefined): next is TraceEvent =>
  fault.kind === 'fault-began' &&
  next !== undefined &&
  next.atMs === fault.atMs &&
  FAULT_EFFECTS.includes(next.kind)

const ignoredWarningsOf = (events: readonly TraceEvent[]): ReadonlySet<TraceEvent> => {
  const warnings = new Map<string, TraceEvent>()
  const ignored = new Set<TraceEvent>()
  for (const event of events) {
    if (event.kind === 'lost') warnings.set(event.hold, event)
    const warning = event.kind === 'write-sent' ? warnings.get(event.hold) : undefined
    if (warning !== undefined) ignored.add(warning)
  }
  return ignored
}

/** All rows of a run, before repetitions are merged. */
const allRows = (
  plan: Plan,
  { fencing, due }: RunSetup,
  events: readonly TraceEvent[],
  explaining: ExplainingRequests,
): Draft[] => {
  const explainers = new Set([...explaining.values()].flat())
  const volleys = volleysOf(events, answersOf(events, replyTo))
  const context: SentenceContext = {
    board: startBoard(plan),
    faultPlans: plan.faults,
    overwrites: overwritesOf(events),
    ignoredWarnings: ignoredWarningsOf(events),
    keptGrants: keptGrantsIn(events),
    promptWrites: promptWritesOf(events),
    comparesValues: fencing === 'compare',
    hasDueTimes: due !== undefined,
    isPerDueTime: due?.perDueTime === true,
  }
  const rows: Draft[] = []
  /** The code line of the last request of each client. A grant is shown with the same line. */
  const lastSources = new Map<string, string>()
  let seen = 0
  const see = (event: TraceEvent): void => {
    context.board.see(event)
    seen++
  }
  events.forEach((event, index) => {
    if (index >= seen) see(event)
    // A fault is announced before it takes effect. Its row shows the state of the node afterwards.
    for (let next = events[seen]; isEffectOf(event, next); next = events[seen]) see(next)
    const volley = volleys.get(event)
    const explains = volley?.events.some((one) => explainers.has(one)) ?? false
    const explainedBy = explaining.get(index) ?? []
    const said: Sentence | undefined =
      volley === undefined
        ? sentenceOf(event, context)
        : {
            ...does(event.node, volley.text, `sends ${volley.text}`),
            tone: explains ? 'plain' : 'quiet',
            mergeable: true,
          }
    if (said === undefined) return
    const { actor, text, sentence, tone = 'plain', mergeable = false } = said
    const fault = 'fault' in event ? plan.faults[event.fault] : undefined
    if (volley?.source !== undefined) lastSources.set(actor, volley.source)
    const source = event.kind === 'granted' ? lastSources.get(actor) : volley?.source
    rows.push({
      atMs: event.atMs,
      ...(event.wallMs === undefined ? {} : { wallMs: event.wallMs }),
      actor,
      kind: event.kind,
      ...('client' in event && event.client !== actor ? { client: event.client } : {}),
      ...(event.kind === 'fault-began' ? { fault: event.what as AnyFaultPlan['kind'] } : {}),
      ...(fault === undefined ? {} : { affected: faults[fault.kind].nodes(fault) }),
      ...(event.kind === 'crashed' && event.stopped !== undefined ? { isStopped: true } : {}),
      ...(context.ignoredWarnings.has(event) ? { isIgnored: true } : {}),
      text,
      sentence,
      tone,
      ...(source === undefined ? {} : { source }),
      times: 1,
      untilMs: event.atMs,
      events: volley?.events ?? [index],
      ...(explainedBy.length === 0 ? {} : { explainedBy }),
      board: context.board.snapshot(),
      explains,
      key: mergeable ? `${actor} ${text}` : undefined,
    })
  })
  return rows
}

/** Merges rows that repeat without another row in between. */
const merged = (rows: readonly Draft[]): Draft[] => {
  const result: Draft[] = []
  const known = new Map<string, Draft>()
  for (const row of rows) {
    const first = row.key === undefined || row.explains ? undefined : known.get(row.key)
    if (first !== undefined) {
      first.times++
      first.untilMs = row.atMs
      for (const event of row.events) first.events.push(event)
      continue
    }
    if (row.key === undefined) known.clear()
    else known.set(row.key, row)
    result.push(row)
  }
  return result
}

const sourceOf = (row: Row | undefined): { readonly source?: string } =>
  row?.source === undefined ? {} : { source: row.source }

/** Puts each attempt on one row: the request, and whether it was refused. */
const attempts = (rows: readonly Draft[]): Draft[] => {
  const gone = new Set<Draft>()
  const joined = rows.map((row, index) => {
    if (row.kind !== 'acquiring') return row
    const { actor } = row
    const volleys: Draft[] = []
    let denied: Draft | undefined
    for (let later = index + 1; later < rows.length; later++) {
      const next = rows[later] as Draft
      if (next.actor !== actor) continue
      if (next.kind === 'request-sent') volleys.push(next)
      else if (next.kind !== 'note' && next.kind !== 'push-arrived') {
        denied = next.kind === 'denied' ? next : undefined
        break
      }
    }
    const [first, ...more] = volleys
    if (denied === undefined || volleys.some(({ explains }) => explains)) {
      if (first?.atMs !== row.atMs) return row
      gone.add(first)
      const events = [...row.events, ...first.events]
      return {
        ...row,
        ...sourceOf(first),
        events,
        ...does(actor, `requests the lock: ${first.text}`),
        key: undefined,
      }
    }
    const drawn = [...volleys, denied]
    for (const other of drawn) gone.add(other)
    const asked = first === undefined ? '' : `: ${first.text}`
    const rest = more.length === 0 ? '' : ', …'
    const text = `is refused${asked}${rest}`
    const events = [row, ...drawn].flatMap((one) => one.events)
    return {
      ...row,
      ...sourceOf(first),
      events,
      ...does(actor, text),
      tone: 'quiet' as const,
      key: `${actor} ${text}`,
    }
  })
  return joined.filter((_row, index) => !gone.has(rows[index] as Draft))
}

/** The rows of a story. */
export const rowsOf = (
  plan: Plan,
  setup: RunSetup,
  events: readonly TraceEvent[],
  explaining: ExplainingRequests,
): readonly Row[] =>
  merged(attempts(allRows(plan, setup, events, explaining))).map(
    ({ key: _key, explains: _explains, ...row }) => row,
  )
