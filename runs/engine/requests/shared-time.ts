/** Finds two writes of jobs that a time was meant to tell apart, as a version, a key or a cursor, and that got the same one. */

import type { TraceEvent } from '#sim'
import { EPOCH_MS } from '../plan/epoch.ts'
import { jobRequestsIn, shapeOfText } from './job-requests.ts'
import type { JobRequest } from './job-requests.ts'
import { meaningOf } from './request-meaning.ts'
import type { RequestMeaning } from './request-meaning.ts'
import { sqlReplyOf } from './sql-text.ts'

export interface SharedTime {
  readonly use: 'version' | 'key' | 'cursor'
  readonly unit: 'millisecond' | 'second'
  /** The table or the key, and the column if a statement names it. */
  readonly target: string
  readonly column?: string | undefined
  readonly first: JobRequest
  readonly second: JobRequest
}

/** A time in whole ms or seconds: a date, or a count since 1970. */
const COARSE_TIME =
  /\d{4}-\d\d-\d\d[ T]\d\d:(\d\d):(\d\d(?:\.\d{1,3})?)(?:000)?(?![\d.])|(?<![\d.])(17\d{8})(\d{3})?(?![\d.])/g

/** Time zones differ by multiples of this, so times are compared within it. */
const PERIOD_MS = 900_000

/** Those in a text, as times of the run. */
export const timesIn = (text: string): readonly number[] =>
  [...text.matchAll(COARSE_TIME)].map(([, minutes = 0, seconds, count, ms = 0]) => {
    const wholeMs = Math.round((60 * Number(minutes) + Number(seconds ?? count)) * 1_000)
    return (wholeMs + Number(ms) + PERIOD_MS - (EPOCH_MS % PERIOD_MS)) % PERIOD_MS
  })

interface Sent extends RequestMeaning {
  readonly request: JobRequest
  readonly hold: string
  readonly doneMs: number
  readonly times: readonly number[]
  /** The times in its reply. */
  readonly shown: readonly number[]
}

const sentOf = (request: JobRequest): Sent => {
  const meaning = meaningOf(request)
  const { value } = (request.answered?.body ?? {}) as { readonly value?: unknown }
  return {
    ...meaning,
    request,
    hold: request.asked.hold,
    doneMs: request.answered?.atMs ?? Infinity,
    times: timesIn(meaning.text),
    shown: timesIn(String(meaning.cells ?? (meaning.store === 'redis' ? value : ''))),
  }
}

/** The requests of a run, in the order of their effects. */
class Requests {
  readonly all: readonly Sent[]
  /** Those that have changed data for good. */
  readonly writes: readonly Sent[]

  constructor(events: readonly TraceEvent[]) {
    this.all = jobRequestsIn(events)
      .filter(({ answered }) => answered !== undefined)
      .map(sentOf)
      .sort((one, other) => one.doneMs - other.doneMs)
    this.writes = this.all.filter((one) => {
      if (!one.isWrite || one.result !== 'done') return false
      const end = one.isInTransaction && this.ofJob(one).find(isEndAfter(one))
      return !one.isInTransaction || (end && end.result === 'done' && end.verb !== 'ROLLBACK')
    })
  }

  ofJob({ hold }: Sent): readonly Sent[] {
    return this.all.filter((one) => one.hold === hold)
  }

  /** The writes to the same table or key that came before. */
  before(write: Sent): readonly Sent[] {
    const earlier = this.all.slice(0, this.all.indexOf(write))
    return earlier.filter((one) => one.targets[0] === write.targets[0] && this.writes.includes(one))
  }

  /** Whether its job has got this time from a server before. */
  hasRead(sent: Sent, time: number): boolean {
    const own = this.ofJob(sent)
    return own.slice(0, own.indexOf(sent)).some(({ shown }) => shown.includes(time))
  }

  /** The unit of this time if the server's clock showed it at the write, or at the beginning of its transaction. */
  unitAt(write: Sent, time: number): SharedTime['unit'] | undefined {
    const begin = write.isInTransaction
      ? this.ofJob(write).findLast((one) => one.verb === 'BEGIN' && one.doneMs <= write.doneMs)
      : undefined
    const sinceMs = [write, begin].flatMap((one) =>
      one ? ((one.request.arrivedMs ?? 0) % PERIOD_MS) - time : [],
    )
    if (sinceMs.some((ms) => Math.abs(ms) < 1)) return 'millisecond'
    return time % 1_000 === 0 && sinceMs.some((ms) => Math.abs(ms) < 1_000) ? 'second' : undefined
  }
}

const isEndAfter = (write: Sent) => (one: Sent) =>
  one.store === write.store &&
  one.doneMs >= write.doneMs &&
  /^(?:COMMIT|END|EXEC|ROLLBACK)$/.test(one.verb)

const found = (use: SharedTime['use'], first: Sent, second: Sent, time: number): SharedTime => ({
  use,
  unit:
    use !== 'key' && time % 1_000 === 0 && second.doneMs - first.doneMs >= 1
      ? 'second'
      : 'millisecond',
  target: second.targets[0] ?? '',
  first: first.request,
  second: second.request,
})

/** The columns that a condition compares with a time by this operator, each with that time. */
const compared = (text: string, operator: string) =>
  [
    ...text
      .replace(/^.*?(?: where |$)/i, '')
      .matchAll(new RegExp(`(\\w+) ?${operator} ?('[^']*'|\\d+)`, 'g')),
  ].flatMap(([, column, value = '']) => timesIn(value).map((time) => ({ column, time })))

const whereOf = ({ text }: Sent): string | undefined => / where .*/i.exec(text)?.[0]

