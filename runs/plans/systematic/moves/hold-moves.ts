/** The moves at a hold: other work, and faults that hit its client or its servers. */

import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import { isPlainLock, STORE, workMaxMsOf } from '../../../engine/plan/lock-setup.ts'
import { WORK_FAILURES } from '../../../engine/plan/plan.ts'
import { AIMED, refusedWith, slowCommits } from '../../../engine/workloads/aimed-faults.ts'
import { nodesOf } from '../../scenarios/scenario.ts'
import type { HoldSite } from '../search/sites.ts'
import { aimAtHold, limitMoves } from './limit-moves.ts'
import {
  amend,
  arrive,
  changeJob,
  endWorkAt,
  errorsOf,
  firstLevelMove,
  followWith,
  givesValidity,
  inject,
  leaf,
  LONG_OUTAGE_MS,
  MANY_HOLDS,
  moveOf,
  outageMs,
} from './move.ts'
import type { Move, ParentRun } from './move.ts'
import { recoveriesAtHold } from './recovery-moves.ts'
import { failedRelease } from './request-aims.ts'

/** The rival has the lock when such work ends. A sweeper may let it in well before the declared lease is over. */
const tooLongMs = ({ setup, times: { leaseMs, usualMs } }: ParentRun): number =>
  setup.algorithm.jobs === undefined
    ? 1.4 * leaseMs
    : Math.max(1.15 * leaseMs, Math.min(1.4 * leaseMs, workMaxMsOf(setup) + 0.9 * usualMs))

function* otherWork(hold: HoldSite, parent: ParentRun): Generator<Move> {
  const { leaseMs, shortMs, usualMs, fullMs, endlessMs, lasts } = parent.times
  const { at } = aimAtHold(hold, parent)
  const rival = arrive({ atMs: at, workMs: usualMs })
  yield moveOf('long', 0, changeJob(hold, { workMs: fullMs }), arrive({ atMs: at + usualMs / 3 }))
  // Only the rules for plain locks tell long work from a lease that is not renewed.
  if (isPlainLock(parent.measured))
    yield moveOf('too-long', 4, changeJob(hold, { workMs: tooLongMs(parent) }), rival)
  if (lasts && endlessMs > fullMs && parent.scene.scripts.length === 1) {
    const last = arrive({ atMs: at + endlessMs - leaseMs, workMs: shortMs })
    yield leaf(moveOf('endless', 8, changeJob(hold, { workMs: endlessMs }), last))
  }
  // With `acquire` and `release`, it is locksim that releases the lock after an error.
  if (parent.setup.algorithm.realCode?.hooks.workControl?.fail === undefined) return
  const next = arrive({ atMs: at, workMs: fullMs })
  // The process stays idle, because its next job might repair the damage.
  const failing = (fails: (typeof WORK_FAILURES)[number]) => [
    changeJob(hold, { workMs: usualMs / 2, fails }),
    followWith(hold),
    next,
  ]
  for (const [index, fails] of WORK_FAILURES.entries())
    yield { ...moveOf('throws', 2 + 4 * index, ...failing(fails)), variant: fails }
  // The code that cleans up after failed work is often not that of the usual release.
  const cleanUp = lasts ? failedRelease(hold, parent) : undefined
  if (cleanUp !== undefined)
    yield firstLevelMove('throws', 'refused', ...failing(WORK_FAILURES[0]), cleanUp)
  // Each failure may take a connection out of a pool.
  const job = { fails: WORK_FAILURES[0] }
  const jobs = Array.from({ length: MANY_HOLDS - 1 }, () => job)
  yield leaf(moveOf('throws-often', 9, changeJob(hold, job), followWith(hold, ...jobs, {})))
}

/** A rival asks in the same instant. */
function* ties(hold: HoldSite, { setup, times }: ParentRun): Generator<Move> {
  const { askedMs, enteredMs } = hold
  const both = [
    changeJob(hold, { workMs: times.usualMs }),
    arrive({ atMs: askedMs, workMs: times.usualMs }),
  ]
  yield moveOf('tie', 3, ...both)
  const [database] = nodesOf(setup, 'sql')
  if (database === undefined) return
  const slow = slowCommits(
    database,
    Math.floor(askedMs),
    Math.ceil(enteredMs - askedMs) + 2 * RACE_MS,
  )
  yield { ...moveOf('tie', 4, ...both, inject([slow])), variant: 'slow commits' }
}

function* wrongClocks(hold: HoldSite, parent: ParentRun): Generator<Move> {
  const { leaseMs, usualMs } = parent.times
  const rival = `client-${parent.scene.scripts.length + 1}`
  const both = [
    changeJob(hold, { workMs: usualMs }),
    arrive({ atMs: aimAtHold(hold, parent).at, workMs: usualMs }),
  ]
  const offsets = [
    [rival, 2],
    [hold.client, -0.8],
    [rival, -0.8],
  ] as const
  for (const [variant, [node, leases]] of offsets.entries()) {
    const clocks = { [node]: { offsetMs: leases * leaseMs } }
    yield leaf({ ...moveOf('wrong-clock', 7, ...both, amend({ clocks })), variant })
  }
}

