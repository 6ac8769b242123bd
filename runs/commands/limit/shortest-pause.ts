/** The search for the shortest pause that violates `exclusion/effect`. */

import { randomChoice } from '#sim'
import { distinctMoments } from './pause-moments.ts'
import type { PauseMoment } from './pause-moments.ts'
import type { Arrival, Placement, Timing } from './pause-placement.ts'
import type { PauseRuns } from './pause-runs.ts'

/** A pause that violates the guarantee. */
export interface HarmfulPause extends Placement {
  /** 0 if it is violated without a pause. */
  readonly pauseMs: number
}

/**
 * `full` finds the shortest pause. `decisive` ends at the first one that is no longer than asked. `quick` tries only that length at each
 * moment, and may miss it.
 */
export type Effort = 'full' | 'decisive' | 'quick'

/** Servers look at their timers every 500 ms, 1 s or 2 s. So another start time gains at most so much. */
const TIMERS_MS = 2_048
/** Further start times at which the moments are tried, on servers with timers. */
const BEGINS_MS = [250, 750, 1_250, 1_750]
/** Further start times of a second client that watches the holder. */
const WATCHERS_MS = Array.from({ length: 16 }, (_, index) => 250 * (index + 1))
/** A few messages. */
const GUESS_MS = 8
/** The shortest work of a careful client that is tried before the first violation. */
const WORK_MIN_MS = 100
/** The search ends when so many random placements in a row were no better. */
const RANDOM_TRIES = 60
const RANDOM_MS = 4_000
/** A new start time needs a recorded run, which costs as much as several tries. */
const TRIES_PER_BEGIN = 3
/** Further seeds that are tried before a narrow result counts as held. */
const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8]
/** A crowd often saves a round trip. That is less than a real network varies, and hard to check by hand, so it must gain more. */
const CROWD_GAIN_MS = 100
/** Random placements and the crowd only check the result. Each may add this share of the events so far, and always the minimum. */
const CHECK_SHARE = 0.125
const CHECK_EVENTS_MIN = 50_000

const AT_ONCE: Arrival = { anchor: 'begin', laterMs: 0 }
const punctual = (laterMs: number): Arrival => ({ anchor: 'free', laterMs })
/** The second client may be faster than the first, for example if the servers know its script already. */
const PUNCTUAL = [0, 1, 2, 4].map(punctual)
/** For locks with a queue, and those in which the next client watches the holder. */
const WAITING: Arrival = { anchor: 'begin', laterMs: 50 }
/** For pauses that harm only while the other client works, as with a store that checks the tokens of writes only. */
const WORKING: Arrival = { anchor: 'resume', laterMs: 0 }

/**
 * A pause harms most if it begins right before an action of its client, and if the other client asks just when the lock becomes free. Runs
 * show both times, so only the length is left, and is found by halving.
 */
class PauseSearch {
  best: HarmfulPause | undefined
  private readonly runs: PauseRuns
  private readonly effort: Effort
  /** Whether the servers have timers of their own, so that it matters when a client begins. */
  private readonly hasTimers: boolean
  private readonly stream = randomChoice(0).stream('limit')

  constructor(runs: PauseRuns, effort: Effort) {
    this.runs = runs
    this.effort = effort
    this.hasTimers = Object.keys(runs.setup.lock.needs).some((service) => service !== 'redis')
  }

  search(): void {
    const { workMs, careful } = this.runs.setup
    const timing = { beginMs: 0, workMs }
    for (const arrival of [AT_ONCE, punctual(0), WAITING]) {
      this.attempt({ ...timing, moment: undefined, ...arrival })
    }
    if (this.runs.holdersMax === 0) return
    let promising = this.survey(timing)
    // A careful client does not write after its lease, so the longest work may be harmless.
    for (let ms = workMs / 2; careful && this.best === undefined && ms >= WORK_MIN_MS; ms /= 2) {
      promising = this.survey({ ...timing, workMs: Math.floor(ms) })
    }
    if (this.effort === 'quick') return
    promising = this.surveyShortWork() ?? promising
    this.surveyWatcher()
    do this.descend(promising)
    while (this.triesAtRandom())
    this.surveySeeds(promising)
    this.surveyCrowd()
  }

  private get isOver(): boolean {
    const enoughMs = this.effort === 'full' ? 0 : this.runs.setup.longestMs
    return this.runs.isCutOff || (this.best !== undefined && this.best.pauseMs <= enoughMs)
  }

  private get workMs(): number {
    return this.best?.workMs ?? this.runs.setup.workMs
  }

  private isHarmful(placement: Placement, pauseMs: number): boolean {
    return !this.isOver && this.runs.isViolated(placement, pauseMs)
  }

