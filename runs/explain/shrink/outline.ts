/** The story of a counterexample: its key facts, one short line each, without times, to compare them with the run of an edited lock. */

import type { Verdict } from '#checkers'
import type { FactEvent, FactKind } from '#sim'
import { briefRequest, withoutOwnEnds } from '../../engine/plan/job-words.ts'
import { isClient } from '../../engine/plan/lock-setup.ts'
import { shapeOfText } from '../../engine/requests/job-requests.ts'

/** Marks omitted lines. */
const ELLIPSIS = '…'
/** Maximum length of a story. The middle of a longer one is omitted. */
const LINES_MAX = 40
const LINES_FIRST = 16

/** Facts that are listed once if they repeat: a client that is refused tries again until it gets the lock. */
const REPEATED: ReadonlySet<FactKind> = new Set([
  'acquiring',
  'denied',
  'reentering',
  'reentry-denied',
])
/** After these facts, the next request of a client is listed again. */
const NEWS: ReadonlySet<FactKind> = new Set(['granted', 'released', 'crashed', 'restarted', 'lost'])

interface Line {
  /** The client or node that the fact is about. */
  readonly who: string
  /** What happened. Begins with the kind of the fact. */
  readonly what: string
}

/** The line for a fact; undefined if another fact covers it, or if it differs from run to run. */
const lineOf = (event: FactEvent): Line | undefined => {
  const { node, kind } = event
  switch (kind) {
    case 'note':
    case 'finished':
    case 'read-returned':
    case 'clock-changed':
    case 'service-renewed':
    case 'paused':
    case 'resumed':
    case 'data-prepared':
    case 'key-leased':
    case 'jobs-over':
      return undefined
    case 'job-asks':
      return { who: node, what: `${kind}: ${briefRequest(shapeOfText(event))}` }
    case 'key-ended':
      return event.cause === 'request'
        ? undefined
        : { who: event.client, what: `${kind}: ${event.cause}` }
    case 'data-checked':
      return { who: node, what: `${kind}: ${event.why === undefined ? 'holds' : 'fails'}` }
    case 'service-granted':
    case 'queued':
    case 'unqueued':
    case 'store-read':
    case 'store-written':
      // Which of five servers completes the majority depends on latencies.
      return { who: event.client, what: kind }
    case 'store-refused':
      return { who: event.client, what: `${kind}: ${event.operation}` }
    case 'service-prolonged':
      return { who: event.client, what: `${kind}: request of ${event.by.client}` }
    case 'service-revoked': {
      const by =
        event.by === undefined || event.by.client === event.client ? '' : ` of ${event.by.client}`
      return { who: event.client, what: `${kind}: ${event.cause}${by}` }
    }
    case 'released':
    case 'left-inner':
      return { who: node, what: event.outcome === 'ok' ? kind : `${kind}: ${event.outcome}` }
    case 'voted':
      return { who: node, what: `${kind}: ${event.vote}` }
    case 'decided':
      return { who: node, what: `${kind}: ${event.decision}` }
    case 'job-ended':
    case 'transaction-ended':
      return { who: node, what: `${kind}: ${event.outcome}` }
    case 'fault-began':
    case 'fault-ended':
      return { who: node, what: `${kind}: ${event.what}` }
    default:
      return { who: node, what: kind }
  }
}

/** `2nd`, `11th`, `23rd`. */
const ordinal = (number: number): string => {
  const isTeen = number % 100 >= 11 && number % 100 <= 13
  const ending = isTeen ? undefined : (['th', 'st', 'nd', 'rd'] as const)[number % 10]
  return `${number}${ending ?? 'th'}`
}

