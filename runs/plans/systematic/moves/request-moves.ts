/** The moves at a request: each fault that it can meet, and what other clients do right beside it. */

import { majorityOf } from '#sim'
import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import { isUnlock } from '../../../engine/requests/traced-requests.ts'
import { AIMED, refusedWith, stalledAt, stallsIn } from '../../../engine/workloads/aimed-faults.ts'
import type { FaultAim } from '../../../engine/workloads/aimed-faults.ts'
import { hasWaiter, holderBeside } from '../search/sites.ts'
import type { HoldSite, RequestSite } from '../search/sites.ts'
import type { MoveName } from '../situation-words.ts'
import { ownRaces } from './background-moves.ts'
import {
  amend,
  arrive,
  beyondLease,
  changeJob,
  endWorkAt,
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
import type { Move, ParentRun, SceneEdit } from './move.ts'
import { recoveriesAtRequest } from './recovery-moves.ts'
import { aimAt, ANSWERED, errorsFor, EXECUTED, UNDER_WAY, UNSENT } from './request-aims.ts'

const RESTART_MAX_MS = 2_500

const lengthsOf = ({ times }: ParentRun) => ({
  none: 0,
  race: RACE_MS,
  restart: Math.min(Math.ceil(times.leaseMs / 10), RESTART_MAX_MS),
  slow: Math.ceil(0.3 * times.leaseMs),
  lease: beyondLease(times),
  outage: outageMs(times),
  long: LONG_OUTAGE_MS,
})

interface RequestFault {
  readonly fault: keyof typeof AIMED
  readonly begins: number
  readonly length?: keyof ReturnType<typeof lengthsOf>
  readonly cost: number
  /** `some`: also at a minority and a majority of a quorum. `alone`: also without a rival. `idle`: also without a next job. `shorter`: also with other ends. */
  readonly also?: readonly ('some' | 'alone' | 'idle' | 'shorter')[]
  readonly keepsData?: true
}

const REQUEST_FAULTS: { readonly [Name in MoveName]?: RequestFault } = {
  crash: { fault: 'crash', begins: EXECUTED, cost: 0 },
  pause: { fault: 'pause', begins: EXECUTED, length: 'lease', cost: 1, also: ['shorter'] },
  lost: { fault: 'lost', begins: UNSENT, cost: 1, also: ['idle'] },
  'reply-lost': { fault: 'replyLost', begins: UNDER_WAY, cost: 1, also: ['some', 'alone', 'idle'] },
  late: {
    fault: 'late',
    begins: UNSENT,
    length: 'lease',
    cost: 0,
    also: ['some', 'alone', 'shorter'],
  },
  'reply-slow': { fault: 'replyLate', begins: UNDER_WAY, length: 'slow', cost: 4 },
  'reply-late': {
    fault: 'replyLate',
    begins: UNDER_WAY,
    length: 'lease',
    cost: 4,
    also: ['some', 'shorter'],
  },
  restart: {
    fault: 'restart',
    begins: UNDER_WAY,
    length: 'restart',
    cost: 4,
    also: ['alone', 'idle'],
    keepsData: true,
  },
  outage: {
    fault: 'restart',
    begins: UNDER_WAY,
    length: 'outage',
    cost: 5,
    also: ['some'],
    keepsData: true,
  },
  'long-outage': { fault: 'restart', begins: UNDER_WAY, length: 'long', cost: 7, keepsData: true },
  'empty-restart': { fault: 'restart', begins: ANSWERED, length: 'race', cost: 6 },
}

/** The names of the moves by which a request meets one fault. */
export const FAULT_MOVES = [...Object.keys(REQUEST_FAULTS), 'race', 'refused']

/** A variant comes so many ranks after its move. */
const VARIANT_COST = 3

/** What a failed attempt leaves behind shows only if its client does not ask again at once. */
const giveUp = ({ attempt }: RequestSite): readonly SceneEdit[] =>
  attempt.earlier?.turn === attempt.turn ? [] : [changeJob(attempt, { once: true })]

/** Who would suffer from a fault of this length: the job itself, the next job of its client, and a rival. */
const sufferers = (site: RequestSite, { times, sites }: ParentRun, forMs: number) => {
  const { leaseMs, shortMs, usualMs } = times
  const { attempt, atMs, phase } = site
  const overMs = atMs + forMs
  const back = (ms: number) => ({ atMs: ms + leaseMs / 4, workMs: shortMs })
  const { releasingMs } = (phase === 'acquire' && holderBeside(sites, site)) || {}
  if (releasingMs !== undefined)
    return [...giveUp(site), followWith(attempt, back(overMs + leaseMs)), arrive(back(releasingMs))]
  return [
    ...(phase === 'acquire'
      ? [...giveUp(site), changeJob(attempt, { workMs: 1.2 * usualMs })]
      : []),
    ...(phase === 'renewal' ? [endWorkAt(attempt as HoldSite, overMs + 2 * leaseMs)] : []),
    followWith(attempt, back(overMs)),
    ...(hasWaiter(sites, attempt, atMs) ? [] : [arrive({ atMs: atMs + 2, workMs: usualMs })]),
  ]
}

/** Another process would repair what this one cannot, such as a script that the server has lost. */
const sufferAlone = (site: RequestSite, { times }: ParentRun) => [
  ...giveUp(site),
  followWith(site.attempt, { atMs: site.atMs + 1.1 * times.leaseMs, workMs: times.usualMs }),
]

function* faultMoves(site: RequestSite, parent: ParentRun): Generator<Move> {
  const lengths = lengthsOf(parent)
  const all = aimAt(site, 0)
  const most = majorityOf(all.servers.length)
  const subsets = all.servers.length > 2 ? [all.servers.slice(most), all.servers.slice(-most)] : []
  for (const [name, row] of Object.entries(REQUEST_FAULTS) as [MoveName, RequestFault][]) {
    const { begins, length = 'none', cost, also = [], keepsData } = row
    const fault: (aim: FaultAim) => ReturnType<typeof refusedWith> = AIMED[row.fault]
    const aim = { ...all, at: Math.max(0, site.atMs + begins), forMs: lengths[length] }
    // Pools break after many refused connections. A client that was alone has not polled yet, so the move still hits.
    const pollsOften = length === 'long' && parent.scene.scripts.length === 1
    const settings = keepsData
      ? [amend({ keepsData, ...(pollsOften && { polls: MANY_HOLDS }) })]
      : []
    const edits = [...settings, ...sufferers(site, parent, aim.forMs)]
    if (also.includes('shorter')) {
      const faults = (forMs: number) => fault({ ...aim, forMs })
      yield { name, cost, edits, holdUp: { fromMs: aim.at, forMs: aim.forMs, faults } }
    } else yield moveOf(name, cost, ...edits, inject(fault(aim)))
    for (const servers of also.includes('some') ? subsets : []) {
      const move = moveOf(name, cost + VARIANT_COST, ...edits, inject(fault({ ...aim, servers })))
      yield { ...move, variant: servers.length < most ? 'minority' : 'majority' }
    }
    // A lease that nobody renews ends anyway. Anything else may stay until the next job of its process repairs it.
    if (
      also.includes('idle') &&
      parent.times.lasts &&
      site.phase === (row.fault === 'replyLost' ? 'acquire' : 'release')
    )
      yield {
        ...moveOf(
          'idle',
          cost + VARIANT_COST,
          ...edits,
          followWith(site.attempt),
          inject(fault(aim)),
        ),
        variant: name,
      }
    if (also.includes('alone') && parent.scene.scripts.length === 1) {
      const alone = [...settings, ...sufferAlone(site, parent), inject(fault(aim))]
      yield { ...moveOf('alone', cost + VARIANT_COST, ...alone), variant: name }
    }
  }
}

/** The request gets an error. If it may leave the lock behind, its client also stays away, because its next job might repair that. */
function* errorMoves(site: RequestSite, parent: ParentRun): Generator<Move> {
  const { attempt, atMs, phase, sent } = site
  const isGranted = phase === 'acquire' && (attempt.grantedMs ?? Infinity) < atMs
  const mayLeaveLock = parent.times.lasts && (isGranted || phase === 'release')
  // Whatever followed a cancelled unlock would be even rarer.
  const rarity = isUnlock(sent[0]) && ({ seeks: 'cancelled', isLeaf: true } as const)
  for (const error of errorsFor(site, parent)) {
    const edits = [
      ...sufferers(site, parent, 0),
      inject(refusedWith(error, aimAt(site, UNDER_WAY))),
    ]
    yield { ...moveOf('refused', 1, ...edits), variant: error, ...rarity }
    if (!mayLeaveLock) continue
    const idle = moveOf('idle', 1 + VARIANT_COST, ...edits, followWith(attempt))
    yield { ...leaf(idle), variant: error, ...rarity }
  }
}

/** The holder releases while this client waits. */
function* besideHolder(site: RequestSite, holder: HoldSite, parent: ParentRun): Generator<Move> {
  const { attempt, atMs, sent } = site
  const { leaseMs, shortMs, usualMs, fullMs, lasts } = parent.times
  const { enteredMs, releasingMs = 0, revoked } = holder
  const freesAfterMs = Math.min(RACE_MS, (revoked?.atMs ?? releasingMs) - releasingMs)
  const between = endWorkAt(holder, (sent[0].handledMs ?? atMs) + 1 - freesAfterMs)
  yield { ...moveOf('work-ends', 0, between), testsWakeUp: true }
  const soon = endWorkAt(holder, atMs + RACE_MS / 8)
  yield moveOf('overtaken', 1, soon, inject(AIMED.pause(aimAt(site, EXECUTED, RACE_MS))))
  // The request arrives when a later one of the same client has got the lock.
  const { slow } = lengthsOf(parent)
  yield moveOf(
    'slow',
    2,
    soon,
    changeJob(attempt, { workMs: usualMs }),
    arrive({ atMs: atMs + slow + RACE_MS, workMs: shortMs }),
    inject(AIMED.late(aimAt(site, UNSENT, slow))),
  )
  // A client library hides one lost request, because it tries the next server.
  const { servers } = parent.setup
  if (servers.length > aimAt(site, 0).servers.length) {
    const lost = inject(AIMED.lost({ ...aimAt(site, UNSENT), servers }))
    yield firstLevelMove('lost', 'everywhere', changeJob(holder, { workMs: fullMs }), lost)
  }
  if (site.previous !== undefined) return
  const outwaited = (workMs: number) => [
    changeJob(holder, { workMs }),
    ...giveUp(site),
    arrive({ atMs: enteredMs + workMs + 0.3 * leaseMs, workMs: shortMs }),
  ]
  yield moveOf('gives-up', 2, ...outwaited(fullMs))
  // An acquire that blocks may have more patience than the long work takes.
  if (lasts && attempt.enteredMs !== undefined && fullMs < LONG_OUTAGE_MS)
    yield firstLevelMove('gives-up', 'patient', ...outwaited(LONG_OUTAGE_MS))
  // The client behind it must not take its departure for the release.
  const queue = [
    changeJob(holder, { workMs: fullMs }),
    arrive({ atMs: atMs + RACE_MS, workMs: shortMs }),
  ]
  const crash = inject(AIMED.crash(aimAt(site, 2 * RACE_MS)))
  yield firstLevelMove('leaves-queue', 'dies', ...queue, crash)
  yield firstLevelMove('leaves-queue', 'gives up', ...queue, ...giveUp(site))
}

/** The hold ends while its own request is under way. */
function* besideOwnEnd(site: RequestSite, { times, scene }: ParentRun): Generator<Move> {
  const { atMs, phase } = site
  const hold = site.attempt as HoldSite
  const next = arrive({ atMs: atMs + times.leaseMs / 2, workMs: times.shortMs })
  const ends = phase === 'renewal' ? [endWorkAt(hold, atMs + RACE_MS / 8)] : []
  const lateReply = inject(AIMED.replyLate(aimAt(site, UNDER_WAY, RACE_MS)))
  if (scene.isShared === true && scene.scripts.length === 1) {
    const sibling = arrive({ atMs: atMs + RACE_MS / 4, workMs: times.fullMs })
    yield moveOf('next-job', 1, ...ends, sibling, next, lateReply)
  }
  if (phase !== 'renewal') return
  for (const ms of [-1, 1])
    yield { ...moveOf('work-ends', 1, endWorkAt(hold, atMs + ms), next), variant: ms }
  yield moveOf('overtaken', 1, ...ends, next, lateReply)
}

/** A rival acts while PostgreSQL is in the middle of the statement: it keeps the lock, or has already released it again. */
function* stallMoves(site: RequestSite, { times }: ParentRun): Generator<Move> {
  const { atMs, sent, phase } = site
  for (const [variant, point] of stallsIn(sent).entries()) {
    const stall = inject(stalledAt(point, aimAt(site, UNDER_WAY, RACE_MS)))
    const name = variant === 0 && phase === 'acquire' ? 'stall' : 'later-stall'
    const cost = name === 'stall' ? 0 : VARIANT_COST
    yield {
      ...moveOf(name, cost, arrive({ atMs: atMs + 1, workMs: times.usualMs }), stall),
      variant,
    }
    if (name === 'stall')
      yield { ...moveOf(name, 1, arrive({ atMs: atMs + 1, workMs: 1 }), stall), variant: 'brief' }
  }
}

export function* requestMoves(site: RequestSite, parent: ParentRun): Generator<Move> {
  const { atMs, phase, previous } = site
  const holder = phase === 'acquire' ? holderBeside(parent.sites, site) : undefined
  if (holder !== undefined) yield* besideHolder(site, holder, parent)
  if (phase === 'renewal' || phase === 'release') yield* besideOwnEnd(site, parent)
  if (previous !== undefined) {
    const rival = arrive({ atMs, workMs: parent.times.usualMs })
    if (phase === 'acquire' && holder === undefined) yield moveOf('joins', 3, rival)
    yield moveOf('race', 0, rival, inject(AIMED.pause(aimAt(site, UNSENT, RACE_MS))))
  }
  yield* faultMoves(site, parent)
  if (phase === 'acquire' && givesValidity(parent)) {
    // The lease is not over, so the client gets the lock, and must know how little of it is left.
    const { slow } = lengthsOf(parent)
    const pause = inject(AIMED.pause(aimAt(site, EXECUTED, slow)))
    yield firstLevelMove('short-pause', undefined, ...sufferers(site, parent, slow), pause)
  }
  yield* stallMoves(site, parent)
  if (parent.scene.scripts.length === 1) {
    yield* recoveriesAtRequest(site, parent)
    yield* ownRaces(site, parent)
  }
  if (phase === 'acquire' && previous === undefined && parent.scene.scripts.length === 1) {
    // Nothing tells a client without a timeout that its reply will never come.
    const faults = [
      ...AIMED.replyLate(aimAt(site, UNDER_WAY, RACE_MS)),
      ...AIMED.serverPowerLoss(aimAt(site, ANSWERED, lengthsOf(parent).restart)),
    ]
    yield leaf({
      ...moveOf('limit', 12, amend({ keepsData: true }), inject(faults)),
      variant: 'power loss',
      seeks: 'stuck',
    })
  }
  yield* errorMoves(site, parent)
}
