/** The workload of a lock: clients keep asking for it, and change the store when they have it. */

import { givesOf, hasInvariant, isLock, leaseMsOf } from '#algorithms'
import type { AnyLock } from '#algorithms'
import { lockCheckers, lockCheckersWithInvariant } from '#checkers'
import { CLIENT_AIMS, pickOne } from '#sim'
import type { Aim, Stream } from '#sim'
import { READERS } from '../../endings/hold-readers.ts'
import { withReaders } from '../../plan/defaults.ts'
import { STORE } from '../../plan/lock-setup.ts'
import type { LockWithClients } from '../../plan/lock-setup.ts'
import type { Plan } from '../../plan/plan.ts'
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

/** About half of the clients of a read/write lock only read. */
const drawReaders = (stream: Stream, plan: Plan): Plan => {
  const numbers = Array.from({ length: plan.clients }, (_, index) => index + 1)
  return withReaders(
    plan,
    numbers.filter(() => stream.pick(2) === 0),
  )
}

/** The workload of any lock. Other workloads change parts of it. */
export const workloadOfLock = (lock: AnyLock): Workload => ({
  kind: 'lock',
  clients: {
    start(context) {
      const isTold = lock.realCode?.observed.holderBy === 'told'
      return startLock(lock, context, runClient, isTold ? watchToldGrants : undefined)
    },
    checkers: hasInvariant(lock) ? lockCheckersWithInvariant : lockCheckers,
    stores: [STORE],
  },
  plans: {
    timeScaleMs: (parameters) => leaseMsOf(lock, parameters),
    clientAims: CLIENT_AIMS,
    requestAims: ['acquiring', 'releasing'],
    aims: ({ clients }) => clients.flatMap((node) => CLIENT_AIMS.map((event) => ({ node, event }))),
    drawAim,
    drawShape: drawLockShape,
    drawPlan: (choice, setup, draw) =>
      givesOf(lock, setup.parameters).shared === true
        ? drawReaders(choice.stream('plan-of-readers'), draw(setup))
        : draw(setup),
  },
  search: { systematic: 'lock' },
  failures: {
    readEnding: (run, guarantee, witness) => READERS[guarantee]?.(run, witness, guarantee),
  },
})

export const lockWorkload: WorkloadDefinition = (lock) =>
  isLock(lock) ? workloadOfLock(lock) : undefined
