/** Limits for runs that a page shows at once. Larger ones belong on the command line. */

import { InputError } from '../../engine/plan/errors.ts'
import type { Plan } from '../../engine/plan/plan.ts'

/** Simulating this many events and drawing them takes about a second. */
export const EVENTS_MAX = 40_000
const CLIENTS_MAX = 100
const FAULTS_MAX = 100
/** 30 years. Much longer times are no exact multiples of 1/8 ms any more. */
const NUMBER_MAX = 1e12

const ELSEWHERE = 'run it with `npx locksim run <lock> --plan <file>`'

const tooMany = (what: string, found: number, max: number): InputError =>
  new InputError(`this plan has ${found} ${what}, and this page runs at most ${max}; ${ELSEWHERE}`)

/** The first number that is too large, with its path. */
const hugeIn = (value: unknown, path: string): string | undefined => {
  if (typeof value === 'number') {
    return Math.abs(value) > NUMBER_MAX ? `${path}: found ${value}` : undefined
  }
  if (typeof value !== 'object' || value === null) return undefined
  for (const [name, inner] of Object.entries(value)) {
    const found = hugeIn(inner, path === '' ? name : `${path}.${name}`)
    if (found !== undefined) return found
  }
  return undefined
}

/**
 * Refuses plans that are too large for a page.
 *
 * @throws InputError that says what is too large
 */
export const refuseLargePlan = ({ seed: _seed, ...plan }: Plan): void => {
  const { clients, faults, workload } = plan
  if (clients > CLIENTS_MAX) throw tooMany('clients', clients, CLIENTS_MAX)
  if (faults.length > FAULTS_MAX) throw tooMany('faults', faults.length, FAULTS_MAX)
  if (workload.startMs.length > CLIENTS_MAX) {
    throw tooMany('start times', workload.startMs.length, CLIENTS_MAX)
  }
  const huge = hugeIn(plan, '')
  if (huge !== undefined) {
    throw new InputError(`${huge}, and this page accepts numbers up to ${NUMBER_MAX}`)
  }
}

/**
 * Refuses the result of a run that was cut short only because a page has a lower limit of events than its plan.
 *
 * @throws InputError that says so
 */
export const refuseCutRun = ({ eventsMax }: Plan, why: string): void => {
  if (why === 'event-budget' && eventsMax > EVENTS_MAX) {
    throw new InputError(
      `this run has more than ${EVENTS_MAX} events, too many for this page; ${ELSEWHERE}`,
    )
  }
}
