/** Finds the first difference between two lists of events, by their lines in trace files. */

import { isDeepStrictEqual } from 'node:util'
import type { TraceEvent } from '#sim'
import { omitted } from '../engine/plan/defaults.ts'
import { eventLine } from '../engine/run/trace.ts'

/** The first event in which two runs of one plan differ. */
export interface EventDifference {
  /** Line in the trace files of both, counted from 1; the header is the first. */
  readonly line: number
  /** Time and node of the earlier of the two events. */
  readonly atMs: number
  readonly node: string
  /** The events as lines; undefined if one of the runs has ended. */
  readonly one: string | undefined
  readonly other: string | undefined
}

/** Not part of the run: the line of code, which edits move, and notes on the end. */
const IGNORED = ['source', 'checksum', 'defective']

/** Git may give a script or a statement other line ends. */
const withoutLineEnds = (_name: string, value: unknown): unknown =>
  typeof value === 'string' ? value.replaceAll('\r', '') : value

type Fields = Record<string, unknown>

const withoutIgnored = (fields: Fields): Fields => IGNORED.reduce(omitted, fields)

const eventIn = (line: string): object => {
  const event = withoutIgnored(JSON.parse(line, withoutLineEnds) as Fields)
  // Each message of a peer names its line, too.
  const { kind, sent } = event
  return kind === 'peer-stepped' && Array.isArray(sent)
    ? { ...event, sent: sent.map(withoutIgnored) }
    : event
}

/** Whether two trace lines are the same event. The order of fields and white space do not matter. */
export const isSameLine = (one: string, other: string): boolean =>
  one === other || isDeepStrictEqual(eventIn(one), eventIn(other))

/** The first difference between two lists of events; undefined if they are the same. */
export const firstDifference = (
  one: readonly TraceEvent[],
  other: readonly TraceEvent[],
): EventDifference | undefined => {
  for (let index = 0; index < Math.max(one.length, other.length); index++) {
    const events = [one[index], other[index]] as const
    const [left, right] = events.map((event) => event && eventLine(event)) as [string?, string?]
    if (left !== undefined && right !== undefined && isSameLine(left, right)) continue
    const there = events.filter((event) => event !== undefined)
    const earlier = there.reduce((first, next) => (next.atMs < first.atMs ? next : first))
    const { atMs, node } = earlier
    return { line: index + 2, atMs, node, one: left, other: right }
  }
  return undefined
}

const LENGTH_MAX = 300

/** Formats one side of a difference as a line for the user. */
export const tellDifference = (who: string, line: string | undefined): string => {
  const text = line ?? 'nothing more'
  return `  ${who} ${text.length > LENGTH_MAX ? `${text.slice(0, LENGTH_MAX - 1)}…` : text}`
}
