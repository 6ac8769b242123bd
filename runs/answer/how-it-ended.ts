/** Reads one run that violated a guarantee, and says how the hold ended: why two clients worked at once, or why nobody got in. */

import { isLock } from '#algorithms'
import type { GuaranteeName, Witness } from '#checkers'
import type { FactEvent } from '#sim'
import { lockSetupOf } from '../plan/lock-setup.ts'
import { optionsInRun } from '../plan/service-options.ts'
import type { RunResult } from '../run/run-plan.ts'
import { durable } from '../scenarios/scenario.ts'
import { dueTimesOfHolds, whyMissed, whyTwice } from './due-failures.ts'
import type { DueRun } from './due-failures.ts'
import { endingBy, isDefect } from './endings.ts'
import type { Ending } from './endings.ts'
import { faultSpansOf } from './hindrances.ts'
import { holdRecordsAt, isGranted, withOwnGrant } from './hold-records.ts'
import { whyBlocked } from './kept-grant.ts'
import { measureNature } from './lock-nature.ts'
import { endedByOther, serverFailure, whyWithoutGrant } from './lost-grant.ts'
import type { FailedRun } from './lost-grant.ts'
import { forgettingOf } from './sturdier-plans.ts'

type Reader = (run: FailedRun, witness: Witness) => Ending | undefined

const holdNames = ({ events }: Pick<Witness, 'events'>): readonly string[] => [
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
const whoWasWithout = (run: FailedRun, events: readonly FactEvent[], times: readonly number[]) => {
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
const READERS: { readonly [Guarantee in GuaranteeName]?: Reader } = {
  'exclusion/effect': interference,
  'exclusion/belief': overlap,
  'exclusion/validity': overlap,
  'exclusion/service': overlap,
  fencing: lostCounter,
  ownership: foreignRequest,
  'deadlock-freedom': whyBlocked,
}

/** Work was repeated if the witness has grants, and missed otherwise. */
const dueWork = (run: DueRun, witness: Witness): Ending => {
  const { events } = witness
  const [first, second] = events.filter(({ kind }) => kind === 'granted')
  if (first === undefined || second === undefined) return whyMissed(run, witness)
  const isAtOnce = events[1] === second
  return whyTwice(
    run,
    holdNames(witness),
    isAtOnce ? whoWasWithout(run, events, [second.atMs]) : undefined,
  )
}

/** A lock that grants each due time on its own does not keep the holds of different ones apart. */
const readWithDue = (
  run: DueRun,
  guarantee: GuaranteeName,
  witness: Witness,
): Ending | undefined => {
  if (guarantee === 'once') return dueWork(run, witness)
  if (guarantee === 'deadlock-freedom') return whyMissed(run, witness)
  const ending = READERS[guarantee]?.(run, witness)
  if (!run.isPerDueTime || !guarantee.startsWith('exclusion/')) return ending
  const holds = holdNames(witness)
  const isShared = new Set(dueTimesOfHolds(run, holds)).size === 1
  return isShared ? whyTwice(run, holds, ending) : endingBy('overlaps-next')
}

/** The guarantee whose violation explains that of another: an update is lost because two holds interfered. */
export const explainedBy = (guarantee: GuaranteeName): GuaranteeName =>
  guarantee === 'lost-update' ? 'exclusion/effect' : guarantee

/** The parts of a finished run that are read here. */
export type JudgedRun = Pick<RunResult, 'algorithm' | 'plan' | 'setup' | 'verdicts'>

const isDurableIn = ({ algorithm, plan, setup }: JudgedRun): boolean => {
  const lock = lockSetupOf(algorithm, setup.lock.parameters)
  const wanted = durable(lock)
  return lock.groups.every((group) => {
    const used = optionsInRun(lock, plan, group)
    return Object.entries(wanted[group.service] ?? {}).every(
      ([name, value]) => used[name] === value,
    )
  })
}

/** Endings in which the store can tell the two holds apart, unless they have the same token. */
const isTokenBlamed = (ending: Ending): boolean =>
  !isDefect(ending.name) && ending.name !== 'forgets' && ending.name !== 'failover'

/**
 * How the hold ended in a run; undefined if the run did not violate this guarantee, or if the guarantee is not about holds. A drawn run
 * often has two causes, so a defect is certain only after `diagnose`.
 */
export const endingOf = (
  result: JudgedRun,
  facts: readonly FactEvent[],
  violated: GuaranteeName,
): Ending | undefined => {
  const { algorithm, plan, setup, verdicts } = result
  const guarantee = explainedBy(violated)
  const witness = verdicts.find((one) => one.guarantee === guarantee)?.witness
  if (witness === undefined || !isLock(algorithm)) return undefined
  const run = {
    nature: measureNature(algorithm, plan.parameters),
    plan,
    facts,
    spans: faultSpansOf(plan, facts),
    isDurable: isDurableIn(result),
    forgetting: forgettingOf(algorithm, plan),
  }
  const { due } = setup
  const ending =
    due === undefined
      ? READERS[guarantee]?.(run, witness)
      : readWithDue(
          { ...run, everyMs: due.everyMs, isPerDueTime: due.perDueTime },
          guarantee,
          witness,
        )
  const isChecked = guarantee === 'exclusion/effect' && setup.fencing === 'all'
  return isChecked && ending !== undefined && isTokenBlamed(ending)
    ? endingBy('same-token')
    : ending
}
