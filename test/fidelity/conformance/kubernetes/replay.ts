/** Replays a recording with the functions that `kubernetes-lease` uses, on the simulated etcd. */

import type { EtcdClient, Process } from '#sim'
import {
  createLease,
  getLease,
  keyOfLease,
  updateLease,
} from '../../../../algorithms/kubernetes/kubernetes-api.ts'
import type { Api, Lease } from '../../../../algorithms/kubernetes/kubernetes-api.ts'
import { playScene } from '../../../support/helpers/scene.ts'
import { compareAnswers } from '../comparison.ts'
import type { Difference } from '../comparison.ts'
import { Answers, recordOf } from './recording.ts'
import type { Answer, Recording, Request } from './recording.ts'

const KEY = keyOfLease('lock')

function* send(api: Api, request: Request, seen: Lease | undefined): Process<Lease | string> {
  if ('record' in request) {
    const record = recordOf(request.record)
    if (request.op === 'create') return yield* createLease(api, KEY, record)
    return seen === undefined ? 'nothing to update' : yield* updateLease(api, KEY, seen, record)
  }
  if (request.op === 'get') return yield* getLease(api, KEY)
  // No lock deletes the object, so the model has no function for it.
  const reply = yield* api.etcd.delete(KEY)
  if (!reply.ok) return reply.code
  return reply.value.deleted > 0 ? 'deleted' : 'not-found'
}

function* sendAll(etcd: EtcdClient, recording: Recording, answered: Answer[]): Process {
  const api: Api = { etcd, timeoutMs: 5_000, deadlineMs: Infinity }
  const answers = new Answers()
  const leases = new Map<number, Lease>()
  for (const request of recording) {
    const result = yield* send(api, request, leases.get(request.client))
    if (typeof result !== 'string') leases.set(request.client, result)
    answered.push(answers.of(result))
  }
}

export const replay = (recording: Recording): Difference | undefined => {
  const answered: Answer[] = []
  playScene({ service: 'etcd', size: 1 }, (etcd) => sendAll(etcd, recording, answered))
  return recording
    .map(({ op, answer }, step) => compareAnswers(step, op, answer, answered[step]))
    .find((difference) => difference !== undefined)
}