/** The holder loses its lock, and works on long enough to notice. */
function* losses(hold: HoldSite, parent: ParentRun): Generator<Move> {
  const { leaseMs, shortMs, usualMs, fullMs, lasts } = parent.times
  const aim = aimAtHold(hold, parent, Math.ceil(1.4 * leaseMs))
  const rival = arrive({ atMs: aim.at, workMs: usualMs })
  yield moveOf('power-loss', 3, rival, inject(AIMED.powerLoss(aim)))
  yield moveOf('frozen', 2, changeJob(hold, { workMs: shortMs }), rival, inject(AIMED.pause(aim)))
  if (!lasts || aim.servers.length === 0) return
  const long = [
    changeJob(hold, { workMs: 5 * leaseMs }),
    arrive({ atMs: aim.at + leaseMs, workMs: fullMs }),
  ]
  const faults = (forMs: number) => AIMED.pause({ ...aim, forMs })
  yield {
    ...moveOf('frozen', 3, ...long),
    variant: 'long',
    holdUp: { fromMs: aim.at, forMs: aim.forMs, faults },
  }
  yield moveOf('cut-off', 5, ...long, inject(AIMED.cutOff(aim)))
  if (givesValidity(parent)) {
    // The work ends before the holder hears from its servers again, so only its validity can stop it.
    const losses = inject(AIMED.allLost({ ...aim, forMs: 4 * leaseMs }))
    const work = [changeJob(hold, { workMs: 3 * leaseMs }), rival, amend({ isCareful: true })]
    yield firstLevelMove('cut-off', 'careful', ...work, losses)
  }
  const restart = inject(AIMED.restart({ ...aim, forMs: RACE_MS }))
  yield moveOf('reconnects', 5, ...long, amend({ keepsData: true }), restart)
}

function* signals(hold: HoldSite, parent: ParentRun): Generator<Move> {
  const { leaseMs, usualMs, fullMs } = parent.times
  const aim = aimAtHold(hold, parent, 4 * leaseMs)
  const signal = inject(AIMED.stop({ ...aim, at: aim.at + 1 }))
  const rival = arrive({ atMs: aim.at + RACE_MS / 8, workMs: usualMs })
  yield moveOf('SIGTERM', 3, changeJob(hold, { workMs: fullMs }), rival, signal)
  // A handler that releases the lock and then exits lets the work go on until it has the reply.
  for (const [variant, forMs] of [RACE_MS, usualMs / 2].entries()) {
    const slowReply = inject(AIMED.replyLate({ ...aim, forMs }))
    const edits = [endWorkAt(hold, aim.at + 0.75 * forMs), rival, slowReply, signal]
    yield leaf({ ...moveOf('SIGTERM', 7, ...edits), variant })
  }
}

/** So many attempts fail within a lease that a pool runs out, if each of them keeps its connection. */
const POLLS_OF_ERRORS = 16

/** Two clients ask while the servers are down, or keep giving one error. */
function* outages(hold: HoldSite, parent: ParentRun): Generator<Move> {
  const { times, setup } = parent
  const [group] = setup.groups
  if (group === undefined) return
  const aim = aimAtHold(hold, parent, LONG_OUTAGE_MS)
  const job = { atMs: aim.at + RACE_MS, workMs: times.usualMs }
  const both = [changeJob(hold, job), arrive(job)]
  const { nodes } = group
  // A server that has lost its scripts takes them again at once.
  for (const error of errorsOf(parent, group).filter((one) => one !== 'NOSCRIPT')) {
    const refusals = inject(refusedWith(error, { ...aim, servers: nodes, forMs: outageMs(times) }))
    const often = amend({ polls: POLLS_OF_ERRORS })
    yield leaf({ ...moveOf('errors', 9, ...both, often, refusals), variant: error })
  }
  yield leaf(
    moveOf('down', 9, ...both, amend({ keepsData: true, polls: 2 }), inject(AIMED.restart(aim))),
  )
}

export function* holdMoves(hold: HoldSite, parent: ParentRun): Generator<Move> {
  const { scene, measured, setup, times } = parent
  // These change the run before the hold, so that earlier faults would miss.
  const isCalm = scene.faults === undefined
  yield* otherWork(hold, parent)
  yield* ties(hold, parent)
  if (isCalm) yield* wrongClocks(hold, parent)
  yield* losses(hold, parent)
  if (measured.reactsToStop) yield* signals(hold, parent)
  if (isCalm) yield* outages(hold, parent)
  if ((setup.algorithm.realCode?.observed.work?.requests.length ?? 0) > 0) {
    const aim = { client: hold.client, servers: [STORE], at: hold.enteredMs, forMs: 0 }
    const rival = arrive({ atMs: hold.enteredMs + RACE_MS / 2, workMs: times.usualMs })
    yield moveOf('host-error', 3, rival, inject(refusedWith('500', aim)))
  }
  if (scene.scripts.length === 1) yield* recoveriesAtHold(hold, parent)
  yield* limitMoves(hold, parent)
}
