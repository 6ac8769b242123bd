/** Chooses the repair of a limit by its server, and by what carries the lock. */

import type { AnyAlgorithm } from '#algorithms'
import { isRealCode, worksInTransaction } from '#algorithms'
import { findBackend, poolerRefusalIn } from '../diagnosis/planned-backend.ts'
import type { PlannedBackend } from '../diagnosis/planned-backend.ts'
import type { Repair } from '../../engine/endings/endings.ts'
import type { WayName } from '../../engine/endings/limit-ways.ts'
import { settingsForFencing, storeChecks } from '../../engine/plan/fencing.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { priceWarnings } from '../../engine/plan/priced-settings.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { ttlOf } from '../../engine/plan/ttl-parameter.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import {
  ALREADY_FENCED,
  checkTokens,
  DURABLE_REDIS,
  REPAIRS,
  UNTESTED,
  useOtherLock,
} from './repairs.ts'
import { servicesOf } from '../../engine/plan/lock-setup.ts'

type Choice = (backend: PlannedBackend, runner: Runner, plan: Plan) => Repair

/** Whether the store checks all that it can. */
export const isFenced = (lock: AnyAlgorithm, plan: Plan): boolean =>
  ['all', 'compare'].includes(storeChecks(lock, plan))

/** The repair that checks the tokens of the lock, with the parameters that it needs to give them; undefined if it gives none, or only at a declared price. */
export const ownTokens = (lock: AnyAlgorithm, plan: Plan) => {
  const settings = settingsForFencing(lock, parametersOf(lock, plan.parameters))
  if (settings === undefined || priceWarnings(lock, settings).length > 0) return undefined
  const words = Object.entries(settings).map((setting) => setting.join('='))
  const repair = checkTokens(storeChecks(lock, plan) === 'writes', words)
  return { repair, settings, needsSetting: words.length > 0 }
}

/** Whether each server votes on its own, as in Redlock. */
export const hasIndependentServers = (backend: PlannedBackend): boolean =>
  backend.hasManyPrimaries && !backend.electsLeader

/** The repair for a lock that has no tokens. */
export const newTokens = ({ name }: AnyAlgorithm, backend: PlannedBackend): Repair => {
  if (backend.isOfSession) return REPAIRS.ownConnection
  return hasIndependentServers(backend) ? useOtherLock(name) : REPAIRS.tokens
}

/** Tokens would make the store refuse holders of a semaphore that have a permit. */
const againstOldHolder: Choice = (backend, { algorithm: lock }, plan) => {
  if (lock.realCode?.observed.semaphore !== undefined) return UNTESTED.spareCapacity
  if (isFenced(lock, plan)) return ALREADY_FENCED
  const own = ownTokens(lock, plan)
  // A counter on one of several independent servers may fail alone, so it is never advised without a trial.
  const isDoubtful = own?.needsSetting === true && hasIndependentServers(backend)
  return own === undefined || isDoubtful ? newTokens(lock, backend) : own.repair
}

/** Tokens from the same servers are lost with the lock, so they are no repair for lost data. */
const replication = ({ server, hasManyPrimaries, electsLeader }: PlannedBackend): Repair =>
  ({
    redis: REPAIRS.durableRedis,
    upstash: REPAIRS.leaveUpstash,
    postgres: REPAIRS.standby,
    mysql: UNTESTED.semiSynchronous,
    other: electsLeader ? UNTESTED.threeServers : UNTESTED.consensus,
  })[hasManyPrimaries ? 'other' : server]

const againstLoss: Choice = (backend, _runner, { faults }) => {
  const losesDisk = faults.some((one) => one.kind === 'crash' && one.losesDisk === true)
  if (backend.server === 'redis' && !losesDisk) return REPAIRS.appendAlways
  const repair = replication(backend)
  return repair === REPAIRS.standby ? REPAIRS.standbyForDisk : repair
}

/** Each system has its own way to bring back a server without data. */
const againstLostMember: Choice = (_backend, { algorithm: lock }) => {
  const [first] = servicesOf(lock).values()
  if (first?.service.name === 'zookeeper') return UNTESTED.rejoinEnsemble
  return first?.service.name === 'consul' ? UNTESTED.rebuildServer : UNTESTED.newMember
}

const againstFailover: Choice = (backend, runner, plan) => {
  // Then no data were lost, so tokens keep their order.
  if (backend.isSynchronous) return againstOldHolder(backend, runner, plan)
  const { algorithm: lock } = runner
  if (!backend.isOfSession || worksInTransaction(lock, parametersOf(lock, plan.parameters)))
    return replication(backend)
  return backend.server === 'postgres' ? REPAIRS.leaveSession : UNTESTED.leaveMysqlSession
}

