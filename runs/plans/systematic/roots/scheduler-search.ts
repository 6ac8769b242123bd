/** The search of a scheduler. Each job of a script is one due time, and the edges of a period are sites. */

import type { AnyAlgorithm, Due } from '#algorithms'
import type { Moment } from '#sim'
import { PERIODS_TO_RECOVER } from '../../../engine/workloads/scheduler/due-failures.ts'
import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import { given } from '../../../engine/plan/defaults.ts'
import type { LockSetup, MeasuredLock } from '../../../engine/plan/lock-setup.ts'
import { WORK_FAILURES } from '../../../engine/plan/plan.ts'
import type { Plan } from '../../../engine/plan/plan.ts'
import { AIMED } from '../../../engine/workloads/aimed-faults.ts'
import {
  firstDueMs,
  LATE_PERIODS_MAX,
  OTHERS_LATE_MS,
  scaledToPeriod,
  USUAL_LATE_MS,
  withDue,
  WORK_PERIODS_MAX,
} from '../../../engine/workloads/scheduler/due-plans.ts'
import type { ClassOverrides } from '../../scenarios/index.ts'
import { endWorkAt, firstLevelMove, inject, moveOf } from '../moves/move.ts'
import { UNSENT } from '../moves/request-aims.ts'
import { declaredTimes, faultsEndMs, planScene } from '../scene.ts'
import type { Scene } from '../scene.ts'
import { firstOfEach } from '../search/first-level.ts'
import { repliesOf } from '../search/sites.ts'
import type { RequestSite, Sites } from '../search/sites.ts'
import type { WorkloadSearch } from './root.ts'

/** A fault excuses the misses of some periods. Damage that lasts shows after them. */
const ROUNDS_AFTER = PERIODS_TO_RECOVER + 1
/** Each period costs a request of each client. */
const ROUNDS_MAX = 14

/** A client that would ask too late for its due time is only late by the usual amount. */
const planWithDue = (lock: AnyAlgorithm, scene: Scene, due: Due, options: ClassOverrides): Plan => {
  const firstMs = firstDueMs(lock, due)
  const scripts =
    scene.scripts.length > 1 || scene.isComplete ? scene.scripts : [...scene.scripts, []]
  const startMs = scripts.map(([job]) => {
    const lateMs = Math.round((job?.atMs ?? Infinity) - firstMs)
    return lateMs <= latestMsOf(due) ? lateMs : latestMsOf(due)
  })
  const fitted = scripts.map((jobs) =>
    jobs.map(({ workMs, fails }) =>
      // Work that fails after its write may rightly be done again.
      given({
        workMs: workMs && Math.min(workMs, WORK_PERIODS_MAX * due.everyMs),
        fails: fails && WORK_FAILURES[0],
      }),
    ),
  )
  const plan = planScene(lock, { ...scene, scripts: fitted }, options)
  const disturbed = Math.ceil((faultsEndMs(scene) - firstMs) / due.everyMs)
  const rounds = Math.min(
    ROUNDS_MAX,
    Math.max(disturbed + ROUNDS_AFTER, ROUNDS_AFTER, ...fitted.map(({ length }) => length + 1)),
  )
  const timed = {
    ...plan,
    rounds,
    workload: { ...plan.workload, startMs },
    horizonMs: plan.progressWithinMs + due.everyMs,
  }
  return { ...withDue(timed, lock, due), faults: plan.faults }
}

const latestMsOf = ({ everyMs }: Due): number =>
  Math.floor(Math.min(USUAL_LATE_MS / 2, LATE_PERIODS_MAX * everyMs))

/** A pause at this moment falls between reading the clock and sending the request. */
const stepOf = ({ attempt, sent }: RequestSite): Moment => ({
  node: attempt.client,
  step: sent[0].step ?? 1,
})

/** A client that goes on asking repeats a request when the work is done. These are the last repetitions in its period, one for each reply. */
const lastTicksOf = (site: RequestSite, { requests }: Sites, edgeMs: number) => {
  const repeated = requests.filter(
    ({ attempt, kind, atMs }) =>
      attempt.who === site.attempt.who &&
      attempt !== site.attempt &&
      kind === site.kind &&
      site.atMs < atMs &&
      atMs < edgeMs - RACE_MS,
  )
  return firstOfEach(repeated.toReversed(), repliesOf)
}

