/** The shortest TTL, in whole seconds, with which no pause up to some length breaks a lock. */

import type { Parameters } from '../../engine/plan/fencing.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import type { Ttl } from '../../engine/plan/ttl-parameter.ts'
import { pauseVerdict } from './pause-answer.ts'
import type { PauseFinding, TriedTtl, TtlAnswer } from './pause-answer.ts'
import type { PauseSetup } from './pause-setup.ts'
import type { Effort } from './shortest-pause.ts'

/** Searches for a harmful pause with further parameters. */
export type SearchWith = (settings: Parameters, effort: Effort) => PauseFinding

const SECOND_MS = 1_000
/** A lease that is renewed after a third of its time survives one renewal that fails. */
const RENEWALS_PER_TTL = 3
/** No TTL helps if one of so many times the pause and the work does not. */
const TIMES_LONGER = 8

/** The first number up to `most` that holds, tried from `guess` on. All below `least` count as failing, all above one that holds as holding. */
const firstHolding = (
  holds: (count: number) => boolean,
  { least, guess, stride, most }: Readonly<Record<'least' | 'guess' | 'stride' | 'most', number>>,
): number | undefined => {
  let [failing, holding] = [least - 1, guess]
  for (let by = stride; !holds(holding); by *= 2) {
    if (holding >= most) return undefined
    ;[failing, holding] = [holding, Math.min(most, holding + by)]
  }
  while (holding - failing > 1) {
    const middle = Math.floor((failing + holding) / 2)
    if (holds(middle)) holding = middle
    else failing = middle
  }
  return holding
}

/** An interval that the user has set, or that is turned off, stays as it is. */
const settingsFor = ({ lock, parameters }: PauseSetup, ttl: Ttl, ms: number): Parameters => {
  const { name, unitMs, renewal } = ttl
  const follows =
    renewal !== undefined &&
    !Object.hasOwn(parameters, renewal) &&
    parametersOf(lock, parameters)[renewal] !== 0
  return {
    [name]: Math.ceil(ms / unitMs),
    ...(follows ? { [renewal]: Math.floor(ms / RENEWALS_PER_TTL) } : {}),
  }
}

/** Runs the lock with other values of its TTL. A quick search says where to look, and a full one decides. */
export const neededTtl = (setup: PauseSetup, ttl: Ttl, search: SearchWith): TtlAnswer => {
  const { longestMs, workMs, renews } = setup
  const stepMs = Math.max(SECOND_MS, ttl.unitMs)
  const stepsOf = (ms: number): number => Math.max(1, Math.ceil(ms / stepMs))
  const tried = new Map<number, TriedTtl>()
  const holdsWith = (effort: Effort) => (steps: number) => {
    const ttlMs = steps * stepMs
    const settings = settingsFor(setup, ttl, ttlMs)
    const finding = search(settings, effort)
    tried.set(steps, { ttlMs, settings, finding })
    const verdict = pauseVerdict(finding)
    return effort === 'quick' ? verdict !== 'violated' : verdict === 'held'
  }
  const least = stepsOf(ttl.leastMs ?? 0)
  const neededMs = longestMs + (renews ? 0 : workMs)
  const guess = Math.max(least, stepsOf(neededMs))
  const most = Math.max(guess, stepsOf(TIMES_LONGER * neededMs), stepsOf(2 * ttl.ms))
  const first = firstHolding(holdsWith('quick'), { least, guess, stride: guess, most })
  const steps =
    first && firstHolding(holdsWith('decisive'), { least: first, guess: first, stride: 1, most })
  if (steps !== undefined) {
    return { outcome: 'found', enough: tried.get(steps) as TriedTtl, less: tried.get(steps - 1) }
  }
  const longest = tried.get(most) as TriedTtl
  const { untested } = longest.finding
  return untested !== undefined && pauseVerdict(longest.finding) === 'untested'
    ? { outcome: 'untested', why: untested }
    : { outcome: 'none-helps', longest }
}
