/** Trace files: JSON Lines with a header, one event per line, and the outcome in the last line. */

import { createHash } from 'node:crypto'
import { closeSync, openSync } from 'node:fs'
import { dirname } from 'node:path'
import * as v from 'valibot'
import type { InferOutput } from 'valibot'
import { LocksimBug } from '#sim'
import type { TraceEvent } from '#sim'
import type { AnyAlgorithm } from '#algorithms'
import { given } from '../engine/plan/defaults.ts'
import { InputError } from '../engine/plan/errors.ts'
import { readBySchema } from '../engine/plan/issues.ts'
import { resolvePlan } from '../engine/run/resolve-plan.ts'
import { formatIn, traceEndNow, upToDate } from './migrations.ts'
import { commandLine } from '../engine/plan/repeat.ts'
import { splitPath } from './json-file.ts'
import { judgeTrace } from './judge-trace.ts'
import { asReadFrom, asWrittenIn } from './module-path.ts'
import { parsePlan } from '../engine/plan/plan.ts'
import type { Plan } from '../engine/plan/plan.ts'
import { warnOfUnknown } from '../engine/plan/unknown-names.ts'
import type { RunResult } from '../engine/run/run-plan.ts'
import { parseJson } from './parse-json.ts'
import { linesOf } from './read-text.ts'
import { asWrittenBy } from './saved-defaults.ts'
import { CHUNK_CHARACTERS, draftOf, fileError, writeAll } from './text-file.ts'
import {
  endOf,
  eventLine,
  readEvent,
  TRACE_FORMAT,
  traceEnd,
  traceHeader,
} from '../engine/run/trace.ts'
import type { TraceEnd } from '../engine/run/trace.ts'
import { setupIn, setupOf } from '../engine/run/setup.ts'
import type { RunSetup } from '../engine/run/setup.ts'
import { VERSION } from './version.ts'

/** The first line of a trace. Module paths in its plan are relative to the current folder. */
interface TraceHeader extends RunSetup {
  readonly locksim: string
  readonly plan: Plan
}

/** A whole trace in memory. The event at index 0 is line 2 of the file. */
export interface Trace extends TraceHeader {
  readonly events: readonly TraceEvent[]
  readonly end: TraceEnd
  /** Guarantees that decide because a defect of the lock violated them. */
  readonly defective?: readonly string[]
}

/** Writes a trace during a run. */
export interface TraceWriter {
  event(event: TraceEvent): void
  /** Writes the last line, and gives the file its name. */
  end(result: RunResult, defective?: readonly string[]): void
  /** Ends without the last line. The incomplete trace keeps the name `….partial`. */
  abandon(): void
}

const CHECKSUM_DIGITS = 16

/** Shows lines that are lost, doubled or moved. It leaves out the other fields, which tools may reformat and later versions may extend. */
const newChecksum = () => {
  const hash = createHash('sha256')
  return {
    add: ({ atMs, node, kind }: TraceEvent): void => void hash.update(`${atMs} ${node} ${kind}\n`),
    digest: (): string => hash.digest('hex').slice(0, CHECKSUM_DIGITS),
  }
}

/**
 * Opens a trace file for a run of this plan and writes its header. Until the trace is complete, the file is called
 * `….partial`, and an earlier trace stays as it is.
 *
 * @param algorithm the lock itself, if it is not in the registry
 * @throws InputError when the plan cannot be run, or the file cannot be written, now or later
 */
export const openTrace = (path: string, plan: Plan, algorithm?: AnyAlgorithm): TraceWriter => {
  const setup = setupOf(resolvePlan(plan, algorithm))
  const attempt = <Result>(act: () => Result): Result => {
    try {
      return act()
    } catch (error) {
      throw fileError('write the trace', path, error)
    }
  }
  const draft = attempt(() => draftOf(path, (name) => `${name}.partial`))
  const file = attempt(() => openSync(draft.path, 'w', draft.mode))
  let pending = ''
  let failure: unknown
  const put = (line: string): void => {
    pending += `${line}\n`
    if (pending.length < CHUNK_CHARACTERS) return
    // Thrown at the end: inside the run it would look like an error of the lock.
    if (failure === undefined) {
      try {
        writeAll(file, pending)
      } catch (error) {
        failure = error
      }
    }
    pending = ''
  }
  const writeRest = (): void => {
    try {
      if (failure !== undefined) throw failure
      writeAll(file, pending)
    } finally {
      closeSync(file)
    }
  }
  const close = (): void => {
    attempt(() => {
      try {
        writeRest()
      } catch (error) {
        draft.remove()
        throw error
      }
    })
  }
  const written = asWrittenIn(dirname(path), plan)
  put(JSON.stringify({ format: TRACE_FORMAT, locksim: VERSION, ...setup, plan: written }))
  const checksum = newChecksum()
  return {
    event(event) {
      checksum.add(event)
      put(eventLine(event))
    },
    end(result, defective) {
      put(JSON.stringify({ end: endOf(result), checksum: checksum.digest(), defective }))
      close()
      attempt(() => draft.publish())
    },
    abandon: close,
  }
}

/** One line of a trace after its header. */
export type TraceLine =
  | { readonly line: number; readonly text: string; readonly event: TraceEvent }
  | ({ readonly line: number; readonly text: string } & InferOutput<typeof traceEnd>)

/** An open trace: its header, and its lines on demand. */
export interface TraceReader extends TraceHeader {
  /**
   * Every line after the header; the last one is the end.
   *
   * @throws InputError naming the invalid line, or if the end is missing
   */
  lines(): Generator<TraceLine, void, void>
}

