/** The moves at a hold that show the limits of a lock, each with short and with long work. */

import { evictingServers, majorityOf } from '#sim'
import type { EndingName } from '../../../engine/endings/endings.ts'
import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import { WORST_POLICY } from '../../../engine/plan/eviction-policy.ts'
import {
  hasOwnService,
  isReplicated,
  scaledServiceOf,
  STORE,
} from '../../../engine/plan/lock-setup.ts'
import type { LockSetup } from '../../../engine/plan/lock-setup.ts'
import { effectOf } from '../../../engine/requests/deciding-requests.ts'
import { AIMED, laggingFailover } from '../../../engine/workloads/aimed-faults.ts'
import { ensembleOf, isQuorum, replicationOf, serversWithDisk } from '../../scenarios/scenario.ts'
import type { HoldSite } from '../search/sites.ts'
import { amend, arrive, endWorkAt, FIRST_LEVEL_COST, inject, optionsOf } from './move.ts'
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

/** The servers that restart with their disks, which shows what they had only in memory: one of a user's service, and a majority of any quorum. */
const restartedTogether = (one: readonly string[], setup: LockSetup) => {
  const leader = ensembleOf(setup)?.leader
  const majorities = setup.groups
    .filter((group) => group.nodes.length > 1 && !isReplicated(setup, group))
    .map(({ nodes }) =>
      nodes
        .toSorted((node, other) => Number(other === leader) - Number(node === leader))
        .slice(0, majorityOf(nodes.length)),
    )
  return hasOwnService(setup) ? [one, ...majorities] : majorities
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
  for (const servers of restartedTogether(one.servers, setup))
    yield [
      servers === one.servers ? 'restart of one' : 'restart of a majority',
      'forgets',
      inject(AIMED.restart({ ...all, servers })),
    ]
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
  const main = groups.find(({ service }) => service === scaledServiceOf(algorithm)) ?? groups[0]
  const isOnPostgres = main?.service === 'sql' && optionsOf(parent, main)['flavour'] === 'postgres'
  if (isOnPostgres && measured.carrier !== 'lease')
    yield ['pooler', 'setting', amend({ services: { sql: { pooler: 'transaction' } } })]
  const { nodeName, fields } = replicationOf(setup) ?? {}
  if (nodeName === undefined || fields === undefined) return
  const lag = { at: 0, forMs: all.at + RACE_MS }
  const replicated = amend(fields)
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

export function* limitMoves(hold: HoldSite, parent: ParentRun): Generator<Move> {
  const { leaseMs, usualMs, fullMs, renewsAfterMs = usualMs, lasts } = parent.times
  const { at } = aimAtHold(hold, parent)
  const move = ([name, seeks, ...edits]: LimitFault, workMs: number, rivalMs: number): Move => ({
    name: 'limit',
    variant: `${name} ${workMs === fullMs ? 'long' : 'short'}`,
    cost: FIRST_LEVEL_COST,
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
