/** The workload of a lock: clients keep asking for it, and change the store when they have it. */

import { isLock, leaseMsOf } from '#algorithms'
import type { AnyLock } from '#algorithms'
import { lockCheckers } from '#checkers'
import { CLIENT_AIMS, pickOne } from '#sim'
import type { Aim, Stream } from '#sim'
import { READERS } from '../../endings/hold-readers.ts'
import { STORE } from '../../plan/lock-setup.ts'
import type { LockWithClients } from '../../plan/lock-setup.ts'
import type { Workload, WorkloadDefinition } from '../workload.ts'
import { runClient } from './lock-client.ts'
import { drawLockShape } from './lock-shape.ts'
import { startLock } from './start-lock.ts'
import { watchToldGrants } from './told-grants.ts'

/** Events that only some clients have, and rarely. */
const RARE = ['denied', 'released', 'queued', 'reentered', 'leaving-inner', 'lost'] as const

/** An event of a lock, preferably of `client`, the one that the fault hits. */
const drawAim = (stream: Stream, targets: LockWithClients, client: string | undefined): Aim => {
  const { clients, servers, stores } = targets
  const node = client !== undefined && stream.pick(4) !== 0 ? client : pickOne(stream, clients)
  switch (stream.pick(8)) {
    case 0:
      return { node, event: pickOne(stream, RARE) }
    case 1:
      return servers.length === 0 || stream.pick(2) === 0
        ? { node: pickOne(stream, stores), event: pickOne(stream, ['store-read', 'store-written']) }
        : {
            node: pickOne(stream, servers),
            event: pickOne(stream, ['service-granted', 'service-revoked']),
          }
    default:
      return { node, event: pickOne(stream, CLIENT_AIMS) }
  }
}

/** The workload of any lock. Other workloads change parts of it. */
export const workloadOfLock = (lock: AnyLock): Workload => ({
  kind: 'lock',
  clients: {
    start(context) {
      const isTold = lock.realCode?.observed.holderBy === 'told'
      return startLock(lock, context, runClient, isTold ? watchToldGrants : undefined)
    },
    checkers: lockCheckers,
    stores: [STORE],
  },
  plans: {
    timeScaleMs: (parameters) => leaseMsOf(lock, parameters),
    clientAims: CLIENT_AIMS,
    requestAims: ['acquiring', 'releasing'],
    aims: ({ clients }) => clients.flatMap((node) => CLIENT_AIMS.map((event) => ({ node, event }))),
    drawAim,
    drawShape: drawLockShape,
  },
  search: { systematic: 'lock' },
  failures: {
    readEnding: (run, guarantee, witness) => READERS[guarantee]?.(run, witness, guarantee),
  },
})

export const lockWorkload: WorkloadDefinition = (lock) =>
  isLock(lock) ? workloadOfLock(lock) : undefined
