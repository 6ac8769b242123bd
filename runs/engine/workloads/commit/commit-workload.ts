/** The workload of a commit protocol: clients are coordinators, servers are participants. */

import { isProtocol } from '#algorithms'
import { commitCheckers } from '#checkers'
import { pickOne } from '#sim'
import type { Aim, Stream } from '#sim'
import type { LockSetup, LockWithClients } from '../../plan/lock-setup.ts'
import type { Shape, Shapes, WorkloadDefinition } from '../workload.ts'
import { startCoordinators } from './coordinators.ts'

const COORDINATORS_MAX = 3
const TRANSACTIONS_MAX = 3

/** Most coordinators start one after the other, because competing ones are refused. */
const drawShape = (stream: Stream, { leaseMs }: LockSetup, { networks }: Shapes): Shape => {
  const clients = 1 + stream.pick(COORDINATORS_MAX)
  const spacedMs = pickOne(stream, [0, leaseMs / 50, leaseMs])
  return {
    clients,
    rounds: 1 + stream.pick(TRANSACTIONS_MAX),
    workload: {
      startMs: Array.from({ length: clients }, (_, index) => index * spacedMs),
      thinkMs: pickOne(stream, [leaseMs / 20, leaseMs]),
    },
    network: { latencyMs: pickOne(stream, networks) },
    services: stream.pick(2) === 0 ? {} : { participant: { votesNoOneIn: 2 + stream.pick(4) } },
  }
}

/** Events after which a fault is most likely to disturb a commit protocol. */
const aims = ({ clients, servers }: LockWithClients): readonly Aim[] => [
  ...clients.flatMap((node) => [
    { node, event: 'transaction-began' as const },
    { node, event: 'decided' as const },
  ]),
  ...servers.flatMap((node) => [
    { node, event: 'voted' as const },
    { node, event: 'pre-committed' as const },
    { node, event: 'decided' as const },
  ]),
]

export const commitWorkload: WorkloadDefinition = (protocol, asked) => {
  if (!isProtocol(protocol)) return undefined
  return {
    kind: 'protocol',
    refusal: asked.due && 'it is a commit protocol, and due times are for locks',
    clients: {
      checkers: commitCheckers,
      stores: [],
      // Participants may stay in doubt after the last coordinator has finished.
      outlivesClients: true,
      start: (context) => startCoordinators(protocol, context),
    },
    plans: {
      timeScaleMs: (parameters) => protocol.timeoutMs(parameters as never),
      clientAims: ['transaction-began', 'transaction-began', 'decided'],
      requestAims: [],
      aims,
      drawShape,
      serversMin: 2,
    },
    search: { whyNoLimit: 'is a commit protocol; limit needs a lock (see `npx locksim list`)' },
  }
}
