/** The moves at a hold that show the limits of a lock, each with short and with long work. */

import { evictingServers, majorityOf } from '#sim'
import type { EndingName } from '../../../engine/endings/endings.ts'
import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import { hasOwnReplicas } from '../../../engine/plan/awaited-replicas.ts'
import { WORST_POLICY } from '../../../engine/plan/eviction-policy.ts'
import { STORE } from '../../../engine/plan/lock-setup.ts'
import { effectOf } from '../../../engine/requests/deciding-requests.ts'
import { AIMED, laggingFailover } from '../../../engine/workloads/aimed-faults.ts'
import { ensembleOf, isQuorum, serversWithDisk } from '../../scenarios/scenario.ts'
import type { HoldSite } from '../search/sites.ts'
import { amend, arrive, endWorkAt, inject } from './move.ts'
import type { Move, ParentRun, SceneEdit } from './move.ts'

/** A fault for the holder and all servers, when its work has just begun. */
export const aimAtHold = (hold: HoldSite, { setup, times }: ParentRun, forMs = 0) => ({
  client: hold.client,
  servers: setup.servers,
  at: Math.ceil(hold.enteredMs + times.settleMs),
  forMs,
})

/** The one server whose failure ends the grant. A lock on several servers is meant to survive only that of a minority. */
const decidingServer = ({ requests }: HoldSite, { setup }: ParentRun): readonly string[] => {
  const sent = requests.flatMap((site) => (site.phase === 'acquire' ? site.sent : []))
  const votes = [...new Set(sent.flatMap((one) => (effectOf(one) === 'takes' ? one.to : [])))]
  if (isQuorum(setup))
    return votes.length === majorityOf(setup.servers.length) ? votes.slice(-1) : []
  return [ensembleOf(setup)?.leader ?? votes[0] ?? setup.servers[0] ?? []].flat()
}

type LimitFault = readonly [name: string, seeks: EndingName, ...edits: readonly SceneEdit[]]

/** The faults that take the lock away at once. */
function* suddenLosses(hold: HoldSite, parent: ParentRun): Generator<LimitFault> {
  const { setup, measured, scene, times } = parent
  const { algorithm, groups } = setup
  const all = aimAtHold(hold, parent, RACE_MS)
  const one = { ...all, servers: decidingServer(hold, parent) }
  if (measured.carrier === 'connection')
    yield ['restart', 'connection', amend({ keepsData: true }), inject(AIMED.restart(all))]
  if (one.servers.length > 0) {
    if (groups.some(({ definition }) => definition.keepsDisk === undefined))
      yield ['lost data', 'forgets', inject(AIMED.emptyRestart(one))]
    const forMs = Number.isFinite(setup.ttlMs) ? setup.ttlMs : times.leaseMs
    yield ['jump', 'clock', inject(AIMED.clockJump({ ...one, forMs }))]
  }
  // The others need other servers from the start.
  if (scene.faults !== undefined) return
  const servers = evictingServers(setup)
  if (servers.length > 0) {
    const services = { redis: { eviction: WORST_POLICY } }
    yield ['eviction', 'evicted', amend({ services }), inject(AIMED.evict({ ...all, servers }))]
  }
  if (algorithm.realCode?.notes.mayHavePooler === true && measured.carrier !== 'lease')
    yield ['pooler', 'setting', amend({ services: { sql: { pooler: 'transaction' } } })]
  const group = groups.find(({ service }) => service === algorithm.scales)
  if (group?.definition.replicas === undefined || isQuorum(setup)) return
  const services = { [group.service]: { replication: 'asynchronous' } }
  const lag = { at: 0, forMs: all.at + RACE_MS }
  const replicated = amend({ services, ...(!hasOwnReplicas(algorithm) && { servers: 2 }) })
  const { nodeName } = group.definition
  yield ['promotion', 'failover', replicated, inject(laggingFailover(nodeName, lag, all.at))]
  // A lock that waits for its replicas survives that, but not a leader that only seems dead, and goes on for its clients.
  const clients = [`client-${scene.scripts.length + 1}`]
  yield [
    'two leaders',
    'failover',
    replicated,
    inject([{ kind: 'failover', to: `${nodeName}-2`, at: all.at, clients, demote: false }]),
  ]
}

/** The faults during which a lease runs out, or a dead connection seems to be alive. */
function* slowLosses(hold: HoldSite, parent: ParentRun): Generator<LimitFault> {
  const { setup, times } = parent
  const aim = aimAtHold(hold, parent, 3 * times.leaseMs)
  yield ['suspend', 'late', inject(AIMED.suspend(aim))]
  yield ['write', 'late', inject(AIMED.late({ ...aim, servers: [STORE] }))]
  if (!setup.renews || aim.servers.length === 0) return
  yield ['partition', 'cut-off', inject(AIMED.cutOff(aim))]
  const servers = serversWithDisk(setup).slice(0, 1)
  if (servers.length > 0)
    yield [
      'disk',
      'cut-off',
      amend({ keepsData: true }),
      inject(AIMED.diskStall({ ...aim, servers })),
    ]
}

/** They rarely show more at a later hold than at the first. */
const COST = 12

export function* limitMoves(hold: HoldSite, parent: ParentRun): Generator<Move> {
  const { leaseMs, usualMs, fullMs, renewsAfterMs = usualMs, lasts } = parent.times
  const { at } = aimAtHold(hold, parent)
  const move = ([name, seeks, ...edits]: LimitFault, workMs: number, rivalMs: number): Move => ({
    name: 'limit',
    variant: `${name} ${workMs}`,
    cost: COST,
    seeks,
    isLeaf: true,
    edits: [endWorkAt(hold, hold.enteredMs + workMs), arrive({ atMs: at + rivalMs }), ...edits],
  })
  // Short work ends before a renewal can tell the holder that it has lost the lock.
  const shortMs = 0.9 * Math.min(renewsAfterMs, usualMs)
  for (const fault of suddenLosses(hold, parent)) {
    yield move(fault, shortMs, shortMs / 2)
    if (lasts) yield move(fault, fullMs, shortMs / 2)
  }
  for (const fault of slowLosses(hold, parent)) {
    yield move(fault, lasts ? 1.05 * leaseMs : shortMs, leaseMs)
    if (lasts) yield move(fault, fullMs, leaseMs)
  }
}
