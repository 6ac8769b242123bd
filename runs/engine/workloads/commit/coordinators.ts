/** The coordinators of a commit protocol, whose logs survive a crash. */

import { mark, sleep } from '#sim'
import type { Activity, Fact, Origin, Process } from '#sim'
import type { AnyProtocol, Coordinator, LogRecord, Needs } from '#algorithms'
import { checkedGenerator, keepRunning, newClient } from '../run-context.ts'
import type { ClientProgress, RunContext, RunningWorkload } from '../run-context.ts'
import { leave, rest } from '../stopping.ts'

/** The row that every transaction changes, so that they compete for it. */
const ROW = 'account'

/** The origin before a coordinator does anything. */
const IDLE: Origin = { client: '', hold: '', activity: 'opening' }

/** A coordinator, across restarts of its process. */
interface CoordinatorState extends ClientProgress {
  readonly log: Map<string, LogRecord>
}

/** Sets up the coordinators. */
export const startCoordinators = (protocol: AnyProtocol, context: RunContext): RunningWorkload => {
  const { world, resolved, clients } = context
  const coordinators = clients.map((node, index): CoordinatorState => ({
    ...newClient(node, index, resolved.plan),
    log: new Map(),
  }))
  return {
    begin() {
      for (const coordinator of coordinators) {
        const process = (first: boolean) => runCoordinator(protocol, context, coordinator, first)
        keepRunning(world, coordinator.node, 'client', IDLE, process)
      }
    },
    saw(event) {
      if (event.kind !== 'crashed' || event.losesDisk !== true) return
      coordinators.find(({ name }) => name === event.node)?.log.clear()
    },
  }
}

/** States a fact. Defined outside the workload, because a generator function created for each run stays in the heap for long. */
function* stating(fact: Fact, origin: Origin): Process {
  yield* mark(fact, origin)
}

/** A coordinator completes the transactions that its log leaves open, then does its rounds. */
function* runCoordinator(
  protocol: AnyProtocol,
  context: RunContext,
  coordinator: CoordinatorState,
  first: boolean,
): Process {
  const { plan, parameters } = context.resolved
  const { thinkMs } = plan.workload
  const { name, node, log } = coordinator
  const values = parameters as Readonly<Record<string, never>>
  const origin = (hold: string, activity: Activity): Origin => ({ client: name, hold, activity })
  const services = context.services(node) as Coordinator<Needs>['services']
  const jitter = context.stream('jitter', name)
  const meFor = (transaction: string): Coordinator<Needs> => ({
    name,
    transaction,
    row: ROW,
    services,
    log,
    jitterMs: (maxMs) => jitter.pick(Math.floor(maxMs) + 1),
    decided: (decision, cause) =>
      stating(
        { kind: 'decided', client: name, hold: transaction, decision, cause },
        origin(transaction, 'releasing'),
      ),
  })

  if (first && coordinator.startMs > 0) yield* sleep(coordinator.startMs)
  node.isWorking = true
  for (const [transaction, record] of [...log]) {
    const me = meFor(transaction)
    yield* mark(
      { kind: 'note', text: `finds ${transaction} in its log: ${record}` },
      origin(transaction, 'opening'),
    )
    yield* checkedGenerator('recover', protocol.recover(me, record, values))
  }
  while (coordinator.roundsDone < plan.rounds && !node.isStopping) {
    node.isWorking = true
    const hold = `${name}#${++coordinator.attempts}`
    yield* mark({ kind: 'transaction-began', hold }, origin(hold, 'acquiring'))
    const outcome = yield* checkedGenerator('coordinate', protocol.coordinate(meFor(hold), values))
    yield* mark({ kind: 'transaction-ended', hold, outcome }, origin(hold, 'opening'))
    coordinator.roundsDone++
    if (coordinator.roundsDone >= plan.rounds) break
    rest(node)
    if (thinkMs > 0) yield* sleep(thinkMs)
  }
  yield* leave(node, coordinator.roundsDone >= plan.rounds)
}
