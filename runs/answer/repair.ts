/** The repair for an ending. What the simulator can apply is tried first, on the failing run and on similar ones. */

import { isLock } from '#algorithms'
import type { AnyAlgorithm, AnyGrant, AnyLock, Client, Needs } from '#algorithms'
import { checkers } from '#checkers'
import type { GuaranteeName } from '#checkers'
import type { Process } from '#sim'
import { ttlOf } from '../plan/ttl-parameter.ts'
import { changedLock } from '../plan/changed-lock.ts'
import { spokenDuration } from '../plan/fault-words.ts'
import { optionsForFencing, settingsForFencing, wordsOfParameter } from '../plan/fencing.ts'
import type { Plan } from '../plan/plan.ts'
import { parametersOf } from '../plan/resolve.ts'
import { withoutSettings } from '../plan/workload-settings.ts'
import { lockSetupWith } from '../run/resolve-plan.ts'
import { isTimeUp } from '../run/time-up.ts'
import { similarPlans } from '../shrink/similar-plans.ts'
import { workloadOf } from '../workloads/index.ts'
import type { ParameterRepair } from '../workloads/workload.ts'
import { measureNature } from './lock-nature.ts'
import { endsLike, observe } from './observe-run.ts'
import { findSharingRepair } from './shared-state.ts'
import { durableOptions, withDurableServers, withKeepalive } from './sturdier-plans.ts'
import type { CheckTarget } from './observe-run.ts'
import { searchDefects } from './drawn-defects.ts'
import { isDefect, namedRepair, SERVER_KEEPALIVE, TOKENS } from '../endings/endings.ts'
import type { Ending, EndingName, Repair } from '../endings/endings.ts'

/** A change that the simulator can apply. */
interface Candidate extends Repair {
  readonly plan: (plan: Plan) => Plan
  /** The changed lock for one run. */
  readonly lock?: () => AnyAlgorithm
}

/** A plan that violates a guarantee, and how its hold ends. */
interface FailingPlan {
  readonly guarantee: GuaranteeName
  readonly lock: AnyLock
  readonly plan: Plan
  readonly ending: Ending
}

type Candidates = (failing: FailingPlan) => readonly Candidate[]

/** A grant with a token of its own. */
interface Numbered {
  readonly token: number
  readonly inner: AnyGrant
}

/** Gives a lock the tokens of a counter that never fails. */
class Counter {
  private last = 0
  private readonly lock: AnyLock

  constructor(lock: AnyLock) {
    this.lock = lock
  }

  *acquire(me: Client<Needs, unknown>, parameters: never): Process<Numbered | undefined> {
    const inner = yield* this.lock.acquire(me, parameters)
    return inner && { ...inner, token: ++this.last, inner }
  }
}

const numbered = (lock: AnyLock): AnyLock => {
  const counter = new Counter(lock)
  return changedLock(lock, {
    gives: (parameters) => ({ ...lock.gives(parameters), token: true }),
    acquire: (me, parameters) => counter.acquire(me, parameters as never),
    release: (me, held, parameters) => lock.release(me, (held as Numbered).inner, parameters),
  })
}

const withParameters = (plan: Plan, parameters: Plan['parameters'] | undefined): Plan => ({
  ...plan,
  parameters: { ...plan.parameters, ...parameters },
})

const tokens: Candidates = ({ lock, plan, guarantee }) => {
  // A token counter moves the requests of a lock, so a guarantee that tokens cannot protect may hold by luck.
  const canHelp = checkers.some((one) => one.guarantee === guarantee && one.fencingHelps === true)
  // Work of the lock's own sends no token.
  if (!canHelp || lock.work !== undefined) return []
  const parameters = parametersOf(lock, plan.parameters)
  const options = optionsForFencing(lock, parameters)
  const checked = (one: Plan): Plan => ({
    ...withParameters(one, settingsForFencing(lock, parameters)),
    store: { fencing: 'all' },
  })
  const { brief } = TOKENS
  if (options === undefined) return [{ ...TOKENS, plan: checked, lock: () => numbered(lock) }]
  const what = plan.store.fencing === 'writes' ? 'the tokens of reads, too' : 'tokens'
  return [{ brief, kind: 'tokens', plan: checked, text: `let the store check ${what}`, options }]
}

/** Only if the servers of the lock can choose that: a cache beside them does not count. */
const disk: Candidates = ({ lock, plan: failing }) =>
  lock.scales !== undefined && !(lock.scales in durableOptions(lock, failing))
    ? []
    : [
        {
          text: 'let the server write to disk before it answers (in Redis: appendfsync always)',
          brief: 'appendfsync always',
          options: '--service persistence=always',
          plan: (plan) => withDurableServers(lock, plan),
        },
      ]