export const schedulerSearch = (
  usual: LockSetup,
  measured: MeasuredLock,
  due: Due,
  options: ClassOverrides,
): WorkloadSearch => {
  const { algorithm } = usual
  const setup = scaledToPeriod(usual, due)
  const atMs = firstDueMs(algorithm, due)
  const times = declaredTimes(setup, measured, atMs, RACE_MS / 2)
  const turnAt = (ms: number): number => Math.max(0, Math.floor((ms - atMs) / due.everyMs))
  const edgeAfter = (ms: number): number => atMs + (turnAt(ms) + 1) * due.everyMs
  const brief = [{ atMs, workMs: times.shortMs }]
  const faults = [
    'joins',
    'race',
    'stall',
    'crash',
    'pause',
    'lost',
    'reply-lost',
    'late',
    'restart',
    'refused',
    'over-edge',
    'late-tick',
  ]
  const refused = { scripts: [brief, [{ atMs: atMs + OTHERS_LATE_MS }]] }
  const close = { scripts: [brief, [{ atMs: atMs + RACE_MS / 4 }]] }
  const outage = AIMED.restart({
    client: '',
    servers: setup.servers,
    at: atMs + 0.9 * due.everyMs,
    forMs: 0.5 * due.everyMs,
  })
  return {
    setup,
    measured,
    times,
    turnAt,
    planOf: (scene) => planWithDue(algorithm, scene, due, options),
    without: [
      'idle',
      'gives-up',
      'after-expiry',
      'after-timeouts',
      'again-later',
      'same-tick',
      'then-long',
      'leaves-queue',
    ],
    roots: [
      { name: 'brief', scene: { scripts: [[{ atMs, workMs: 1 }]] }, first: {} },
      {
        name: 'first',
        scene: { scripts: [brief] },
        first: { acquire: faults, release: faults, hold: 'all', end: 'all' },
      },
      {
        name: 'first',
        scene: { scripts: [[{ atMs, workMs: times.fullMs }]] },
        first: { renewal: [...faults, 'recovers', 'work-ends'] },
      },
      {
        name: 'refused',
        scene: refused,
        focus: 1,
        first: { acquire: ['work-ends', 'overtaken', 'crash', 'refused', 'over-edge'] },
      },
      // A second client would hide that an error has ended the schedule of the first.
      {
        name: 'single',
        scene: { scripts: [brief], isComplete: true },
        first: { acquire: ['alone'], release: ['alone'], hold: ['throws-often'] },
      },
      { name: 'later', scene: close, turn: 1, first: { acquire: ['race', 'stall', 'crash'] } },
      {
        name: 'skipped',
        scene: { ...close, faults: outage, keepsData: true },
        turn: 2,
        first: { acquire: ['race'] },
      },
    ],
    *atRequest(site, { sites }) {
      const { attempt, previous } = site
      const edgeMs = edgeAfter(site.atMs)
      const pause = (at: Moment, fromMs: number, afterEdgeMs: number) => {
        const forMs = Math.max(1, Math.ceil(edgeMs + afterEdgeMs - fromMs))
        return inject(AIMED.pause({ client: attempt.client, servers: [], at, forMs }))
      }
      // The client resumes in the next period: before another one asks, and after that one has done the work.
      const [early, late] = [1, 2 * latestMsOf(due)]
      for (const [place, afterMs] of [early, late].entries()) {
        for (const [index, at] of [stepOf(site), site.atMs + 1].entries()) {
          const move = moveOf('over-edge', 1 + 2 * index, pause(at, site.atMs, afterMs))
          yield { ...move, variant: 2 * place + index }
        }
      }
      if (site.phase !== 'acquire') return
      const tickMs = Math.max(0, attempt.askedMs + UNSENT)
      const pauses = [
        ...(previous === undefined ? [pause(tickMs, tickMs, -RACE_MS)] : []),
        ...lastTicksOf(site, sites, edgeMs).flatMap((tick) => [
          pause(stepOf(tick), tick.atMs, late),
          ...[-RACE_MS, early, late].map((afterMs) => pause(tick.atMs + 1, tick.atMs, afterMs)),
        ]),
      ]
      for (const [variant, edit] of pauses.entries())
        yield { ...firstLevelMove('late-tick', undefined, edit), variant }
    },
    /** The work ends just before the next due time, or just after it. That due time may be skipped. */
    *atHold(hold) {
      for (const ms of usual.holdMaxMs >= 2 * due.everyMs ? [-RACE_MS, RACE_MS] : [])
        yield {
          ...moveOf('until-edge', 2, endWorkAt(hold, edgeAfter(hold.enteredMs) + ms)),
          variant: ms,
          only: 'safety',
        }
    },
  }
}
