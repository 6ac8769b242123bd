/** A fault that harms nobody, after which the same client has to keep the lock. It shows what the fault has left behind in that client. */

import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import { AIMED } from '../../../engine/workloads/aimed-faults.ts'
import type { AttemptSite, HoldSite, RequestSite } from '../search/sites.ts'
import { aimAtHold } from './limit-moves.ts'
import {
  amend,
  arrive,
  changeJob,
  endWorkAt,
  firstLevelMove,
  followWith,
  inject,
  leaf,
  moveOf,
  outageMs,
} from './move.ts'
import type { Move, ParentRun, SceneEdit } from './move.ts'
import { aimAt, failuresOf, UNDER_WAY, UNSENT } from './request-aims.ts'
import type { RequestFailure } from './request-aims.ts'

/** As many as code usually tolerates before it gives up. */
const REPEATED_FAILURES = 5

/** The client gets over a failed request before any rival asks. */
const recovery = (
  site: RequestSite,
  parent: ParentRun,
  failure: RequestFailure,
): Move | undefined => {
  const { attempt, atMs, phase } = site
  const { leaseMs, shortMs, fullMs } = parent.times
  const rivalAt = (ms: number) => arrive({ atMs: atMs + ms, workMs: shortMs })
  if (phase === 'acquire') {
    const long = changeJob(attempt, { workMs: fullMs })
    return moveOf('recovers', 4, long, rivalAt(0.9 * fullMs), failure())
  }
  if (phase !== 'renewal') return undefined
  // A lease lies between two failures, so each of them alone is harmless.
  const failures = Array.from({ length: REPEATED_FAILURES }, (_, index) => failure(index * leaseMs))
  const overMs = (REPEATED_FAILURES + 0.5) * leaseMs
  const long = endWorkAt(attempt as HoldSite, atMs + overMs + leaseMs / 4)
  return leaf(moveOf('recovers', 8, long, rivalAt(overMs), ...failures))
}

/** The next job of the client is long, and a rival waits for most of it. */
const longJobAt = (attempt: AttemptSite, { times }: ParentRun, atMs: number) => [
  followWith(attempt, { atMs, workMs: times.fullMs }),
  arrive({ atMs: atMs + 0.3 * times.leaseMs, workMs: times.shortMs }),
]

const KEEPS_DATA = amend({ keepsData: true })

export function* recoveriesAtRequest(site: RequestSite, parent: ParentRun): Generator<Move> {
  for (const [variant, failure] of failuresOf(site, parent).entries()) {
    const move = recovery(site, parent, failure)
    if (move !== undefined) yield { ...move, variant }
  }
  const { attempt, atMs, phase } = site
  const { leaseMs, shortMs, fullMs } = parent.times
  if (phase !== 'acquire' && phase !== 'release') return
  const thenLong = (variant: string, forMs: number, ...fault: readonly SceneEdit[]): Move => {
    const overMs = atMs + forMs
    const jobs =
      phase === 'release'
        ? longJobAt(attempt, parent, overMs + 2 * leaseMs)
        : [
            changeJob(attempt, { workMs: fullMs }),
            arrive({ atMs: overMs + 0.6 * leaseMs, workMs: shortMs }),
          ]
    return firstLevelMove('then-long', variant, ...jobs, ...fault)
  }
  // For acquire, `recovers` loses the request.
  if (phase === 'release') yield thenLong('lost', 0, inject(AIMED.lost(aimAt(site, UNSENT))))
  yield thenLong('reply-lost', 0, inject(AIMED.replyLost(aimAt(site, UNDER_WAY))))
  const outage = aimAt(site, UNDER_WAY, outageMs(parent.times))
  yield thenLong('outage', outage.forMs, KEEPS_DATA, inject(AIMED.restart(outage)))
}

/** The holder loses its lock or its connection while nobody else asks. */
export function* recoveriesAtHold(hold: HoldSite, parent: ParentRun): Generator<Move> {
  const { leaseMs } = parent.times
  const aim = aimAtHold(hold, parent, Math.ceil(1.4 * leaseMs))
  const jobs = [
    endWorkAt(hold, aim.at + 2 * leaseMs),
    ...longJobAt(hold, parent, aim.at + 3 * leaseMs),
  ]
  yield firstLevelMove('then-long', 'frozen', ...jobs, inject(AIMED.pause(aim)))
  if (aim.servers.length === 0) return
  yield firstLevelMove('then-long', 'cut-off', ...jobs, inject(AIMED.cutOff(aim)))
  const restart = [KEEPS_DATA, inject(AIMED.restart({ ...aim, forMs: RACE_MS }))]
  yield firstLevelMove('then-long', 'reconnects', ...jobs, ...restart)
  if (parent.measured.takesLost !== true) return
  // What reports a loss may work only once, and a harmless reconnect can use it up, too.
  const longer = [...jobs, followWith(hold, { atMs: aim.at + 3 * leaseMs, workMs: 5 * leaseMs })]
  const loss = inject(AIMED.cutOff({ ...aim, at: aim.at + 3.2 * leaseMs }))
  yield firstLevelMove('then-long', 'lost again', ...longer, inject(AIMED.cutOff(aim)), loss)
  yield firstLevelMove('then-long', 'lost later', ...longer, ...restart, loss)
}