const KEEPALIVE_MS = 10_000

const keepalive: Candidates = () => [
  { ...SERVER_KEEPALIVE, plan: (plan) => withKeepalive(plan, KEEPALIVE_MS) },
]

const withParameter = ({ name, value, ...repair }: ParameterRepair): Candidate => ({
  ...repair,
  options: `--set ${name}=${value}`,
  plan: (plan) => withParameters(plan, { [name]: value }),
})

const ofWorkload: Candidates = ({ lock, plan, ending }) => {
  const setup = lockSetupWith(lock, plan.parameters)
  return workloadOf(lock, plan.workload).repairsFor?.(ending, setup).map(withParameter) ?? []
}

/** Each other value of a parameter that is a flag or a choice. */
const settings: Candidates = ({ lock, plan, ending }) => {
  const parameters = parametersOf(lock, plan.parameters)
  const change = isDefect(ending.name) ? `${namedRepair(ending).text}; or change` : 'change'
  return Object.entries(lock.parameters).flatMap(([name, definition]) =>
    wordsOfParameter(definition)
      .filter((value) => value !== parameters[name])
      .map((value) => ({ name, value, text: `${change} ${name}`, brief: `${name}=${value}` }))
      .map(withParameter),
  )
}

const LONGER_TIMES = 10

/** Only without faults: a pause can always be longer than the lease. */
const longerLease: Candidates = ({ lock, plan, ending }) => {
  const ttl = ttlOf(lock, plan.parameters)
  if (ttl === undefined || plan.faults.length > 0) return []
  const { name, unitMs, ms } = ttl
  const value = (LONGER_TIMES * ms) / unitMs
  const brief = `a TTL of ${spokenDuration(LONGER_TIMES * ms)}`
  const text = `${namedRepair(ending).text}; or use a TTL that is longer than the longest work`
  return [withParameter({ name, value, text, brief })]
}

/** What to try, in this order. Other defects try the settings of the lock; for `not-renewed` a setting may only delay the next client. */
const CANDIDATES: { readonly [Name in EndingName]?: readonly Candidates[] } = {
  late: [tokens],
  'cut-off': [tokens],
  connection: [tokens],
  forgets: [disk],
  failover: [],
  clock: [tokens, settings],
  stuck: [keepalive],
  setting: [],
  'not-renewed': [longerLease],
  'lasts-too-long': [],
  repeated: [],
  missed: [],
}

const sourcesFor = ({ name }: Ending): readonly Candidates[] => [
  ofWorkload,
  ...(CANDIDATES[name] ?? [settings]),
]

/** Whether a repair is only named, although the simulator can apply some to this plan. */
export const isUntried = (
  { algorithm: lock, guarantee }: CheckTarget,
  plan: Plan,
  ending: Ending,
  { triedIn }: Repair,
): boolean =>
  triedIn === undefined &&
  isLock(lock) &&
  sourcesFor(ending).some((source) => source({ lock, plan, ending, guarantee }).length > 0)

/** Similar plans for a change of the surroundings. */
const SIMILAR = { near: 7, far: 0 }
/** For the answer on a single run, which people wait for. These differ only in the moments of their faults. */
const FEW_SIMILAR = { near: 3, far: 0 }
/** For a change of the lock, which may hold by luck if it only moves its requests. */
const SIMILAR_FOR_SETTINGS = { near: 30, far: 30 }
/** One run that holds is no repair. */
const TRIED_MIN = 3
/** If few similar plans fail, so many other seeds are tried as well. */
const SEEDS = 12
/** With more rounds or another setting, clients may poll for ever. */
const EVENTS_MAX = 30_000

const bounded = (plan: Plan): Plan => ({ ...plan, eventsMax: Math.min(plan.eventsMax, EVENTS_MAX) })

/** The plan, and similar ones that end in the same way. */
const failingLike = (target: CheckTarget, plan: Plan, counts: typeof SIMILAR): readonly Plan[] => {
  const { ending } = observe(target, plan)
  if (ending === undefined) return []
  const fails = endsLike(target, ending)
  const { near, far } = similarPlans(plan, target.algorithm, counts)
  const failing = [plan, ...[...near, ...far].map(bounded).filter(fails)]
  if (failing.length >= TRIED_MIN) return failing
  const seeded = Array.from({ length: SEEDS }, (_, index) => ({
    ...plan,
    seed: plan.seed + index + 1,
  }))
  return [...failing, ...seeded.filter(fails)]
}

/**
 * The number of these plans in which the guarantee holds with a change; 0 if one still violates it. It must hold in the first one: a
 * change that lets nobody in is no repair.
 */
