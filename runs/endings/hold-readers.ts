/** Reads from the facts of a run why two clients worked at once, or why nobody got in. */

import type { GuaranteeName, Witness } from '#checkers'
import type { FactEvent } from '#sim'
import { endingBy } from './endings.ts'
import type { Ending } from './endings.ts'
import { holdRecordsAt, isGranted, withOwnGrant } from './hold-records.ts'
import { whyBlocked } from './kept-grant.ts'
import { endedByOther, serverFailure, whyWithoutGrant } from './lost-grant.ts'
import type { FailedRun } from './lost-grant.ts'

type Reader = (run: FailedRun, witness: Witness) => Ending | undefined

export const holdNames = ({ events }: Pick<Witness, 'events'>): readonly string[] => [
  ...new Set(events.flatMap((event) => ('hold' in event ? [event.hold] : []))),
]

/** The holds that some events name, each once, as the servers knew them at this time. */
const holdsIn = ({ facts }: FailedRun, events: readonly FactEvent[], atMs: number) => {
  const holds = holdRecordsAt(facts, atMs)
  return holdNames({ events }).flatMap((name) => {
    const hold = holds.get(name)
    return hold === undefined ? [] : [withOwnGrant(holds, hold)]
  })
}

/** Two holds were in at the time of one of these events. The first one without a grant is the reason. */
export const whoWasWithout = (
  run: FailedRun,
  events: readonly FactEvent[],
  times: readonly number[],
) => {
  for (const atMs of times) {
    const endings = holdsIn(run, events, atMs)
      .filter((hold) => !isGranted(hold))
      .map((hold) => whyWithoutGrant(run, hold, atMs))
    // A hold that was given up on a signal has let the other one in, whatever happened to that one later.
    const ending = endings.find(({ name }) => name === 'stops-early') ?? endings[0]
    if (ending !== undefined) return ending
  }
  const lastMs = times.at(-1) ?? 0
  const [first] = holdsIn(run, events, lastMs)
  return first && whyWithoutGrant(run, first, lastMs)
}

const overlap: Reader = (run, { events }) =>
  whoWasWithout(run, events, [Math.max(...events.map(({ atMs }) => atMs))])

/** A late message can give a hold its grant back, so the moment at which the other hold used the store counts first. */
const interference: Reader = (run, { events }) => {
  const [first, between, last] = events
  if (first === undefined || between === undefined || last === undefined) return undefined
  const isAlone = holdsIn(run, events, between.atMs).every(isGranted)
  return isAlone
    ? whoWasWithout(run, [first], [last.atMs])
    : whoWasWithout(run, events, [between.atMs])
}

const foreignRequest: Reader = (run, { events }) => {
  const last = events.at(-1)
  if (last?.kind === 'service-revoked') return endedByOther(run, last)
  if (last?.kind !== 'service-prolonged') return undefined
  return endingBy('renews-other', { client: last.client, by: last.by.client })
}

/** Tokens that are out of order are explained only if their counter was lost. */
const lostCounter: Reader = (run) => {
  const way = serverFailure(run, Infinity)
  return way === run.forgetting || way === 'failover' ? endingBy(way) : undefined
}

/** The guarantees whose violations are about a hold. */
export const READERS: { readonly [Guarantee in GuaranteeName]?: Reader } = {
  'exclusion/effect': interference,
  'exclusion/belief': overlap,
  'exclusion/validity': overlap,
  'exclusion/service': overlap,
  fencing: lostCounter,
  ownership: foreignRequest,
  'deadlock-freedom': whyBlocked,
}

/** The guarantee whose violation explains that of another: an update is lost because two holds interfered. */
export const explainedBy = (guarantee: GuaranteeName): GuaranteeName =>
  guarantee === 'lost-update' ? 'exclusion/effect' : guarantee

/** The guarantees whose violations harm the user of a lock. For a defect, the first one tells the clearest story. */
export const HARMFUL: readonly GuaranteeName[] = [
  'ownership',
  'once',
  'exclusion/effect',
  'deadlock-freedom',
]
