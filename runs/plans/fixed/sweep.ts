/** The sweep: each distinct request of a client, in each state of the lock, with each trouble. */

import { majorityOf } from '#sim'
import { whileWorking } from './lock-intent.ts'
import { RACE_MS } from '../../engine/endings/hindrances.ts'
import type { TracedRequest } from '../../engine/requests/traced-requests.ts'
import { receiversOf, requestsOfStage } from './call-requests.ts'
import type { Measured, TraceScene } from './measure-profile.ts'
import { THIRD } from './scene.ts'
import type { Scene } from './scene.ts'
import { AT_SOME_SERVERS, TROUBLES } from './troubles.ts'
import type { TroubleName } from './troubles.ts'
import { refusalsAt } from './refusals.ts'

/** The requests of the first client in one state of the lock, and who meets their trouble. */
interface SweptState {
  readonly requests: readonly TracedRequest[]
  /** The usual ones if left out. */
  readonly troubles?: readonly TroubleName[]
  /** Its faults bring the state about. `overMs` is when the trouble ends. */
  scene(request: TracedRequest, overMs: number, trouble: TroubleName): Scene
}

/** A call with more kinds of requests is swept only at its first and its last ones. */
const DISTINCT_MAX = 12

/** The first request of each kind. Those that are sent together meet the same trouble. */
const distinct = (requests: readonly TracedRequest[]): readonly TracedRequest[] => {
  const firsts = requests
    .filter((one) => requests.find(({ shape }) => shape === one.shape) === one)
    .filter((one, index, all) => one.atMs !== all[index - 1]?.atMs)
  return firsts.toSpliced(DISTINCT_MAX / 2, Math.max(0, firsts.length - DISTINCT_MAX))
}

function* sweptStates({ times, alone, long }: Measured, trace: TraceScene): Generator<SweptState> {
  const { leaseMs, readyMs, heldMs, shortMs, usualMs, lasts } = times
  const first = (workMs: number) => ({ atMs: readyMs, workMs, once: true })
  const rival = ({ atMs }: TracedRequest) => [{ atMs: atMs + 2, workMs: usualMs }]
  const back = (overMs: number) => ({ atMs: overMs + leaseMs / 4, workMs: shortMs })
  for (const stage of ['acquire', 'release'] as const) {
    const requests = requestsOfStage(alone, stage, readyMs)
    const job = first(stage === 'acquire' ? 1.2 * usualMs : shortMs)
    yield {
      requests,
      scene: (request, overMs) => ({ scripts: [[job, back(overMs)], rival(request)] }),
    }
    // Another process would repair what this one cannot, such as a script that the server has lost.
    yield {
      requests,
      troubles: ['reply-lost', 'restart', 'late'],
      scene: ({ atMs }) => ({
        scripts: [[first(shortMs), { atMs: atMs + 1.1 * leaseMs, workMs: usualMs }]],
      }),
    }
  }
  if (lasts) {
    yield {
      requests: whileWorking(long),
      scene: (request, overMs, trouble) => ({
        // In a race, the work ends before the renewal is answered.
        scripts:
          trouble === 'race'
            ? [[first(request.atMs - heldMs + RACE_MS / 2)], [back(overMs + leaseMs / 4)]]
            : [[first(overMs + 2 * leaseMs), back(overMs)], rival(request)],
      }),
    }
  }
  const { isRealCode, sharesProcess, transaction, work } = alone.result.algorithm
  if ((transaction ?? work) !== undefined) {
    yield {
      requests: requestsOfStage(alone, 'work', readyMs),
      troubles:
        transaction === undefined ? ['refused'] : ['refused', 'pause', 'reply-lost', 'late'],
      scene: (request, overMs) => ({ scripts: [[first(shortMs), back(overMs)], rival(request)] }),
    }
  }
  if (isRealCode === true && sharesProcess === true) {
    // The reply to the release or the last renewal of a job arrives after the next job has begun.
    yield {
      requests: [
        ...requestsOfStage(alone, 'release', readyMs),
        ...(lasts ? whileWorking(long) : []),
      ],
      troubles: ['overtaken'],
      scene: ({ atMs, stage }) => ({
        isShared: true,
        scripts: [
          [first(stage === 'release' ? shortMs : atMs - heldMs + RACE_MS / 2)],
          [{ atMs: atMs + RACE_MS / 4, workMs: times.fullMs }],
          [back(atMs)],
        ],
      }),
    }
  }

  const waiter = { atMs: heldMs, workMs: shortMs }
  const holder = [{ atMs: readyMs, workMs: usualMs }]
  yield {
    requests: requestsOfStage(trace({ scripts: [[waiter], holder] }), 'acquire'),
    troubles: ['race', 'crash', 'lost', 'reply-lost', 'reply-slow', 'restart', 'refused'],
    scene: ({ atMs }, overMs, trouble) => ({
      // In a race, the holder releases between two requests of the waiter.
      scripts:
        trouble === 'race'
          ? [[waiter], [{ atMs: readyMs, workMs: atMs - heldMs + RACE_MS / 2 }]]
          : [[{ ...waiter, once: true }, back(overMs + leaseMs)], holder, [back(usualMs)]],
    }),
  }
  const faults = [{ kind: 'crash', node: THIRD, at: { node: THIRD, event: 'granted' } }] as const
  const heir = [{ atMs: heldMs + 1.3 * leaseMs, workMs: usualMs }]
  yield {
    requests: requestsOfStage(trace({ scripts: [heir, [], holder], faults }), 'acquire'),
    troubles: ['race', 'crash', 'pause'],
    scene: (request) => ({ scripts: [heir, rival(request), holder], faults }),
  }
}

/** All servers, and for a quorum also its largest minority and its smallest majority. */
const subsetsOf = (servers: readonly string[], trouble: TroubleName) => {
  const most = majorityOf(servers.length)
  const isSplit = servers.length > 2 && AT_SOME_SERVERS.includes(trouble)
  return isSplit ? [servers, servers.slice(most), servers.slice(-most)] : [servers]
}

/** `overtaken` needs a second job in the process. */
const USUAL = ([...Object.keys(TROUBLES), 'refused'] as TroubleName[]).filter(
  (name) => name !== 'overtaken',
)

/** The scenes of the sweep. `trace` runs a scene to learn its requests. */
export function* sweepScenes(measured: Measured, trace: TraceScene): Generator<Scene> {
  for (const { requests, troubles = USUAL, scene } of sweptStates(measured, trace)) {
    for (const request of distinct(requests)) {
      for (const name of troubles) {
        const aimed = subsetsOf(receiversOf(requests, request), name).flatMap((servers) =>
          name === 'refused'
            ? refusalsAt(request, servers, measured.alone)
            : TROUBLES[name]({ atMs: request.atMs, servers }, measured.times.leaseMs),
        )
        for (const { forMs, ...trouble } of aimed) {
          const { faults = [], ...clients } = scene(request, request.atMs + forMs, name)
          yield { ...clients, ...trouble, faults: [...faults, ...trouble.faults] }
        }
      }
    }
  }
}