  /** Whether a pause that is shorter than the best one by `gainMs` harms here. Then the shortest becomes the best. */
  private attempt(placement: Placement, gainMs = 1): boolean {
    const { longestMs, reachMs } = this.runs.setup
    const firstMs = this.effort === 'quick' ? longestMs : reachMs
    const shorterMs = this.best === undefined ? firstMs : Math.max(0, this.best.pauseMs - gainMs)
    let harmfulMs = placement.moment === undefined ? 0 : shorterMs
    if (!this.isHarmful(placement, harmfulMs)) return false
    let harmlessMs = -1
    const guessesMs = this.guessesMs(placement)
    while (harmfulMs - harmlessMs > 1) {
      const ms =
        guessesMs.find((guessMs) => guessMs > harmlessMs && guessMs < harmfulMs) ??
        Math.floor((harmlessMs + harmfulMs) / 2)
      if (this.isHarmful(placement, ms)) harmfulMs = ms
      else harmlessMs = ms
    }
    this.best = { ...placement, pauseMs: harmfulMs }
    return true
  }

  /** Two lengths that often enclose the shortest harmful one: the pause usually has to last about until the lock is lost. */
  private guessesMs(placement: Placement): readonly number[] {
    const ms = placement.anchor === 'free' ? this.runs.untilLossMs(placement) : undefined
    return ms === undefined ? [] : [ms + GUESS_MS, ms - GUESS_MS]
  }

  /** The arrivals of the second client that may be the worst. One that waits and polls makes runs slow. */
  private arrivalsWith(timing: Timing): readonly Arrival[] {
    const { best, hasTimers } = this
    if (this.runs.setup.leaseMs === Infinity) return [WAITING, WORKING]
    if (best !== undefined && timing.beginMs > 0) return [best, punctual(0)]
    const expires = this.runs.expiresBy(timing)
    // If the work is longer than the pause, a client that has waited is at work too when the pause ends.
    const outlasts = best !== undefined && timing.workMs > best.pauseMs + TIMERS_MS
    const others = hasTimers || !expires ? [WAITING, ...(outlasts ? [] : [WORKING])] : [WORKING]
    if (best?.anchor === 'free') return [best, ...(hasTimers ? [punctual(0)] : []), ...others]
    return [...(best === undefined || expires ? PUNCTUAL : [punctual(0)]), ...others]
  }

  private placementsAt(timing: Timing, moment: PauseMoment | undefined): readonly Placement[] {
    if (moment === undefined || this.isOver) return []
    const { beginMs, workMs, seed = 0 } = timing
    // Before the grant there is no end of a lease to aim at.
    const isOutside =
      this.runs.expiresBy({ beginMs: 0, workMs }) && !this.runs.expiresBy(timing, moment)
    const arrivals = this.arrivalsWith(timing).filter(
      ({ anchor }) => !isOutside || anchor !== 'free',
    )
    return arrivals.map(({ anchor, laterMs }) => ({
      beginMs,
      workMs,
      seed,
      moment,
      anchor,
      laterMs,
    }))
  }

  private momentsToTry(timing: Timing): readonly PauseMoment[] {
    const { moments, facts } = this.runs.calm(timing)
    const written = facts.find(({ kind }) => kind === 'write-acknowledged')
    // After its write, a client can only make two others collide.
    const endMs = timing.isCrowded === true ? Infinity : (written?.atMs ?? Infinity)
    const early = moments.filter(({ atMs }) => atMs < endMs)
    return distinctMoments(early, this.runs.setup.careful)
  }

  /** The same moment with another timing, if the client still has it. */
  private momentWith(timing: Timing, moment: PauseMoment | undefined): PauseMoment | undefined {
    if (this.isOver || moment === undefined) return undefined
    const { moments } = this.runs.calm(timing)
    return moments.find((one) => one.action === moment.action && one.repeats === moment.repeats)
  }

  /** Attempts each moment with this timing, and returns whether one was better. */
  private attemptMoments(timing: Timing, moments: readonly PauseMoment[]): boolean {
    const before = this.best
    for (const moment of moments) {
      for (const one of this.placementsAt(timing, this.momentWith(timing, moment)))
        this.attempt(one)
    }
    return this.best !== before
  }

  /** Attempts the distinct moments, and returns those that may be better with another timing. */
  private survey(timing: Timing): readonly PauseMoment[] {
    const hasTimers = this.hasTimers && this.effort !== 'quick'
    const promising = this.momentsToTry(timing).filter((moment) => {
      const nearMs =
        hasTimers && this.best !== undefined ? this.best.pauseMs + TIMERS_MS : undefined
      const isNear =
        nearMs === undefined ||
        this.placementsAt(timing, moment).some((one) => this.isHarmful(one, nearMs))
      if (isNear) this.attemptMoments(timing, [moment])
      return isNear
    })
    for (const beginMs of hasTimers ? BEGINS_MS : []) {
      this.attemptMoments({ ...timing, beginMs }, promising)
    }
    return promising
  }

  /** A careful client has the least time left right before a renewal. Returns the promising moments if work until the first one is worse. */
  private surveyShortWork(): readonly PauseMoment[] | undefined {
    const { best, runs } = this
    if (!runs.setup.careful || !runs.setup.renews || this.isOver) return undefined
    const promising = this.survey({ beginMs: 0, workMs: runs.workUntilRenewalMs('first') })
    return this.best === best ? undefined : promising
  }

