/** The scenes that aim at no request: without a fault, and with one that hits a client. */

import type { AnyFaultPlan } from '#sim'
import { RACE_MS } from '../../engine/endings/hindrances.ts'
import type { LockSetup } from '../../engine/plan/lock-setup.ts'
import { reactsToStop } from '../../engine/run/reacts-to-stop.ts'
import { FIRST, SECOND, THIRD } from './scene.ts'
import type { Scene, SceneTimes } from './scene.ts'
import { LONG_OUTAGE_MS } from './troubles.ts'
import { MANY_HOLDS } from './work-scenes.ts'

/** Clients ask in turn or at once, give up, and work beyond the lease. */
export function* calmScenes(times: SceneTimes, sharesProcess: boolean): Generator<Scene> {
  const { leaseMs, readyMs: atMs, heldMs, shortMs, usualMs, fullMs, lasts } = times
  const brief = { atMs, workMs: shortMs }
  for (const isShared of sharesProcess ? [false, true] : [false]) {
    yield { isShared, scripts: [[brief, brief], [brief, brief], [brief]] }
    // What the second client leaves behind keeps out the third.
    const late = { atMs: heldMs + fullMs + 0.3 * leaseMs, workMs: shortMs }
    yield {
      isShared,
      scripts: [
        [{ atMs, workMs: fullMs }],
        [{ atMs: heldMs, workMs: shortMs, once: true }],
        [late],
      ],
    }
    yield {
      isShared,
      scripts: [[{ atMs, workMs: 1.4 * leaseMs }], [{ atMs: heldMs, workMs: usualMs }]],
    }
    // A client that has waited gets a whole lease, too.
    const waited = { atMs: heldMs, workMs: lasts ? fullMs : usualMs }
    yield {
      isShared,
      scripts: [[{ atMs, workMs: usualMs }], [waited], [{ atMs: heldMs + 1.3 * usualMs }]],
    }
  }
  yield { scripts: [Array.from({ length: MANY_HOLDS }, () => ({}))] }
  // An earlier hold must leave nothing that harms a later one of the same client.
  const again = { atMs: heldMs + leaseMs / 2, workMs: fullMs }
  yield { scripts: [[brief, again], [{ atMs: again.atMs + usualMs / 2 }]] }
}

const delay = (from: string, to: string, at: number, byMs: number): AnyFaultPlan => ({
  kind: 'message',
  action: 'delay',
  from,
  to,
  at,
  byMs,
})

/** Three clients get a third of the votes each. What they do not give back keeps out a fourth. */
const splitVote = ({ heldMs, shortMs }: SceneTimes, voters: readonly string[]): Scene => {
  const atMs = Math.ceil(heldMs)
  const job = { atMs, workMs: shortMs, once: true }
  return {
    scripts: [[job], [job], [job], [{ atMs: atMs + shortMs, workMs: shortMs }]],
    faults: [FIRST, SECOND, THIRD].flatMap((client, place) =>
      voters.flatMap((to, index) => (index % 3 > place ? delay(client, to, atMs - 1, 5) : [])),
    ),
  }
}

/** A wrong clock, a split vote, a holder that is cut off or paused, and SIGTERM. */
export function* faultScenes(
  times: SceneTimes,
  { algorithm, servers }: LockSetup,
  voters: readonly string[],
): Generator<Scene> {
  const { leaseMs, readyMs: atMs, heldMs, shortMs, usualMs, fullMs, lasts } = times
  const waiting = (workMs: number) => [[{ atMs, workMs }], [{ atMs: heldMs, workMs: usualMs }]]
  yield { scripts: waiting(usualMs), clocks: { [SECOND]: { offsetMs: 2 * leaseMs } } }
  yield { scripts: waiting(usualMs), clocks: { [FIRST]: { offsetMs: -0.8 * leaseMs } } }
  yield { scripts: waiting(usualMs), clocks: { [SECOND]: { offsetMs: -0.8 * leaseMs } } }
  if (voters.length > 2) yield splitVote(times, voters)
  const at = Math.ceil(heldMs)
  const away = { at, forMs: 1.4 * leaseMs }
  if (lasts && servers.length > 0) {
    const scripts = [[{ atMs, workMs: 5 * leaseMs }], [{ atMs: heldMs + leaseMs, workMs: fullMs }]]
    const pause = { kind: 'pause', node: FIRST, ...away } as const
    yield { scripts: waiting(shortMs), faults: [pause] }
    yield { scripts, faults: [pause] }
    yield { scripts, faults: [{ kind: 'partition', groups: [[FIRST], [...servers]], ...away }] }
    yield {
      scripts,
      keepsData: true,
      faults: servers.map((node) => ({ kind: 'crash', node, at, forMs: RACE_MS })),
    }
    if (algorithm.sharesProcess === true) yield { scripts, faults: [pause], isShared: true }
  }
  if (!reactsToStop(algorithm)) return
  const stop = { kind: 'stop', node: FIRST, at: at + 1, graceMs: 4 * leaseMs } as const
  yield { scripts: waiting(fullMs), faults: [stop] }
  // A handler that releases the lock and then exits lets the work go on until it has the reply.
  yield {
    scripts: waiting(usualMs / 3),
    polls: 50,
    faults: [...servers.map((from) => delay(from, FIRST, at, usualMs / 2)), stop],
  }
}

/** About as long as a commit takes on network storage. */
export const COMMIT_MS = 5

/**
 * Two clients ask at once, for a free lock and for that of a dead holder. A SQL statement is not atomic: the second reads before the first
 * has committed. Without a slow disk, that would depend on the drawn time of the commit.
 */
export function* commitScenes(
  times: SceneTimes,
  { algorithm, groups }: LockSetup,
): Generator<Scene> {
  const { leaseMs, readyMs, heldMs, usualMs } = times
  const node = groups.find(({ definition }) => definition.name === 'sql')?.nodes[0]
  if (node === undefined || algorithm.sharesProcess !== true) return
  const both = (atMs: number) => [[{ atMs, workMs: usualMs }], [{ atMs, workMs: usualMs }]]
  const slow = (atMs: number) =>
    ({
      kind: 'disk',
      node,
      at: Math.floor(atMs),
      forMs: Math.ceil(heldMs) + RACE_MS,
      writeMs: COMMIT_MS,
    }) as const
  yield { scripts: both(readyMs), faults: [slow(readyMs)] }
  const expiredMs = heldMs + 1.4 * leaseMs
  yield {
    scripts: [[{ atMs: readyMs, workMs: usualMs }], ...both(expiredMs)],
    faults: [{ kind: 'crash', node: FIRST, at: Math.ceil(heldMs) }, slow(expiredMs)],
  }
}

/** Two clients ask while all servers are down, so that they cannot even connect. */
export const outageScene = ({ heldMs, usualMs }: SceneTimes, { servers }: LockSetup): Scene => {
  const jobs = [{ atMs: heldMs + RACE_MS, workMs: usualMs }]
  const down = { kind: 'crash', at: Math.ceil(heldMs), forMs: LONG_OUTAGE_MS } as const
  return {
    scripts: [jobs, jobs],
    faults: servers.map((node) => ({ ...down, node })),
    keepsData: true,
    polls: 2,
  }
}