const heldIn = (target: CheckTarget, candidate: Candidate, plans: readonly Plan[]): number => {
  let held = 0
  for (const plan of plans) {
    const algorithm = candidate.lock?.() ?? target.algorithm
    const { verdict = 'violated' } = observe(
      { ...target, algorithm },
      bounded(candidate.plan(plan)),
    )
    if (verdict === 'held') held++
    if (verdict === 'violated' || held === 0) return 0
  }
  return held
}

const SECOND_ASKS_DURING_WORK = { startMs: [0, 100], workMs: 500 }

/** Whether two clients interfere with a setting, and not without it, if the plan has no faults. The lock may have that defect already. */
const breaksCalmRun = ({ lock, plan }: FailingPlan, candidate: Candidate): boolean => {
  const workload = { ...plan.workload, ...SECOND_ASKS_DURING_WORK }
  const calm = bounded({ ...plan, clients: 2, workload, faults: [], clocks: {} })
  const isBroken = (one: Plan): boolean =>
    observe({ algorithm: lock, guarantee: 'exclusion/effect' }, one).verdict === 'violated'
  return isBroken(candidate.plan(calm)) && !isBroken(calm)
}

/** Whether a setting only takes away this way to the defect, or brings a defect that the lock did not have. */
const leavesDefect = ({ lock, plan, ending }: FailingPlan, candidate: Candidate): boolean => {
  let known: readonly unknown[] | undefined
  for (const name of searchDefects(lock, candidate.plan(plan))) {
    if (name === ending.name) return true
    known ??= [...searchDefects(lock, plan)]
    if (!known.includes(name)) return true
  }
  return false
}

/** Whether a setting that holds in the failing runs does harm in others. */
const isNoRepair = (failed: FailingPlan, candidate: Candidate): boolean =>
  breaksCalmRun(failed, candidate) ||
  leavesDefect(failed, candidate) ||
  (workloadOf(failed.lock, failed.plan.workload).needsDefaultToo === true &&
    leavesDefect({ ...failed, plan: withoutSettings(failed.plan) }, candidate))

/** The same repair in the terms of the lock's backend, if that has its own. */
const fitRepair = (target: CheckTarget, plan: Plan, { way }: Ending, repair: Repair): Repair => {
  const { realCode } = target.algorithm
  const isOfConnection = measureNature(target.algorithm, plan.parameters).carrier === 'connection'
  const isStillRefused = (): boolean =>
    observe(target, plan).facts.findLast(({ kind }) => kind === 'denied' || kind === 'released')
      ?.kind === 'denied'
  const own = realCode?.repairFor?.(way, isOfConnection, isStillRefused)
  if (own !== undefined) return { text: own, brief: own }
  const lacksTokens = repair.kind === 'tokens' && repair.options === undefined
  if (!lacksTokens || !isOfConnection || realCode?.writesWithLock !== true) return repair
  // Such writes end with the lock. The store of a run is always another server.
  const text = `write on the connection that has the lock; for data elsewhere, ${repair.text}`
  return { ...repair, text, kind: 'own-connection' }
}

interface RepairOptions {
  /** Leaves out the settings of a lock, which take some hundred runs to try. */
  readonly isQuick?: boolean
  /** Further plans that must not violate the guarantee with the repair. */
  readonly alsoIn?: readonly Plan[]
}

/** The repair for the ending of a plan that violates the guarantee. The named one is only right if those that can be tried do not help. */
export const findRepair = (
  target: CheckTarget,
  plan: Plan,
  ending: Ending,
  { isQuick = isTimeUp(), alsoIn = [] }: RepairOptions = {},
): Repair => {
  const { algorithm: lock } = target
  if (!isLock(lock)) return namedRepair(ending)
  const ofSharing = findSharingRepair(target, plan, ending, () =>
    failingLike(target, plan, SIMILAR),
  )
  if (ofSharing !== undefined) return ofSharing
  const failed = { lock, plan, ending, guarantee: target.guarantee }
  const similar = isQuick ? FEW_SIMILAR : SIMILAR
  for (const source of sourcesFor(ending)) {
    const candidates = source(failed)
    if (candidates.length === 0 || (source === settings && isQuick)) continue
    const failing = failingLike(target, plan, source === settings ? SIMILAR_FOR_SETTINGS : similar)
    for (const candidate of candidates) {
      if (source === settings && isTimeUp()) break
      const triedIn = heldIn(target, candidate, [...failing, ...alsoIn])
      if (triedIn < TRIED_MIN) continue
      if (source === settings && isNoRepair(failed, candidate)) continue
      const { plan: _plan, lock: _lock, ...repair } = candidate
      return fitRepair(target, plan, ending, { ...repair, triedIn })
    }
  }
  return fitRepair(target, plan, ending, namedRepair(ending))
}