/** All lines of a story, without a limit. */
export const storyLines = (facts: readonly FactEvent[]): readonly string[] => {
  const lines: string[] = []
  const counts = new Map<string, number>()
  const repeating = new Map<string, Set<FactKind>>()
  const lastRequests = new Map<string, string>()
  for (const event of withoutOwnEnds(facts)) {
    const line = lineOf(event)
    if (line === undefined) continue
    const { who, what } = line
    const text = `${who} ${what}`
    if (event.kind === 'job-asks') {
      // How often a job polls differs from run to run.
      if (!isClient(who) || lastRequests.get(event.hold) === what) continue
      lastRequests.set(event.hold, what)
    }
    if (NEWS.has(event.kind)) repeating.delete(who)
    if (REPEATED.has(event.kind)) {
      const said = repeating.get(who) ?? new Set()
      repeating.set(who, said)
      if (!said.has(event.kind)) lines.push(text)
      said.add(event.kind)
      continue
    }
    const nth = (counts.get(text) ?? 0) + 1
    counts.set(text, nth)
    lines.push(nth === 1 ? text : `${text} (${ordinal(nth)})`)
  }
  return lines
}

/** The facts up to the last one that the verdict cites; all facts if it cites none. */
const upToWitness = (
  facts: readonly FactEvent[],
  witness: Verdict['witness'],
): readonly FactEvent[] => {
  const cited = new Set(witness?.events)
  const last = facts.findLastIndex((event) => cited.has(event))
  return last === -1 ? facts : facts.slice(0, last + 1)
}

/** The story of a violation, up to the fact that completes it. If it is long, the middle is omitted. */
export const outlineOf = (
  facts: readonly FactEvent[],
  witness: Verdict['witness'],
): readonly string[] => {
  const lines = storyLines(upToWitness(facts, witness))
  if (lines.length <= LINES_MAX) return lines
  const kept = LINES_MAX - LINES_FIRST - 1
  return [...lines.slice(0, LINES_FIRST), ELLIPSIS, ...lines.slice(-kept)]
}

/** A line of a recorded story, with its number, counted from 1. */
export interface NumberedLine {
  readonly step: number
  readonly line: string
}

/**
 * The first line of a recorded story that is missing in a run. The lines before it were found in this order, possibly
 * with others in between. Undefined if none is missing.
 */
export const firstMissing = (
  recorded: readonly string[],
  lines: readonly string[],
): NumberedLine | undefined => {
  let from = 0
  for (const [index, line] of recorded.entries()) {
    if (line === ELLIPSIS) continue
    const found = lines.indexOf(line, from)
    if (found === -1) return { step: index + 1, line }
    from = found + 1
  }
  return undefined
}

/** The first line in which two stories differ; undefined if they are equal. */
export const firstDifferentLine = (
  recorded: readonly string[],
  story: readonly string[],
): NumberedLine | undefined => {
  const length = Math.max(recorded.length, story.length)
  for (let index = 0; index < length; index++) {
    if (recorded[index] !== story[index]) {
      return { step: index + 1, line: story[index] ?? recorded[index] ?? '' }
    }
  }
  return undefined
}

const LINE = /^(\S+) ([\w-]+)(?:: (.+?))?(?: \((\d+\w\w)\))?$/

/** A noun for each kind of fact, with the preposition before the client or node. */
const NOUNS: Readonly<Record<string, string>> = {
  acquiring: 'request by',
  granted: 'grant to',
  denied: 'refusal of',
  lost: 'loss reported to',
  releasing: 'release begun by',
  released: 'release by',
  'service-granted': 'grant by the servers to',
  'service-revoked': 'end of the grant by the servers to',
  'service-prolonged': 'renewal by another client of the grant to',
  'store-read': 'read by',
  'store-written': 'write by',
  'store-refused': 'refusal by the store of',
  'fault-began': 'fault at',
  'fault-ended': 'end of the fault at',
  crashed: 'crash of',
  restarted: 'restart of',
  decided: 'decision of',
  voted: 'vote of',
  'job-began': 'job of',
  'job-asks': 'request by',
  'job-ended': 'end of a job of',
  'key-ended': 'end of a key of',
  'data-checked': 'result of the',
}

/** A line of a story as a noun phrase: `the 2nd grant to client-1`. */
export const inWords = (line: string): string => {
  const [, who, kind = '', detail, nth] = LINE.exec(line) ?? []
  const noun = Object.hasOwn(NOUNS, kind) ? NOUNS[kind] : undefined
  if (who === undefined || noun === undefined) return `"${line}"`
  return `the ${nth === undefined ? '' : `${nth} `}${noun} ${who}${detail === undefined ? '' : ` (${detail})`}`
}
