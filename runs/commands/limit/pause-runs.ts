/** The runs of a search for the shortest pause, and the times that it reads from them. */

import { lockCheckers } from '#checkers'
import type { Verdict } from '#checkers'
import type { FactEvent, FactKind } from '#sim'
import { STORE } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { RunOptions, RunResult } from '../../engine/run/run-plan.ts'
import { untilDecided } from './decided-run.ts'
import { collectMoments } from './pause-moments.ts'
import type { PauseMoment } from './pause-moments.ts'
import { crowdOf, planOfPause } from './pause-placement.ts'
import type { Placement, Timing } from './pause-placement.ts'
import type { PauseSetup } from './pause-setup.ts'
import { runOfSearch } from './search-plan.ts'

const CHECKERS = lockCheckers.filter(({ guarantee }) => guarantee === 'exclusion/effect')

/** A run without a pause, of the first client alone or in a crowd. */
interface CalmRun {
  readonly moments: readonly PauseMoment[]
  readonly facts: readonly FactEvent[]
}

/** How long the second client has worked when the pause ends, unless that is more than half of its work. */
const WORKED_MS = 200
/** Enough for the messages of a write and a release. */
const BEFORE_RENEWAL_MS = 20
/** The limit of a search: some minutes for real code. With their defaults, the built-in locks need less than a tenth of it. */
const EVENTS_MAX = 50_000_000

const isToServer = ({ to = STORE }: PauseMoment): boolean => to !== STORE

/** When the hold in a run of one client begins, is renewed, and is released. */
const holdIn = ({ facts, moments }: CalmRun) => {
  const timesOf = (wanted: FactKind) =>
    facts.filter(({ kind }) => kind === wanted).map(({ atMs }) => atMs)
  const [grantedMs = 0] = timesOf('granted')
  const [releasingMs = Infinity] = timesOf('releasing')
  const renewed = timesOf('service-renewed')
  // The heartbeats of a session do not change the data of the lock.
  const times = renewed.length > 0 ? renewed : moments.filter(isToServer).map(({ atMs }) => atMs)
  const renewalsMs = times.filter((ms) => ms > grantedMs && ms < releasingMs)
  return { grantedMs, renewalsMs, releasingMs }
}

/** What differs between the plans of a search. */
const keyOf = ({ seed, workload, faults }: Plan): string => JSON.stringify([seed, workload, faults])

const remembered = <Value>(
  known: Map<string, Value>,
  key: readonly unknown[],
  find: () => Value,
) => {
  const text = key.join()
  if (!known.has(text)) known.set(text, find())
  return known.get(text) as Value
}

/** Runs the plans of one search, and counts them. */
export class PauseRuns {
  readonly setup: PauseSetup
  count = 0
  /** Whether a run with a pause has tested the guarantee, and it held. */
  hasHeld = false
  /** The most clients that got the lock in one run. */
  holdersMax = 0
  /** Whether a run or the search has reached its limit of events. */
  isCutOff = false
  /** Events of all runs. */
  events = 0
  /** Events of the latest run. */
  latestEvents = 0
  private readonly violated = new Map<string, boolean>()
  private readonly calms = new Map<string, CalmRun>()
  private readonly losses = new Map<string, number | undefined>()

  constructor(setup: PauseSetup) {
    this.setup = setup
  }

  /** How many moments the first client has. */
  get moments(): number {
    return this.usual.moments.length
  }

  /** The longest time between the grant and a renewal, or between two renewals; 0 if there is no renewal. */
  get renewalMs(): number {
    const { grantedMs, renewalsMs } = holdIn(this.usual)
    return Math.max(0, ...renewalsMs.map((ms, index) => ms - (renewalsMs[index - 1] ?? grantedMs)))
  }

  /** The calm run with the work that was asked for. */
  private get usual(): CalmRun {
    return this.calm({ beginMs: 0, workMs: this.setup.workMs })
  }

  /** The work that ends shortly before the first or the last renewal. */
  workUntilRenewalMs(which: 'first' | 'last'): number {
    const { renewalsMs, releasingMs } = holdIn(this.usual)
    const renewalMs = renewalsMs.at(which === 'first' ? 0 : -1)
    const { workMs } = this.setup
    if (renewalMs === undefined || releasingMs === Infinity) return workMs
    return Math.max(1, Math.floor(workMs - (releasingMs - renewalMs) - BEFORE_RENEWAL_MS))
  }

  /** The plan with a pause of this length. */
  planAt(placement: Placement, pauseMs: number): Plan {
    if (placement.isCrowded === true) {
      return planOfPause(this.setup, placement, pauseMs, crowdOf(placement.beginMs))
    }
    const secondMs = Math.max(0, this.anchorMs(placement, pauseMs) + placement.laterMs)
    return planOfPause(this.setup, placement, pauseMs, [placement.beginMs, secondMs])
  }

