/** The roots of a lock, a wrapper, a leader or a semaphore. */

import { worksInTransaction } from '#algorithms'
import { RACE_MS } from '../../../engine/endings/hindrances.ts'
import type { LockSetup } from '../../../engine/plan/lock-setup.ts'
import { isReplicated } from '../../../engine/plan/lock-setup.ts'
import type { TracedRun } from '../../../engine/requests/traced-requests.ts'
import { AIMED } from '../../../engine/workloads/aimed-faults.ts'
import type { SeenAlone } from '../measure-profile.ts'
import { MANY_HOLDS } from '../moves/move.ts'
import type { SearchedLock } from '../moves/move.ts'
import { FAULT_MOVES } from '../moves/request-moves.ts'
import { FIRST } from '../scene.ts'
import { permitRoots } from './permit-roots.ts'
import { splitVotes } from './quorum-roots.ts'
import { readerRoots } from './reader-roots.ts'
import type { SearchRoot } from './root.ts'

/** PostgreSQL accepts 100 connections by default. */
const CONNECTIONS_MAX = 100
const CROWDS = [MANY_HOLDS, 32, CONNECTIONS_MAX - 4]

/** The number of jobs that have got a connection and still use it when the first work ends. */
const connectedIn = ({ facts, requests }: TracedRun): number => {
  const endMs = facts.find(({ kind }) => kind === 'releasing' || kind === 'denied')?.atMs ?? 0
  const isRefused = facts.some(({ kind, atMs }) => kind === 'denied' && atMs === endMs)
  return isRefused
    ? 0
    : new Set(requests.flatMap(({ atMs, hold }) => (atMs < endMs ? hold : []))).size
}

/** More and more jobs at once in one process, until they have fewer connections than jobs. Clients of Redis share one. */
const crowd = (lock: SearchedLock, [length = 0, ...larger]: readonly number[]): SearchRoot => ({
  name: 'crowd',
  scene: {
    scripts: Array.from({ length }, () => [{ atMs: lock.times.readyMs, workMs: 10, once: true }]),
    isCrowded: true,
  },
  larger: (run) =>
    larger.length > 0 && 'sql' in lock.setup.algorithm.needs && connectedIn(run) >= length
      ? crowd(lock, larger)
      : undefined,
})

/** Whether the first client has connected to its database for more than one hold. */
const connectsForEachHold = ({ connects }: TracedRun): boolean =>
  new Set(connects.flatMap(({ client, hold }) => (client === FIRST ? hold : []))).size > 1

/** One hold a second, until a connection that each leaves open would have used up those of the server. */
const manyHolds = ({ times }: SearchedLock): SearchRoot => ({
  name: 'many holds',
  scene: {
    scripts: [
      Array.from({ length: CONNECTIONS_MAX + 2 }, (_, index) => ({
        atMs: times.readyMs + 1_000 * index,
        workMs: 10,
      })),
    ],
  },
})

/** The replicas of a SQL server to which a model sends requests. Real code names them. */
const askedReplicas = (setup: LockSetup, asked: readonly string[]): readonly string[] =>
  setup.groups.flatMap((group) =>
    group.service === 'sql' && isReplicated(setup, group)
      ? group.nodes.slice(1).filter((node) => asked.includes(node))
      : [],
  )

export function* lockRoots(
  lock: SearchedLock,
  { voters, asked, sharing }: SeenAlone,
): Generator<SearchRoot> {
  const { leaseMs, readyMs: atMs, heldMs, shortMs, usualMs, fullMs, lasts } = lock.times
  const { sharesProcess, realCode, jobs = [] } = lock.setup.algorithm
  const transaction = worksInTransaction(lock.setup.algorithm, lock.setup.parameters)
  const [brief, usual] = [
    { atMs, workMs: shortMs },
    { atMs, workMs: usualMs },
  ]
  const waiter = [{ atMs: heldMs, workMs: shortMs }]
  const atOnce = { scripts: [[brief, brief], [brief, brief], [brief]] }
  const alone = { scripts: [[brief]] }
  const renewing = { scripts: [[{ atMs, workMs: fullMs }]] }
  const waiting = { scripts: [[usual], waiter] }

  yield* permitRoots(lock)
  yield {
    name: 'at once',
    scene: atOnce,
    first: {},
    larger: (run) => (connectsForEachHold(run) ? manyHolds(lock) : undefined),
  }
  const work = transaction ? ['refused', 'pause', 'reply-lost', 'late'] : ['refused']
  yield {
    name: 'alone',
    scene: alone,
    first: { acquire: 'all', work, release: 'all', hold: 'all', end: 'all' },
    repeated: ['pause', 'recovers', 'then-long'],
  }
  if (lasts)
    yield {
      name: 'alone',
      scene: renewing,
      first: { renewal: [...FAULT_MOVES, 'recovers', 'work-ends', 'overtaken', 'own-race'] },
      repeated: ['lost'],
    }
  const whileHeld = [
    'work-ends',
    'gives-up',
    'leaves-queue',
    'overtaken',
    'slow',
    'crash',
    'lost',
    'reply-lost',
    'reply-slow',
    'restart',
    'refused',
  ]
  yield {
    name: 'waiter',
    scene: waiting,
    focus: 1,
    first: { acquire: whileHeld, hold: ['long'] },
    repeated: ['reply-lost'],
  }
  const rival = [{ atMs: heldMs + RACE_MS, workMs: usualMs }]
  yield {
    name: 'rivals',
    scene: { scripts: [[usual], rival, rival, rival] },
    focus: 1,
    first: { acquire: ['race', 'stall'] },
  }
  yield {
    name: 'heir',
    scene: {
      scripts: [[usual], [{ atMs: heldMs + 1.3 * leaseMs, workMs: usualMs }]],
      faults: [{ kind: 'crash', node: FIRST, at: { node: FIRST, event: 'granted' } }],
    },
    isState: true,
    focus: 1,
    first: { acquire: ['race', 'stall', 'crash', 'pause'], hold: ['long', 'tie'], job: 'all' },
  }
  if (jobs.length > 0)
    yield {
      name: 'overdue',
      scene: { scripts: [[{ atMs, workMs: 2 * leaseMs }]] },
      first: { job: 'all' },
    }
  const servers = realCode?.observed.readReplicas ?? askedReplicas(lock.setup, asked)
  const lagging = AIMED.lag({ client: FIRST, servers, at: 0, forMs: heldMs + 2 * RACE_MS })
  for (const scene of lagging.length > 0 ? [waiting, atOnce] : [])
    yield { name: 'lag', scene: { ...scene, faults: lagging }, first: {} }
  yield* splitVotes(lock, voters)
  yield* readerRoots(lock, sharing)
  if (sharesProcess !== true) return

  const [name, isShared] = ['one process', true] as const
  yield { name, scene: { ...atOnce, isShared } }
  yield {
    name,
    scene: { ...alone, isShared },
    first: { release: ['next-job'], hold: ['too-long', 'frozen'] },
  }
  if (lasts) yield { name, scene: { ...renewing, isShared }, first: { renewal: ['next-job'] } }
  yield {
    name,
    scene: { ...waiting, isShared },
    focus: 1,
    first: { acquire: ['gives-up'], hold: ['long'] },
  }
  yield crowd(lock, CROWDS)
}
