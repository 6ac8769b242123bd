/** Work that is due at certain times: which due times a plan has, how they are written, and the plan around them. */

import { isLock, isJobQueue } from '#algorithms'
import type { AnyAlgorithm, Due } from '#algorithms'
import { didYouMean, InputError } from './errors.ts'
import type { LockSetup } from './lock-setup.ts'
import { ASKS } from './plan.ts'
import type { Plan } from './plan.ts'
import { msOfDuration } from './read-duration.ts'

/** The due times that a lock declares. */
export const declaredDue = (algorithm: AnyAlgorithm): Due | undefined =>
  isLock(algorithm) ? algorithm.due : undefined

/** The due times of a scheduler that cannot run without them. */
export const neededDue = (algorithm: AnyAlgorithm): Due | undefined =>
  isLock(algorithm) && algorithm.worksWithoutDue !== true ? algorithm.due : undefined

/** The due times of a run: those of its plan, or else those that its lock needs. */
export const dueOf = (
  { workload }: Pick<Plan, 'workload'>,
  algorithm: AnyAlgorithm,
): Due | undefined => workload.due ?? neededDue(algorithm)

/** Why clients of this algorithm cannot have due times; undefined if they can. */
export const whyNoDue = (algorithm: AnyAlgorithm): string | undefined => {
  if (!isLock(algorithm)) return 'it is a commit protocol, and due times are for locks'
  return isJobQueue(algorithm) ? 'it is a job queue, whose workers have no due times' : undefined
}

/** The first due time from 0 on, by a wall clock. */
export const firstDueMs = (algorithm: AnyAlgorithm, { everyMs }: Due): number => {
  const epochMs = isLock(algorithm) ? (algorithm.epochMs ?? 0) : 0
  return (everyMs - (epochMs % everyMs)) % everyMs
}

/** The time by which clients with exact clocks have had all their due times, and the period after the last. */
export const dueEndMs = (algorithm: AnyAlgorithm, due: Due, rounds: number): number =>
  firstDueMs(algorithm, due) + rounds * due.everyMs

/** The lock with the shorter of its lease and the period as the scale of times. */
export const scaledToPeriod = (setup: LockSetup, { everyMs }: Due): LockSetup => ({
  ...setup,
  leaseMs: Math.min(setup.leaseMs, everyMs),
  holdMaxMs: setup.holdMaxMs === Infinity ? Infinity : Math.min(setup.holdMaxMs, everyMs),
})

/** In a plan that is not drawn, other clients ask this much later than client-1, so that it gets the lock first. */
export const OTHERS_LATE_MS = 50

/** Clients that ask again do so at most this often in a period, so that a nightly job needs no more events than another. */
const ASKS_PER_PERIOD = 12
/** Work may reach into the next period, but no further. */
export const WORK_PERIODS_MAX = 1.5

/** A plan that was made without due times, with them. Its faults count from the first one. */
export const withDue = (plan: Plan, algorithm: AnyAlgorithm, due: Due): Plan => {
  const { workload, faults, rounds, horizonMs } = plan
  const { roundsWorkMs, workMs, retryMs } = workload
  const fitted = (ms: number): number => Math.min(ms, WORK_PERIODS_MAX * due.everyMs)
  const firstMs = firstDueMs(algorithm, due)
  return {
    ...plan,
    workload: {
      ...workload,
      workMs: fitted(workMs),
      retryMs: Math.max(retryMs, Math.ceil(due.everyMs / ASKS_PER_PERIOD)),
      ...(roundsWorkMs === undefined ? {} : { roundsWorkMs: roundsWorkMs.map(fitted) }),
      due,
    },
    faults: faults.map((one) =>
      typeof one.at === 'number' ? { ...one, at: one.at + firstMs } : one,
    ),
    horizonMs: horizonMs + dueEndMs(algorithm, due, rounds),
  }
}

/**
 * Reads the value of `--due`: `5m`, or `5m,until-done`.
 *
 * @throws InputError for any other text
 */
export const readDue = (text: string): Due => {
  const [every = '', word, ...rest] = text.split(',')
  const everyMs = msOfDuration(every) ?? 0
  const asks = ASKS.find((one) => one === word)
  const isTime = Number.isInteger(everyMs) && everyMs > 0
  if (isTime && rest.length === 0 && word === asks) return { everyMs, ...(asks && { asks }) }
  const hint = isTime && word !== undefined ? didYouMean(word, ASKS) : ''
  throw new InputError(
    `--due: found "${text}"${hint}, expected a time such as 30s, 5m or 24h; after a comma may follow how clients ask: ${ASKS.join(', ')}`,
  )
}

const UNITS = [
  ['h', 3_600_000],
  ['m', 60_000],
  ['s', 1_000],
] as const

/** The text from which `readDue` makes these due times. */
export const dueText = ({ everyMs, asks }: Due): string => {
  const [unit, ms] = UNITS.find(([, length]) => everyMs % length === 0) ?? ['ms', 1]
  return `${everyMs / ms}${unit}${asks === undefined ? '' : `,${asks}`}`
}
