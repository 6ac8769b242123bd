/** The time at which tasks end early. It is in shared memory, so that it can be moved while threads are busy. */

import type { SearchDeadline } from '../../engine/runner/runner.ts'
import { cpuTimeMs } from '../../user-code/threads/watch.ts'
import { withoutTraps } from '../../user-code/traps/traps.ts'

/** Two times in ms that both have to pass: on a clock that is the same in all threads, and in CPU time of the process. */
export type Deadline = Float64Array

const clockMs = (): number => Number(process.hrtime.bigint()) / 1e6

/** A deadline in so many ms, but not before the process has had `cpuMs` of processor time; never, if one is infinite. */
export const deadlineIn = (ms: number, cpuMs = 0): Deadline => {
  const deadline = new Float64Array(new SharedArrayBuffer(2 * Float64Array.BYTES_PER_ELEMENT))
  deadline.set([clockMs() + ms, cpuTimeMs() + cpuMs])
  return deadline
}

/** Moves a deadline into the past. */
export const expire = (deadline: Deadline): void => void deadline.fill(0)

/** Whether its time has come. */
export const hasPassed = ([atMs = 0, cpuMs = 0]: Deadline): boolean =>
  withoutTraps(() => clockMs() >= atMs && cpuTimeMs() >= cpuMs)

/** The same deadline for a runner. */
export const searchDeadlineOf = (deadline: Deadline): SearchDeadline => ({
  hasPassed: () => hasPassed(deadline),
  isFinite: !deadline.includes(Infinity),
})
