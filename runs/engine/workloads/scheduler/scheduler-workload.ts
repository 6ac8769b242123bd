/** The workload with due times: that of a scheduler, or of any lock with `--due`. */

import { givesOf, isLock } from '#algorithms'
import type { Due } from '#algorithms'
import type { Ending, EndingName } from '../../endings/endings.ts'
import { repairOfBreach } from '../../endings/endings.ts'
import type { WayName } from '../../endings/limit-ways.ts'
import { spokenDuration } from '../../plan/fault-words.ts'
import type { LockSetup } from '../../plan/lock-setup.ts'
import type { Plan } from '../../plan/plan.ts'
import { parametersOf } from '../../plan/resolve.ts'
import { ttlOf } from '../../plan/ttl-parameter.ts'
import type { Ttl } from '../../plan/ttl-parameter.ts'
import { workloadOfLock } from '../lock/lock-workload.ts'
import { startLock } from '../lock/start-lock.ts'
import type { Workload, WorkloadDefinition } from '../workload.ts'
import { readWithDue } from './due-failures.ts'
import {
  drawDuePlan,
  dueEndMs,
  firstDueMs,
  scaledToPeriod,
  USUAL_LATE_MS,
  withDueTimes,
} from './due-plans.ts'
import { runScheduledClient } from './scheduled-client.ts'

const LIMIT_OF_DEFECT: { readonly [Name in EndingName]?: WayName } = {
  'runs-twice': 'repeated',
  'misses-run': 'missed',
  'lasts-too-long': 'missed',
}

const causesIn = ({ clients, workload }: Plan): readonly string[] =>
  workload.startMs
    .slice(0, clients)
    .flatMap((ms, index) =>
      ms <= USUAL_LATE_MS
        ? []
        : `client-${index + 1} asked ${spokenDuration(ms)} after each due time`,
    )

const RENEWALS_PER_LEASE = 5

/** The lock of a leader that has failed stops all work until it expires. Its successor needs the rest of the period. */
const shorterLeadership = (ttl: Ttl | undefined, { everyMs }: Due) => {
  if (ttl?.renewal === undefined || ttl.ms < everyMs) return []
  const value = Math.floor(everyMs / 3 / ttl.unitMs)
  const ms = value * ttl.unitMs
  const others = { [ttl.renewal]: Math.floor(ms / RENEWALS_PER_LEASE) }
  const text = 'let the lock of the leader expire well within one period, and renew it more often'
  return [{ name: ttl.name, value, others, text, brief: `a TTL of ${spokenDuration(ms)}` }]
}

/** A TTL of half the period for a lock that outlasts it; or a lock that is kept after the work. */
const repairsFor = (ending: Ending, { algorithm, parameters, leaseMs }: LockSetup, due: Due) => {
  const { keepParameter: name } = algorithm
  if (due.asks === 'always' && (ending.name === 'misses-run' || ending.name === 'missed'))
    return shorterLeadership(ttlOf(algorithm, parameters), due)
  if (ending.way === 'ends-too-soon' && name !== undefined) {
    const value = Math.floor(Math.min(due.everyMs, leaseMs) / 2)
    const text = 'keep the lock after the work until all clients have asked'
    return [{ name, value, text, brief: `${name}=${value}` }]
  }
  const ttl = ending.name === 'lasts-too-long' ? ttlOf(algorithm, parameters) : undefined
  if (ttl === undefined || ending.breach === undefined) return []
  const value = Math.floor(due.everyMs / 2 / ttl.unitMs)
  const brief = `a TTL of ${spokenDuration(value * ttl.unitMs)}`
  return [
    { name: ttl.name, value, text: repairOfBreach(ending.breach, ending.breach.hint).text, brief },
  ]
}

export const schedulerWorkload: WorkloadDefinition = (lock, asked) => {
  const due = asked.due ?? lock.due
  if (due === undefined || !isLock(lock)) return undefined
  // A scheduler that is also an ordinary lock has due times only in half of its drawn plans.
  const isOptional = asked.due === undefined && lock.worksWithoutDue === true
  const base = workloadOfLock(lock)
  const drawn: Workload = {
    ...base,
    search: { systematic: 'scheduler' },
    plans: {
      ...base.plans,
      drawPlan(choice, setup, draw) {
        // A stream of its own, so that plans without due times stay the same.
        const stream = choice.stream('plan-of-due-times')
        if (isOptional && stream.pick(2) !== 0) return draw(setup)
        return drawDuePlan(stream, setup, due, draw)
      },
    },
  }
  if (isOptional) return drawn
  return {
    ...drawn,
    settings: { due },
    clients: {
      ...base.clients,
      start(context) {
        const firstMs = firstDueMs(lock, due)
        const table = { ...due, firstMs, done: new Set<number>(), lastMs: new Map() }
        return startLock(lock, context, (shared, member) =>
          runScheduledClient(shared, table, member),
        )
      },
    },
    plans: {
      ...drawn.plans,
      scaleScenario: (setup) => scaledToPeriod(setup, due),
      fitScenario: (plan) => withDueTimes(plan, lock, due),
      applySettings: (plan) => ({
        ...plan,
        workload: { ...plan.workload, due },
        horizonMs: Math.max(plan.horizonMs, dueEndMs(lock, due, plan.rounds + 1)),
      }),
    },
    search: {
      ...drawn.search,
      whyNoLimit:
        'is a scheduler, and limit needs clients that keep asking for the lock; `fuzz --faults pause` shows what pauses do to it',
    },
    failures: {
      readEnding(run, ...violation) {
        const { perDueTime = false } = givesOf(lock, parametersOf(lock, run.plan.parameters))
        return readWithDue({ ...run, everyMs: due.everyMs, isPerDueTime: perDueTime }, ...violation)
      },
      limitOf: (defect, guarantee) =>
        LIMIT_OF_DEFECT[defect] ?? (guarantee === 'once' ? 'repeated' : undefined),
      causesIn,
      repairsFor: (ending, setup) => repairsFor(ending, setup, due),
    },
  }
}
