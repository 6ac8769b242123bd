/** The workload of an operation: clients call its job, and its own invariant judges the data. */

import { isOperation } from '#algorithms'
import type { Operation } from '#algorithms'
import { operationCheckers } from '#checkers'
import type { AnyFaultPlan } from '#sim'
import { isDelay } from '../../endings/hindrances.ts'
import { JOB_ENDINGS, jobEnding } from '../../endings/job-endings.ts'
import type { JobEndingName } from '../../endings/job-endings.ts'
import { endingBy } from '../../endings/limit-ways.ts'
import { InputError } from '../../plan/errors.ts'
import { groupsOf, isClient, STORE } from '../../plan/lock-setup.ts'
import type { Plan } from '../../plan/plan.ts'
import { isScripted } from '../../plan/work.ts'
import type { WorkloadDefinition } from '../workload.ts'
import { drawCrowd, jobPlanDrawer } from './draw-jobs.ts'
import { keepsData } from './job-troubles.ts'
import { OperationRun } from './operation-run.ts'
import { lengthOfFault, timesOf } from './operation-times.ts'
import { wrongClocksOf } from '../../plan/wrong-clocks.ts'

/** The name of a failure that needs this fault. */
const nameOfFault = (operation: Operation, plan: Plan, fault: AnyFaultPlan): JobEndingName => {
  if (fault.kind === 'clock' || fault.kind === 'failover') return fault.kind
  if (fault.kind === 'evict') return 'evicted'
  if (fault.kind === 'crash' || fault.kind === 'shutdown') {
    if (isClient(fault.node)) return 'interrupted'
    const isVolatile = keepsData({ ...plan.statedOptions, ...plan.services['redis'] }) === false
    if ('losesDisk' in fault && fault.losesDisk === true) return 'forgets'
    if (isVolatile && fault.node.startsWith('redis')) return 'forgets'
  }
  if (lengthOfFault(fault) > timesOf(operation).raceMs) return 'late'
  if (fault.kind === 'partition' && fault.forMs === undefined) return 'late'
  const isLate =
    isDelay(fault) ||
    ['suspend', 'disk', 'partition'].includes(fault.kind) ||
    (fault.kind === 'message' && fault.action === 'reorder')
  return isLate ? 'race' : 'interrupted'
}

/** The servers that keep its data, and never lose them. */
export const dataServersOf = (operation: Operation): readonly string[] => [
  ...groupsOf(operation, undefined).flatMap(({ service, nodes }) =>
    service === 'sql' ? nodes : [],
  ),
  ...operation.observed.dataServers,
]

/** The default number of random runs. Few, because the sweep has made a few hundred runs before. */
export const RUNS_OF_OPERATION = 200

export const operationWorkload: WorkloadDefinition = (operation, asked) => {
  if (!isOperation(operation)) return undefined
  return {
    kind: 'operation',
    refusal: asked.due && 'it is an operation, and due times are for locks',
    clients: {
      start: (context) => new OperationRun(operation, context),
      checkers: operationCheckers,
      stores: [STORE],
    },
    plans: {
      timeScaleMs: () => operation.observed.waitsMs[0] ?? Infinity,
      clientAims: ['job-asks'],
      requestAims: ['job-asks'],
      aims: ({ clients }) => clients.map((node) => ({ node, event: 'job-asks' })),
      drawShape: (stream) => drawCrowd(operation, stream),
      ownDrawer: (limits) => jobPlanDrawer(operation, limits),
      fitRequest(request) {
        const { servers, rounds, plan, scenario, perProcess = 1, clients } = request
        if (servers !== undefined)
          throw new InputError(
            `--servers does not apply to the operation ${operation.name}: it has the servers that its code connects to`,
          )
        if (rounds !== undefined && plan !== undefined && isScripted(plan))
          throw new InputError(
            '--rounds does not apply to this plan: its workload.scripts name each job; add jobs there',
          )
        // A pause stops the whole process, so the rival needs another one.
        return scenario === undefined || perProcess === 1
          ? request
          : { ...request, clients: clients ?? 2 * perProcess }
      },
    },
    search: { systematic: 'operation' },
    failures: {
      readEnding({ plan, spans }, _guarantee, { events }) {
        const names = spans.map(({ fault }) => nameOfFault(operation, plan, fault))
        if (wrongClocksOf(plan).length > 0) names.push('clock')
        const ending = jobEnding(JOB_ENDINGS.findLast((name) => names.includes(name)) ?? 'race')
        if (
          ending.name === 'race' &&
          events.some((one) => one.kind === 'job-ended' && one.deadlock)
        )
          return endingBy('job-deadlock')
        const checked = events.findLast((one) => one.kind === 'data-checked')
        if (checked?.forgetsUnknown) return { ...ending, forgetsUnknown: true }
        return checked?.dependsOnUnknown ? { ...ending, dependsOnUnknown: true } : ending
      },
    },
  }
}