  /** The verdict on `exclusion/effect` in a plan. */
  verdictOf(plan: Plan, options: Omit<RunOptions, 'checkers'>): Verdict {
    const holders = new Set<string>()
    const fact = (event: FactEvent): void => {
      if (event.kind === 'granted') holders.add(event.node)
      options.fact?.(event)
    }
    const { verdicts, landed } = this.run(plan, { ...options, fact, checkers: CHECKERS })
    this.holdersMax = Math.max(this.holdersMax, holders.size)
    const verdict = verdicts[0] as Verdict
    this.hasHeld ||= verdict.verdict === 'held' && landed.length > 0
    return verdict
  }

  /** Whether a pause of this length violates the guarantee. No plan is run twice for this. */
  isViolated(placement: Placement, pauseMs: number): boolean {
    const plan = this.planAt(placement, pauseMs)
    return remembered(this.violated, [keyOf(plan)], () => {
      // It takes a whole run to show that the guarantee was tested. And the own work of real code may write more than once.
      const endsEarly = this.hasHeld && this.setup.lock.work === undefined
      const options = endsEarly ? { until: untilDecided(plan.clients) } : {}
      return this.verdictOf(plan, options).verdict === 'violated'
    })
  }

  /** How long a pause at this moment takes until the servers by themselves take the lock away; undefined if they do not. */
  untilLossMs(placement: Placement): number | undefined {
    const lossMs = this.lossMs(placement)
    return lossMs === undefined ? undefined : Math.floor(lossMs - (placement.moment?.atMs ?? 0))
  }

  /** Whether the servers by themselves take the lock from a client that is paused at this moment, or else at its last request to the store. */
  expiresBy(timing: Timing, at?: PauseMoment): boolean {
    const moment = at ?? this.calm(timing).moments.findLast(({ to }) => to === STORE)
    return moment !== undefined && this.lossMs({ ...timing, moment }) !== undefined
  }

  /** The run with this timing and no pause. */
  calm({ beginMs, workMs, isCrowded = false, seed = 0 }: Timing): CalmRun {
    return remembered(this.calms, [beginMs, workMs, isCrowded, seed], () => {
      const { options, moments } = collectMoments()
      const facts: FactEvent[] = []
      const startMs = isCrowded ? crowdOf(beginMs) : [beginMs]
      const plan = planOfPause(this.setup, { workMs, seed, moment: undefined }, 0, startMs)
      const { verdict } = this.verdictOf(plan, { ...options, fact: (fact) => facts.push(fact) })
      this.violated.set(keyOf(plan), verdict === 'violated')
      return { moments: moments.filter(({ atMs }) => atMs >= (startMs[0] ?? 0)), facts }
    })
  }

  private run(plan: Plan, options: RunOptions): RunResult {
    this.count++
    const result = runOfSearch(this.setup.runner, plan, options)
    this.latestEvents = result.events
    this.events += result.events
    this.isCutOff ||= result.why === 'event-budget' || this.events > EVENTS_MAX
    return result
  }

  /** The time that the start of the second client is counted from. */
  private anchorMs(placement: Placement, pauseMs: number): number {
    const { anchor, beginMs, workMs, moment } = placement
    if (anchor === 'begin') return beginMs
    const { facts } = this.calm(placement)
    const untilMs = (wanted: FactKind): number =>
      (facts.find(({ kind }) => kind === wanted)?.atMs ?? beginMs) - beginMs
    if (anchor === 'resume') {
      const resumeMs = (moment?.atMs ?? beginMs) + pauseMs
      return Math.floor(resumeMs - untilMs('store-read') - Math.min(workMs / 2, WORKED_MS))
    }
    // Some servers leave it to other clients to end a lease. Then one lease is the guess.
    const { leaseMs } = this.setup
    const freeMs = this.lossMs(placement) ?? beginMs + (leaseMs === Infinity ? 0 : leaseMs)
    return Math.floor(freeMs - untilMs('service-granted'))
  }

  /** When the servers take the lock from a client that does not resume; undefined if they do not. */
  private lossMs(placement: Timing & Pick<Placement, 'moment'>): number | undefined {
    const { beginMs, workMs, seed = 0, moment } = placement
    const { leaseMs, reachMs } = this.setup
    const { moments, facts } = this.calm(placement)
    const revokedMs = (events: readonly FactEvent[]) =>
      events.find(({ kind }) => kind === 'service-revoked')?.atMs
    if (moment === undefined) return revokedMs(facts)
    if (leaseMs === Infinity) return undefined
    // It depends only on the requests that the servers have got.
    const sent = moments.filter((one) => one.step < moment.step && isToServer(one))
    return remembered(this.losses, [beginMs, workMs, seed, sent.length], () => {
      const plan = planOfPause(this.setup, placement, reachMs, [beginMs])
      const paused: FactEvent[] = []
      this.run(
        { ...plan, horizonMs: moment.atMs + 2 * leaseMs - 1 },
        { fact: (fact) => paused.push(fact) },
      )
      return revokedMs(paused)
    })
  }
}