const againstDeadClient: Choice = ({ server, isPooled }) => {
  if (server !== 'postgres') return UNTESTED.systemKeepalive
  return isPooled ? REPAIRS.poolerKeepalive : REPAIRS.serverKeepalive
}

/** A model does not use the client libraries of Node. */
const againstDeadServer: Choice = ({ server }, { algorithm: lock }) => {
  if (!isRealCode(lock)) return UNTESTED.requestTimeout
  if (server === 'postgres') return REPAIRS.queryTimeout
  return server === 'upstash' ? REPAIRS.upstashTimeout : REPAIRS.socketTimeout
}

/** No run can catch up while the lock of a dead leader lasts. */
const againstMiss: Choice = (_backend, { algorithm: lock }, { parameters, workload }) => {
  const [due, ttl] = [workload.due ?? lock.due, ttlOf(lock, parameters)]
  if (due?.asks !== 'always' || ttl === undefined || ttl.ms < due.everyMs) return UNTESTED.catchUp
  const text = `lower ${ttl.name} well below the period, and renew more often; then ${UNTESTED.catchUp.text}`
  return { ...UNTESTED.catchUp, text, brief: `a lower ${ttl.name}` }
}

const CHOICES: Readonly<Record<WayName, Choice | Repair>> = {
  repeated: UNTESTED.idempotentWork,
  missed: againstMiss,
  'overlaps-next': UNTESTED.lockInTask,
  'long-work': REPAIRS.renew,
  paused: againstOldHolder,
  delayed: againstOldHolder,
  'waits-for-standby': againstOldHolder,
  'slow-takeover': REPAIRS.shorterLease,
  connection: againstOldHolder,
  aborted: againstOldHolder,
  'cut-off': againstOldHolder,
  forgets: againstLoss,
  'own-server-forgets': UNTESTED.waitAfterRestart,
  'member-forgets': againstLostMember,
  'unsafe-commit': REPAIRS.waitForCommit,
  unlogged: REPAIRS.logTables,
  evicted: ({ server }) => (server === 'upstash' ? REPAIRS.noUpstashEviction : REPAIRS.noEviction),
  failover: againstFailover,
  // An old primary cannot commit without its synchronous standby.
  'two-primaries': (backend) =>
    backend.isSynchronous ? UNTESTED.stopOldPrimary : replication(backend),
  'waits-for-old-leader': againstDeadServer,
  clock: UNTESTED.steadyClocks,
  'dead-connection': againstDeadClient,
  'half-open': againstDeadClient,
  'waits-for-dead-server': againstDeadServer,
  'waits-for-dead-database': REPAIRS.clientKeepalive,
  'tcp-backoff': againstDeadServer,
  'cancelled-unlock': REPAIRS.destroyConnection,
  pooler: REPAIRS.avoidPooler,
  'pooler-refuses': (_backend, runner, plan) => {
    const [error, name] = poolerRefusalIn(runner, plan) ?? []
    return {
      text: `PgBouncer refuses the connection with "${error}"; use SET LOCAL ${name} in the transaction instead; if you have no pooler, state --service pooler=none`,
      brief: `SET LOCAL ${name}`,
    }
  },
  setting: UNTESTED.defaults,
  unfair: UNTESTED.queue,
  reordered: UNTESTED.orderedChannels,
  duplicated: UNTESTED.dropCopies,
  lost: UNTESTED.reliableChannels,
  crashed: UNTESTED.detectFailures,
}

/** Whether real code runs on such servers, so that advice for them can be tested. */
export const isTestable = ({ server }: PlannedBackend): boolean =>
  server !== 'mysql' && server !== 'other'

/** Marks a repair that the tests apply to real code on such a server. */
export const withTested = (repair: Repair, backend: PlannedBackend): Repair =>
  isTestable(backend) && Object.values<Repair>(REPAIRS).includes(repair)
    ? { ...repair, isTested: true }
    : repair

/** The repair that can be named without trying it. */
export const chooseRepair = (runner: Runner, plan: Plan, way: WayName): Repair => {
  const backend = findBackend(runner, plan)
  const choice = CHOICES[way]
  const repair = withTested(
    typeof choice === 'function' ? choice(backend, runner, plan) : choice,
    backend,
  )
  const hasVersions =
    repair.text === REPAIRS.durableRedis.text && storeChecks(runner.algorithm, plan) === 'compare'
  return hasVersions ? { ...repair, text: `use ${DURABLE_REDIS}` } : repair
}
