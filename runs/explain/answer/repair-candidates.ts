/** The repairs that the simulator can apply to a plan or a lock. */

import { worksInTransaction } from '#algorithms'
import type { AnyGrant, AnyLock, Client, Needs, ParameterDefinition } from '#algorithms'
import { checkers } from '#checkers'
import type { GuaranteeName } from '#checkers'
import type { Process } from '#sim'
import { findBackend } from '../diagnosis/planned-backend.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { Ending, EndingName, Repair } from '../../engine/endings/endings.ts'
import { changedLock } from '../../engine/plan/changed-lock.ts'
import { NO_EVICTION, withPolicy } from '../../engine/plan/eviction-policy.ts'
import { wordsOfParameter } from '../../engine/plan/fencing.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { priceOfSetting } from '../../engine/plan/priced-settings.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { ttlOf } from '../../engine/plan/ttl-parameter.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { Runner } from '../../engine/runner/runner.ts'
import { onStatedServers } from '../../plans/scenarios/stated-servers.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import type { ParameterRepair } from '../../engine/workloads/workload.ts'
import { withDurableServers, withKeepalive } from '../../plans/systematic/sturdier-plans.ts'
import {
  hasIndependentServers,
  isFenced,
  newTokens,
  ownTokens,
  withTested,
} from './limit-repairs.ts'
import { REPAIRS } from './repairs.ts'

/** A change that the simulator can apply. */
export interface RepairCandidate extends Repair {
  readonly plan: (plan: Plan) => Plan
  /** The runner of the changed lock. */
  readonly runner?: Runner
  /** Whether it is dropped if it has a price. */
  readonly mustBeFree?: boolean
}

/** A plan that violates a guarantee, and how its hold ends. */
export interface FailingPlan {
  readonly guarantee: GuaranteeName
  readonly runner: Runner
  /** The lock of that runner. */
  readonly lock: AnyLock
  readonly plan: Plan
  readonly ending: Ending
  /** The repair in words, beside which a setting is offered. */
  readonly named: Repair
}

type Candidates = (failing: FailingPlan) => readonly RepairCandidate[]

/** A grant with a token of its own. */
interface Numbered {
  readonly token: number
  readonly inner: AnyGrant
}

/** Gives a lock the tokens of a counter that never fails. */
class Counter {
  last = 0
  private readonly lock: AnyLock

  constructor(lock: AnyLock) {
    this.lock = lock
  }

  *acquire(me: Client<Needs, unknown>, parameters: never): Process<Numbered | undefined> {
    const inner = yield* this.lock.acquire(me, parameters)
    return inner && { ...inner, token: ++this.last, inner }
  }
}

const numbered = (lock: AnyLock, runner: Runner): Runner => {
  const counter = new Counter(lock)
  const changed = changedLock(lock, {
    gives: (parameters) => ({ ...lock.gives(parameters), token: true }),
    acquire: (me, parameters) => counter.acquire(me, parameters as never),
    release: (me, held, parameters) => lock.release(me, (held as Numbered).inner, parameters),
  })
  return new Runner(changed, runner, () => (counter.last = 0))
}

const withParameters = (plan: Plan, parameters: Plan['parameters'] | undefined): Plan => ({
  ...plan,
  parameters: { ...plan.parameters, ...parameters },
})

const fencingHelps = (guarantee: GuaranteeName): boolean =>
  checkers.some((one) => one.guarantee === guarantee && one.fencingHelps === true)

const isInTransaction = (lock: AnyLock, { parameters }: Plan): boolean =>
  worksInTransaction(lock, parametersOf(lock, parameters))

const tokens: Candidates = ({ runner, lock, plan, guarantee, ending }) => {
  // Such a lock is not meant to cover the work, so its tokens would be no repair of that.
  if (ending.way === 'overlaps-next') return []
  // A token counter moves the requests of a lock, so a guarantee that tokens cannot protect may hold by luck.
  if (!fencingHelps(guarantee)) return []
  // Work of the lock's own sends no token.
  if ((lock.work ?? lock.realCode?.observed.semaphore) !== undefined) return []
  if (isInTransaction(lock, plan) || isFenced(lock, plan)) return []
  const checked = (one: Plan): Plan => ({ ...one, store: { fencing: 'all' } })
  const backend = findBackend(runner, plan)
  const added = {
    ...withTested(newTokens(lock, backend), backend),
    plan: checked,
    runner: numbered(lock, runner),
  }
  const own = ownTokens(lock, plan)
  if (own === undefined) return [added]
  const candidate = {
    ...own.repair,
    plan: (one: Plan) => checked(withParameters(one, own.settings)),
  }
  // A setting whose tokens bring failures of their own is no remedy, so it is not advised at any price.
  return own.needsSetting ? [{ ...candidate, mustBeFree: true }, added] : [candidate]
}

/** Only if the lock is in a Redis that can choose that: a cache beside its servers does not count. */
const disk: Candidates = ({ runner, lock, plan: failing }) =>
  findBackend(runner, failing).server === 'redis'
    ? [{ ...REPAIRS.appendAlways, isTested: true, plan: (plan) => withDurableServers(lock, plan) }]
    : []

const synchronous: Candidates = ({ named }) =>
  named.options === REPAIRS.standby.options
    ? [{ ...named, plan: (plan) => onStatedServers(plan, { replication: 'synchronous' }) }]
    : []

