/** Clocks of a simulated process: `Date`, `performance` and `process.hrtime`. */

import { outside } from './environment.ts'
import { fromLocal, parse } from './local-time.ts'

const RealDate = Date

const timeOf = (given: readonly unknown[]): unknown => {
  if (given.length === 0) return outside.wallMs()
  if (given.length > 1) return fromLocal(RealDate.UTC(...(given as [number, number])))
  return typeof given[0] === 'string' ? parse(given[0]) : given[0]
}

/** `Date` with the clock of the simulated machine. */
export const SimulatedDate = function (this: unknown, ...given: readonly unknown[]) {
  if (new.target === undefined) return new RealDate(outside.wallMs()).toString()
  return Reflect.construct(RealDate, [timeOf(given)], new.target) as Date
}
Object.defineProperty(SimulatedDate, 'name', { value: 'Date' })
SimulatedDate.prototype = RealDate.prototype
RealDate.prototype.constructor = SimulatedDate as unknown as DateConstructor
Object.assign(SimulatedDate, { now: () => outside.wallMs(), parse, UTC: RealDate.UTC })

interface Entry {
  readonly name: string
  readonly entryType: 'mark' | 'measure'
  readonly startTime: number
  readonly duration: number
  readonly detail: unknown
}

interface Between {
  readonly start?: string | number
  readonly end?: string | number
  readonly detail?: unknown
}

/** Creates a `performance` for one process. */
export const makePerformance = (): object => {
  let origin: number | undefined
  let entries: readonly Entry[] = []
  const add = (entry: Entry): Entry => {
    entries = [...entries, entry]
    return entry
  }
  const clear = (entryType: string) => (name?: string) => {
    entries = entries.filter(
      (entry) => entry.entryType !== entryType || (name !== undefined && entry.name !== name),
    )
  }
  const timeOf = (mark: string | number | undefined, otherwise: number): number =>
    typeof mark === 'string'
      ? (entries.findLast(({ name }) => name === mark)?.startTime ?? otherwise)
      : (mark ?? otherwise)
  const made = {
    now: () => outside.monotonicMs(),
    // It does not change when the clock is set later.
    get timeOrigin() {
      return (origin ??= outside.wallMs() - outside.monotonicMs())
    },
    mark: (
      name: string,
      options: { readonly startTime?: number; readonly detail?: unknown } = {},
    ) =>
      add({
        name,
        entryType: 'mark',
        startTime: options.startTime ?? outside.monotonicMs(),
        duration: 0,
        detail: options.detail ?? null,
      }),
    measure(name: string, from?: string | Between, to?: string) {
      const {
        start,
        end,
        detail = null,
      } = typeof from === 'object' ? from : { start: from, end: to }
      const startTime = timeOf(start, 0)
      const duration = timeOf(end, outside.monotonicMs()) - startTime
      return add({ name, entryType: 'measure', startTime, duration, detail })
    },
    clearMarks: clear('mark'),
    clearMeasures: clear('measure'),
    getEntries: () => entries,
    getEntriesByName: (name: string) => entries.filter((entry) => entry.name === name),
    getEntriesByType: (type: string) => entries.filter((entry) => entry.entryType === type),
    markResourceTiming: () => undefined,
    eventLoopUtilization: () => ({ idle: 0, active: 0, utilization: 0 }),
    timerify: (task: unknown) => task,
    toJSON() {
      return { timeOrigin: this.timeOrigin, eventLoopUtilization: this.eventLoopUtilization() }
    },
    [Symbol.toStringTag]: 'Performance',
  }
  return made
}

type Time = readonly [seconds: number, nanoseconds: number]

export const hrtime = Object.assign(
  (before?: Time): Time => {
    const ms = outside.monotonicMs()
    const seconds = Math.floor(ms / 1_000)
    const nanoseconds = Math.round((ms - seconds * 1_000) * 1e6)
    if (before === undefined) return [seconds, nanoseconds]
    return nanoseconds < before[1]
      ? [seconds - before[0] - 1, nanoseconds - before[1] + 1e9]
      : [seconds - before[0], nanoseconds - before[1]]
  },
  { bigint: () => BigInt(Math.round(outside.monotonicMs() * 1e6)) },
)