  /** If the next client ends the lease, the times at which it looks at the holder matter, and no run shows the worst ones. */
  private surveyWatcher(): void {
    const { best, runs } = this
    if (best === undefined || runs.setup.leaseMs === Infinity || this.isOver) return
    if (runs.expiresBy({ beginMs: 0, workMs: best.workMs })) return
    for (const laterMs of WATCHERS_MS) this.attempt({ ...best, ...WAITING, laterMs })
  }

  /** Shifts the best placement, and attempts the other moments there, for as long as that helps. */
  private descend(promising: readonly PauseMoment[]): void {
    for (let before; this.best !== undefined && this.best !== before;) {
      before = this.best
      // If a timer or a rounded clock ends the lease, each ms of a later start brings that nearer.
      const fields = [
        'laterMs' as const,
        ...(this.shift('beginMs', 1) ? (['beginMs'] as const) : []),
        ...(this.runs.setup.careful ? (['workMs'] as const) : []),
      ]
      for (let byMs = TIMERS_MS; byMs >= 1; byMs /= 2) {
        for (const field of fields) if (!this.shift(field, byMs)) this.shift(field, -byMs)
      }
      if (this.best === before) this.attemptMoments(this.best, promising)
    }
  }

  /** Attempts the best placement with a later or earlier second client, start, or end of the work. */
  private shift(field: 'laterMs' | 'beginMs' | 'workMs', byMs: number): boolean {
    if (this.best === undefined) return false
    const moved = { ...this.best, [field]: this.best[field] + byMs }
    if (moved.beginMs < 0 || moved.workMs < 0 || moved.workMs > this.runs.setup.workMs) return false
    const moment = this.momentWith(moved, moved.moment)
    return moment !== undefined && this.attempt({ ...moved, moment })
  }

  /** Says whether a check that begins now can afford another run like the latest. */
  private budget(): () => boolean {
    const { events } = this.runs
    const most = events + Math.max(CHECK_EVENTS_MIN, CHECK_SHARE * events)
    return () => !this.isOver && this.runs.events + this.runs.latestEvents < most
  }

  /** Whether a random placement is better. Shifting can end in a local minimum. */
  private triesAtRandom(): boolean {
    const { stream } = this
    const goesOn = this.budget()
    let beginMs = 0
    for (let tries = 0; tries < RANDOM_TRIES && goesOn(); tries++) {
      if (this.hasTimers && tries % TRIES_PER_BEGIN === 0) beginMs = stream.pick(RANDOM_MS)
      const timing = { beginMs, workMs: this.workMs }
      const { moments } = this.runs.calm(timing)
      if (moments.length === 0) return false
      const moment = moments[stream.pick(moments.length)]
      const placements = [
        ...(this.hasTimers ? this.placementsAt(timing, moment) : []),
        { ...timing, moment, ...WAITING, laterMs: stream.pick(RANDOM_MS) },
      ]
      if (this.attempt(placements[stream.pick(placements.length)] as Placement)) return true
    }
    return false
  }

  /** Other random delays, such as that before a reconnect, may turn a pause that is nearly too long into one that is. */
  private surveySeeds(promising: readonly PauseMoment[]): void {
    const { best, runs, workMs } = this
    const isNarrow = () => {
      const spareMs = (this.best?.pauseMs ?? Infinity) - runs.setup.longestMs
      return spareMs > 0 && spareMs <= TIMERS_MS
    }
    const timesWith = (seed: number): string =>
      runs
        .calm({ beginMs: 0, workMs, seed })
        .moments.map(({ atMs }) => atMs)
        .join()
    for (const seed of SEEDS) {
      if (!isNarrow()) break
      // Sessions draw their delays only after a pause, so a run without one does not show them.
      if (!this.hasTimers && timesWith(seed) === timesWith(0)) continue
      for (const beginMs of [0, ...(this.hasTimers ? BEGINS_MS : [])]) {
        this.attemptMoments({ beginMs, workMs, seed }, promising)
      }
    }
    if (this.best !== best) this.descend(promising)
  }

  /** Some defects take a third client, or a pause of one that waits. */
  private surveyCrowd(): void {
    if (this.isOver) return
    const goesOn = this.budget()
    const { renews, careful, lock } = this.runs.setup
    const isFixed = !renews || careful || lock.work !== undefined
    // A release that falls right before a renewal has the least time left.
    const workMs = isFixed ? this.workMs : this.runs.workUntilRenewalMs('last')
    const timing = { beginMs: 0, workMs, isCrowded: true }
    for (const moment of [undefined, ...this.momentsToTry(timing)]) {
      // The run without a pause has been made for its moments.
      if (moment === undefined || goesOn())
        this.attempt({ ...timing, moment, ...AT_ONCE }, CROWD_GAIN_MS)
    }
  }
}

/** The shortest harmful pause that was found, if any. */
export const shortestPause = (runs: PauseRuns, effort: Effort): HarmfulPause | undefined => {
  const search = new PauseSearch(runs, effort)
  search.search()
  return search.best
}