const noEviction: Candidates = ({ named }) => [
  { ...named, plan: (plan) => withPolicy(plan, NO_EVICTION) },
]

const KEEPALIVE_MS = 10_000

const keepalive: Candidates = ({ named, ending: { way } }) =>
  way === 'dead-connection' || way === 'half-open'
    ? [{ ...named, plan: (plan) => withKeepalive(plan, KEEPALIVE_MS) }]
    : []

const withParameter = ({ name, value, others, ...repair }: ParameterRepair): RepairCandidate => {
  const parameters = { [name]: value, ...others }
  const options = Object.entries(parameters).map((entry) => `--set ${entry.join('=')}`)
  return { ...repair, options: options.join(' '), plan: (plan) => withParameters(plan, parameters) }
}

const ofWorkload: Candidates = ({ lock, plan, ending }) => {
  const setup = lockSetupWith(lock, plan.parameters)
  return (
    workloadOf(lock, plan.workload).failures?.repairsFor?.(ending, setup).map(withParameter) ?? []
  )
}

/** The votes of independent servers can be tied only if their number is even. */
export const oddServers: Candidates = ({ runner, plan }) => {
  const { servers } = plan
  if (servers === undefined || servers % 2 === 1) return []
  if (!hasIndependentServers(findBackend(runner, plan))) return []
  return [
    {
      text: `use an odd number of servers, because the votes of ${servers} can be tied`,
      brief: 'an odd number of servers',
      options: `--servers ${servers + 1}`,
      plan: (one) => (one.servers === servers ? { ...one, servers: servers + 1 } : one),
    },
  ]
}

const isBug = (definition: ParameterDefinition, value: boolean | string): boolean =>
  definition.type === 'choice' && definition.bugs?.some((word) => word === value) === true

const isOnlyInModel = (definition: ParameterDefinition, value: boolean | string): boolean =>
  definition.type === 'choice'
    ? definition.onlyInModel?.some((word) => word === value) === true
    : definition.type === 'flag' && definition.onlyInModel === true && value !== definition.default

const ONLY_IN_MODEL = ' (a setting of this model, which the real system does not have)'

/** Each other value of a parameter that is a flag or a choice, unless it is a known bug or has a declared price. */
export const otherSettings: Candidates = ({ lock, plan, ending, named }) => {
  const parameters = parametersOf(lock, plan.parameters)
  const change = isDefect(ending.name) && !named.isOnlyRule ? `${named.text}; or change` : 'change'
  return Object.entries(lock.parameters).flatMap(([name, definition]) =>
    wordsOfParameter(definition)
      .filter((value) => value !== parameters[name] && !isBug(definition, value))
      .filter((value) => priceOfSetting(lock, name, value) === undefined)
      .map((value) => ({
        name,
        value,
        text: `${change} ${name}${isOnlyInModel(definition, value) ? ONLY_IN_MODEL : ''}`,
        brief: `${name}=${value}`,
      }))
      .map(withParameter),
  )
}

/** The setting of a model that moves its work into the transaction that has the lock. */
const ownTransaction: Candidates = (failing) => {
  const { lock, plan, guarantee } = failing
  if (!fencingHelps(guarantee) || isInTransaction(lock, plan)) return []
  const text = 'write on the connection that has the lock (data elsewhere need fencing tokens)'
  return otherSettings(failing)
    .filter((setting) => isInTransaction(lock, setting.plan(plan)))
    .map((setting) => ({ ...setting, text, kind: REPAIRS.ownConnection.kind }))
}

/** Only one of the two is tried, so that the advice does not depend on whether a small plan can test the first. */
const againstOldHolder: Candidates = (failing) => {
  const own = ownTransaction(failing)
  return own.length > 0 ? own : tokens(failing)
}

const LONGER_TIMES = 10

/** Only without faults: a pause can always be longer than the lease. */
const longerLease: Candidates = ({ lock, plan, named }) => {
  const ttl = ttlOf(lock, plan.parameters)
  if (ttl === undefined || plan.faults.length > 0) return []
  const { name, unitMs, ms } = ttl
  const value = (LONGER_TIMES * ms) / unitMs
  const brief = 'renew or raise the TTL'
  const text = `${named.isOnlyRule ? '' : `${named.text}; or `}use a TTL that is longer than the longest work`
  return [withParameter({ name, value, text, brief })]
}

/** What to try, in this order. Other defects try the settings of the lock; for `not-renewed` a setting may only delay the next client. */
const CANDIDATES: { readonly [Name in EndingName]?: readonly Candidates[] } = {
  'long-work': [longerLease],
  late: [againstOldHolder],
  'cut-off': [againstOldHolder],
  connection: [againstOldHolder],
  forgets: [disk, synchronous],
  evicted: [noEviction],
  failover: [synchronous],
  clock: [tokens, otherSettings],
  stuck: [keepalive],
  'nobody-gets-it': [oddServers, otherSettings],
  setting: [],
  unfair: [],
  reordered: [],
  duplicated: [],
  lost: [],
  crashed: [],
  'not-renewed': [longerLease],
  'lasts-too-long': [],
  repeated: [],
  missed: [],
}

export const sourcesFor = ({ name }: Ending): readonly Candidates[] => [
  ofWorkload,
  ...(CANDIDATES[name] ?? [otherSettings]),
]