/** Saved plans have one field per line; each line of a trace is a whole value. */
const BEGINS_PLAN = /^\s*\{\s*(?:$|"format"\s*:\s*"locksim-plan\/)/

/** The first line of a trace. */
interface FirstLine {
  readonly locksim: string
  readonly plan: Plan
  /** The setup of the run. If the trace does not contain it, it follows from the lock, which must be loaded. */
  readonly setup: () => RunSetup
  /** Whether it does not. */
  readonly needsLock: boolean
}

/** Traces of release 7df8c2d do not describe their lock. */
const WITHOUT_SETUP = 'locksim-trace/1'
const headerWithoutSetup = v.pick(traceHeader, ['locksim', 'plan'])

const firstLine = (path: string, text: string | undefined): FirstLine => {
  if (text === undefined || text.trim() === '') throw new InputError(`${path}: the file is empty`)
  if (BEGINS_PLAN.test(text)) {
    throw new InputError(`${path}: not a trace; to run a plan: ${commandLine(['replay', path])}`)
  }
  const where = `${path}, line 1`
  const value = parseJson(text, where)
  const options = { title: `${where}: not the header of a trace:`, whole: 'the line', where }
  const planOf = (plan: unknown, version: string): Plan =>
    asWrittenBy(version, path, asReadFrom(dirname(path), parsePlan(plan)))
  if (formatIn(value) === WITHOUT_SETUP) {
    const { locksim, plan } = readBySchema(headerWithoutSetup, value, {
      ...options,
      where: undefined,
    })
    const read = planOf(plan, locksim)
    return { locksim, plan: read, setup: () => setupOf(resolvePlan(read)), needsLock: true }
  }
  const header = readBySchema(traceHeader, upToDate(where, value, TRACE_FORMAT), options)
  const { locksim, plan } = header
  return { locksim, plan: planOf(plan, locksim), setup: () => setupIn(header), needsLock: false }
}

/** Reads the first line of a trace, and whether its lock must be loaded before the others can be read. */
export const readFirstLine = (path: string): Pick<FirstLine, 'plan' | 'needsLock'> => {
  const texts = linesOf(path)
  const { value } = texts.next()
  texts.return()
  return firstLine(path, value ?? undefined)
}

/** Warns of the fields of an event that another version has written, once for each kind of event. */
const warnOfFields = (path: string, written: object, event: TraceEvent): void => {
  const known = Object.keys(event)
  const names = Object.keys(written)
  if (names.length === known.length) return
  const unknown = names.filter((name) => !known.includes(name)).map((name) => ({ name, known }))
  warnOfUnknown(`${path}, events of the kind "${event.kind}"`, 'field', unknown)
}

function* traceLines(path: string, texts: Iterator<string>): Generator<TraceLine, void, void> {
  let line = 1
  for (let next = texts.next(); next.done !== true; next = texts.next()) {
    line++
    const text = next.value
    if (text === '') continue
    const where = `${path}, line ${line}`
    const value = parseJson(text, where)
    if (typeof value === 'object' && value !== null && Object.hasOwn(value, 'end')) {
      const title = `${where}: not the end of a trace:`
      yield {
        line,
        text,
        ...readBySchema(traceEnd, traceEndNow(value), { title, whole: 'the line', where }),
      }
      const more = texts.next()
      if (more.done !== true)
        throw new InputError(
          `${path}, line ${line + 1}: unexpected text after the end of the trace`,
        )
      return
    }
    const event = readEvent(value, where)
    warnOfFields(path, value as object, event)
    yield { line, text, event }
  }
  throw new InputError(
    `${path}: the trace is incomplete: it has ${line - 1} events and no end, as after an interrupted run`,
  )
}

/**
 * Opens a trace file and reads its header.
 *
 * @throws InputError if it is not a trace, or has another format
 */
export const openTraceReader = (path: string): TraceReader => {
  const texts = linesOf(path)
  const { value } = texts.next()
  const { locksim, plan, setup } = firstLine(path, value ?? undefined)
  return { locksim, ...setup(), plan, lines: () => traceLines(path, texts) }
}

/**
 * Reads a whole trace.
 *
 * @throws InputError naming the invalid line, or if lines are lost, doubled or moved
 */
export const readTrace = (path: string): Trace => {
  const reader = openTraceReader(path)
  const events: TraceEvent[] = []
  const checksum = newChecksum()
  let last: Extract<TraceLine, { end: TraceEnd }> | undefined
  for (const line of reader.lines()) {
    if ('end' in line) last = line
    else events.push(line.event)
  }
  if (last === undefined) throw new LocksimBug('the lines of a trace ended without its end')
  events.forEach(checksum.add)
  if (last.checksum !== undefined && last.checksum !== checksum.digest()) {
    throw new InputError(
      `${path}: the trace is damaged: lines were lost, doubled, moved or edited. To find the first one: ${commandLine(['replay', path])}`,
    )
  }
  const { lines: _lines, ...header } = reader
  const trace = { ...header, events, end: last.end, ...given({ defective: last.defective }) }
  // Without a checksum only other verdicts show damage, and this warns of them.
  if (last.checksum === undefined) judgeTrace(trace)
  return trace
}

/** Whether a file looks like a trace and not like a plan, by its first line. */
export const looksLikeTrace = (path: string): boolean => {
  const texts = linesOf(splitPath(path).file)
  const first = texts.next()
  texts.return()
  return first.done !== true && first.value.includes('"locksim-trace/')
}