/** A write has left the version as it was, so the check of a later write with the same version has passed. */
function* unchangedVersions(requests: Requests): Generator<SharedTime> {
  for (const late of requests.writes) {
    const checks =
      late.verb === 'EVAL'
        ? late.times.map((time) => ({ column: undefined, time }))
        : compared(late.text, '=')
    for (const { column, time } of checks.filter((one) => requests.hasRead(late, one.time))) {
      const second = requests
        .before(late)
        .find((one) => whereOf(one) === whereOf(late) && requests.hasRead(one, time))
      const first = second && requests.before(second).at(-1)
      if (first === undefined || second === undefined || second.hold === late.hold) continue
      const isSetAgain = second.times.filter((one) => one === time).length > 1
      const isByServer = second.store === 'sql' && requests.unitAt(second, time) !== undefined
      if (isSetAgain || isByServer) yield { ...found('version', first, second, time), column }
    }
  }
}

/** A write that must be newer than its row has been refused for having the same time. */
function* tiedVersions(requests: Requests): Generator<SharedTime> {
  for (const second of requests.all.filter((one) => one.isWrite && one.result === 'nothing')) {
    const [, upserted] = / do update .* where .*\b(\w+) ?< ?\1\b/i.exec(second.text) ?? []
    const checks = upserted
      ? second.times.map((time) => ({ column: upserted, time }))
      : compared(second.text, '<').filter(({ column, time }) =>
          compared(` where ${second.text}`, '=').some(
            (set) => set.column === column && set.time === time,
          ),
        )
    for (const { column, time } of checks.filter((one) => !requests.hasRead(second, one.time))) {
      const first = requests.before(second).findLast(({ times }) => times.includes(time))
      if (first && first.text !== second.text)
        yield { ...found('version', first, second, time), column }
    }
  }
}

const INSERTED =
  /(?:\(([^()]*)\))? values ?\((.*?)\)(?: on conflict ?(?:\(([^()]*)\))?|$| returning)/i

/** The part of a write that says what it creates or replaces. */
const keyOf = ({ verb, text, store, idempotencyKey }: Sent): string => {
  const words = text.split(' ')
  if (store === 'http') return idempotencyKey ?? (verb === 'PUT' ? text : '')
  if (verb === 'ZADD' || verb === 'SADD') return `${words[1]} ${words.at(-1)}`
  if (/^H?SET(?:NX|EX)?$/.test(verb)) return words.slice(1, verb[0] === 'H' ? 3 : 2).join(' ')
  const [, columns = '', values = '', unique] = INSERTED.exec(text) ?? []
  const names = columns.split(/, ?/)
  const cells = values.match(/(?:'[^']*'|[^,])+/g) ?? []
  if (verb !== 'INSERT' || !/ on conflict/i.test(text)) return ''
  if (columns === '' || unique === undefined) return cells[0] ?? ''
  return unique
    .split(/, ?/)
    .map((one) => cells[names.indexOf(one)])
    .join()
}

/** The key that PostgreSQL names when it refuses a duplicate. */
const refusedKeyOf = ({ request }: Sent): string =>
  (sqlReplyOf(request.answered).answers ?? [])
    .map((one) => (one.type === 'report' && one.code === '23505' ? one.detail : ''))
    .join('')

/** A write has been refused, or has replaced another, because their keys are made from the same time. */
function* sameKeys(requests: Requests): Generator<SharedTime> {
  for (const second of requests.all.filter(({ isWrite }) => isWrite)) {
    const [refused, key] = [refusedKeyOf(second), keyOf(second)]
    // Jobs that share a whole second mostly mean to, as in a rate limit.
    const times = timesIn((refused || key).replaceAll(/(?<!\d)\d{10}(?!\d)/g, ''))
    for (const time of times.filter((one) => !requests.hasRead(second, one))) {
      const isOfNow = (one: Sent) => requests.unitAt(one, time) !== undefined
      const first = requests
        .before(second)
        .filter((one) => shapeOfText(one) === shapeOfText(second))
        .findLast((one) =>
          refused ? one.times.includes(time) || isOfNow(one) : keyOf(one) === key,
        )
      // Not a time that the work has, such as that of a booking; and a job repeats its own write on purpose.
      const ageMs = (second.doneMs % PERIOD_MS) - time
      const isRepeated = first?.hold === second.hold && first.text === second.text
      if (first && !isRepeated && ageMs > -1 && ageMs < 1_000)
        yield found('key', first, second, time)
    }
  }
}

/** A reader asks for what is newer than a time, and a row has got that time after the reader had seen it. */
function* passedRows(requests: Requests): Generator<SharedTime> {
  for (const read of requests.all.filter(({ verb }) => verb === 'SELECT')) {
    // A cursor with a second column also asks for the rows of the same time.
    if (compared(read.text, '=').length > 0) continue
    for (const { column, time } of compared(read.text, '>')) {
      const isOfTable = ({ targets }: Sent) => targets[0] === read.targets[0]
      const seen = requests.all.find((one) => isOfTable(one) && one.shown.includes(time))
      const [first, ...others] = requests.writes.filter(
        (one) =>
          isOfTable(one) &&
          (one.times.length > 0 ? one.times.includes(time) : requests.unitAt(one, time)),
      )
      const second = others.find(({ doneMs }) => doneMs >= (seen?.doneMs ?? Infinity))
      if (first && second) yield { ...found('cursor', first, second, time), column }
    }
  }
}

/** In a full trace. */
export const sharedTimeIn = (events: readonly TraceEvent[]): SharedTime | undefined => {
  const requests = new Requests(events)
  for (const find of [unchangedVersions, tiedVersions, sameKeys, passedRows])
    for (const shared of find(requests)) return shared
  return undefined
}
