/** The backend that a plan gives its lock: the kind of server, and the settings that matter for a diagnosis or a repair. */

import type { AnyAlgorithm } from '#algorithms'
import { isRealCode } from '#algorithms'
import { scaledServiceOf } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { optionsInRun } from '../../engine/plan/service-options.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { measureLock } from '../../engine/runner/measure-lock.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { tryTrial } from '../../engine/runner/trial.ts'

export interface PlannedBackend {
  readonly server: 'redis' | 'upstash' | 'postgres' | 'mysql' | 'other'
  /** Whether a session or its transaction has it, as with advisory locks and FOR UPDATE. Such a lock is on no disk and no replica. */
  readonly isOfSession: boolean
  /** Whether several independent servers accept its writes. */
  readonly hasManyPrimaries: boolean
  readonly isSynchronous: boolean
  readonly isPooled: boolean
  /** Whether its servers replicate by consensus, if there are several. */
  readonly electsLeader: boolean
}

const serverOf = (
  lock: AnyAlgorithm,
  service: unknown,
  flavour: unknown,
): PlannedBackend['server'] => {
  if (service === 'redis') return lock.realCode?.notes.provider ?? 'redis'
  if (service !== 'sql') return 'other'
  return flavour === 'innodb' ? 'mysql' : 'postgres'
}

export const findBackend = (runner: Runner, plan: Plan): PlannedBackend => {
  const { algorithm: lock } = runner
  // Not the servers of the plan: after shrinking, a replica may be a server that never gets any data.
  const setup = lockSetupWith(lock, plan.parameters)
  const group =
    setup.groups.find(({ service }) => service === scaledServiceOf(lock)) ?? setup.groups[0]
  const {
    flavour,
    replication = 'none',
    pooler = 'none',
  } = group ? optionsInRun(setup, plan, group) : {}
  return {
    server: serverOf(lock, group?.service, flavour),
    isOfSession:
      group?.service === 'sql' && measureLock(runner, plan.parameters).carrier === 'connection',
    hasManyPrimaries:
      replication === 'two-way' || (replication === 'none' && (group?.nodes.length ?? 0) > 1),
    isSynchronous: replication === 'synchronous',
    isPooled: pooler !== 'none',
    electsLeader: group?.definition.firstLeader !== undefined,
  }
}

const COMMIT_LEVEL = /synchronous_commit(?:\W|to)+(off|false|no|0|local)\b/i

/** Whether real code on PostgreSQL asks for commits that a fault of this plan can undo. */
export const commitsUnsafely = (runner: Runner, plan: Plan): boolean => {
  const { algorithm: lock } = runner
  const { server, isSynchronous } = findBackend(runner, plan)
  if (server !== 'postgres' || !isRealCode(lock)) return false
  const { servers } = lockSetupWith(lock, plan.parameters, plan.servers)
  const promotes = plan.faults.some(({ kind }) => kind === 'failover')
  const crashes = plan.faults.some(
    (one) => one.kind === 'crash' && servers.includes(one.node) && one.losesDisk !== true,
  )
  if (promotes ? !isSynchronous : !crashes) return false
  let level: string | undefined
  tryTrial(runner, plan, {
    record(event) {
      if (event.kind === 'request-sent')
        level ??= COMMIT_LEVEL.exec(JSON.stringify(event.body))?.[1]
    },
  })
  return level !== undefined && (promotes || level.toLowerCase() !== 'local')
}

/** The error with which a pooler refuses the connections of a lock, and the parameter that it names. */
export const poolerRefusalIn = (runner: Runner, plan: Plan) => {
  let found: RegExpExecArray | undefined
  tryTrial(runner, plan, {
    lines: 'none',
    until: ({ kind }) => found !== undefined || kind === 'granted',
    record(event) {
      if (event.kind === 'reply-sent')
        found ??=
          /unsupported startup parameter: (\w+)/.exec(JSON.stringify(event.body)) ?? undefined
    },
  })
  return found
}
