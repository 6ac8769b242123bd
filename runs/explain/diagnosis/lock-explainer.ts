/** Explains the failures of locks, schedulers and queues by how a hold has ended. A drawn run often has two causes, so its plan is reduced before it is called a defect. */

import { isRealCode } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { faults as faultKinds, RESEND_MAX_MS } from '#sim'
import type { AnyFaultPlan } from '#sim'
import { isDefect } from '../../engine/endings/endings.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import { isDelay, isServerCrash, RACE_MS } from '../../engine/endings/hindrances.ts'
import { demandsHandOver } from '../../engine/endings/kept-grant.ts'
import { endingBy } from '../../engine/endings/limit-ways.ts'
import type { WayName } from '../../engine/endings/limit-ways.ts'
import { hasOnlyClientOffsets } from '../../engine/endings/rules/server-clock.ts'
import { omitted } from '../../engine/plan/defaults.ts'
import { hasOwnService, isClient } from '../../engine/plan/lock-setup.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { isUnlock } from '../../engine/requests/traced-requests.ts'
import { lockSetupWith } from '../../engine/run/resolve-plan.ts'
import { measureLock } from '../../engine/runner/measure-lock.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import { ensembleOf, nodesOf } from '../../plans/scenarios/scenario.ts'
import { withStated } from '../../plans/scenarios/stated-servers.ts'
import {
  durableOptions,
  forgettingOf,
  withDurableServers,
  withKeepalive,
} from '../../plans/systematic/sturdier-plans.ts'
import type { Fails } from '../shrink/shrink-plan.ts'
import { withLengths } from '../shrink/simpler-faults.ts'
import { isAfterFaults } from './after-faults.ts'
import { defectKeyOf } from './defect-keys.ts'
import { withoutNeedless } from './explainer.ts'
import type { Explainer } from './explainer.ts'
import type { Diagnosis } from './failing-run.ts'
import { endsLike, observe } from './observe-run.ts'
import type { CheckTarget } from './observe-run.ts'
import { commitsUnsafely, findBackend, poolerRefusalIn } from './planned-backend.ts'
import { wrongClocksOf } from '../../engine/plan/wrong-clocks.ts'

/** Short enough that a dead connection ends long before a wait counts as a deadlock. */
const KEEPALIVE_MS = 5_000
/** Enough for a drawn plan to run for one more wait. */
const LONGER_EVENTS = 20_000

/** A client may give up after a long outage. It is a defect to do so after one of this share of a lease. */
const SHORT_OUTAGE = 0.1

/** Whether a plan fails only if its faults last long. A fault among servers that elect a leader lasts until they have one again. */
const needsLongOutage = (algorithm: AnyAlgorithm, plan: Plan, fails: Fails): boolean => {
  if (plan.faults.length === 0) return false
  const setup = lockSetupWith(algorithm, plan.parameters, plan.servers)
  const isAmongServers = (fault: AnyFaultPlan): boolean =>
    !faultKinds[fault.kind].nodes(fault).some(isClient)
  if (ensembleOf(setup) !== undefined && plan.faults.some(isAmongServers)) return true
  const shorter = (ms: number): number => Math.min(ms, SHORT_OUTAGE * setup.leaseMs)
  return !fails({ ...plan, faults: plan.faults.map((fault) => withLengths(fault, shorter)) })
}

const hitsClient = (fault: AnyFaultPlan): boolean => 'node' in fault && isClient(fault.node)

/**
 * A promotion may lose a grant, or leave clients with the old leader. If the user has written the servers, that does not
 * excuse a state which their invariant forbids, or a lock that no longer expires.
 */
const isOwnPromotionAtFault = (target: CheckTarget, plan: Plan, { way }: Ending): boolean => {
  if (!hasOwnService(lockSetupWith(target.runner.algorithm, plan.parameters))) return false
  if (way !== 'outlives-lease') return way === 'breaks-invariant'
  const faults = plan.faults.filter((fault) => !hitsClient(fault))
  return observe(target, { ...plan, faults }).verdict === 'held'
}

/** The limit that a reduced plan still needs. */
const limitIn = (target: CheckTarget, plan: Plan, ending: Ending): WayName | undefined => {
  const { runner } = target
  const { rule } = ending
  const kinds = plan.faults.map(({ kind }) => kind)
  if (kinds.includes('evict')) return 'evicted'
  const mayIgnoreClocks =
    (rule === 'server-clock' || rule === 'tokens-grow') && hasOnlyClientOffsets(plan)
  if (!mayIgnoreClocks && (wrongClocksOf(plan).length > 0 || kinds.includes('clock')))
    return 'clock'
  if (kinds.includes('failover') && !isOwnPromotionAtFault(target, plan, ending)) return 'failover'
  if (plan.services['sql']?.['pooler'] !== undefined)
    return poolerRefusalIn(runner, plan) ? 'pooler-refuses' : 'pooler'
  const usual = durableOptions(runner.algorithm, plan)
  return Object.keys(plan.services).every((name) => name in usual) ? undefined : 'setting'
}

/** Each release comes after the requests that it fell between. */
const withLaterReleases = ({ workload, ...plan }: Plan): Plan => {
  const scripts = (workload.scripts ?? []).map((jobs) =>
    jobs.map((job) => ({ ...job, workMs: (job.workMs ?? workload.workMs) + 2 * RACE_MS })),
  )
  return { ...plan, workload: { ...workload, scripts } }
}

/** The limit that a wait needs: a dead connection that seems alive, or a run that ends just before the takeover. */
const limitOfWait = (
  target: CheckTarget,
  plan: Plan,
  { rule }: Ending,
  fails: Fails,
): WayName | undefined => {
  const { runner, guarantee } = target
  const { algorithm } = runner
  if (guarantee !== 'deadlock-freedom') return undefined
  const measured = measureLock(runner, plan.parameters)
  if (demandsHandOver({ setup: lockSetupWith(algorithm, plan.parameters), measured, plan })) {
    // A semaphore that refuses a client beside a free permit has not missed a release.
    if (plan.faults.length === 0 && algorithm.realCode?.observed.semaphore !== undefined)
      return undefined
    // A client that polls slowly also waits without the race.
    const calm = { ...plan, faults: [], progressWithinMs: plan.progressWithinMs / 3 }
    const control = plan.faults.length > 0 ? calm : withLaterReleases(calm)
    const isSlow = rule === 'recovers' && observe(target, control).verdict === 'violated'
    return isSlow ? 'slow-takeover' : undefined
  }
  if (plan.faults.length === 0) return undefined
  if (!fails(withKeepalive(plan, KEEPALIVE_MS))) {
    return measured.carrier === 'lease' ? 'slow-takeover' : 'half-open'
  }
  const { ending } = observe(target, {
    ...plan,
    horizonMs: plan.horizonMs + plan.progressWithinMs,
    eventsMax: Math.max(plan.eventsMax, LONGER_EVENTS),
  })
  return ending?.way === 'slow-takeover' ? 'slow-takeover' : undefined
}

/** A worker of a queue, or `pg`, waits for a reply without a timeout, and sends nothing that would show that its connection is dead. */
const waitForDeadServer = (algorithm: AnyAlgorithm, { way }: Ending): WayName | undefined => {
  if (way === 'job-stuck') return 'waits-for-dead-server'
  const { waitsForEver = false } = algorithm.realCode?.notes ?? {}
  return waitsForEver && way === 'nobody-gets-it' ? 'waits-for-dead-database' : undefined
}

const withNoticedCrashes = (plan: Plan): Plan => ({
  ...plan,
  faults: plan.faults.map((one) => (one.kind === 'crash' ? omitted(one, 'silent') : one)),
})

const withLongerWait = (plan: Plan, moreMs: number): Plan => ({
  ...plan,
  progressWithinMs: plan.progressWithinMs + moreMs,
  horizonMs: plan.horizonMs + moreMs,
})

/** Whether real code waits for a free lock only until TCP repeats a request to a server that had lost power. */
const needsTcpBackoff = (target: CheckTarget, plan: Plan, { way }: Ending, fails: Fails): boolean =>
  isRealCode(target.runner.algorithm) &&
  way === 'nobody-gets-it' &&
  plan.faults.some((one) => one.kind === 'crash' && one.silent === true && isServerCrash(one)) &&
  !fails(withNoticedCrashes(plan)) &&
  observe(target, withLongerWait(plan, RESEND_MAX_MS)).verdict === 'held'

/** A client may need one attempt to notice each dead connection. How long it waits before the next one is up to its caller. */
const needsSlowRetries = (target: CheckTarget, plan: Plan, { way, breach }: Ending): boolean => {
  if (way !== 'nobody-gets-it' || breach?.atMs === undefined) return false
  const setup = lockSetupWith(target.runner.algorithm, plan.parameters, plan.servers)
  const measured = measureLock(target.runner, plan.parameters)
  if (plan.faults.every(isDelay) || demandsHandOver({ setup, measured, plan })) return false
  // With its jitter, a retry comes after at most twice `retryMs`.
  const moreMs = setup.servers.length * 2 * plan.workload.retryMs
  return observe(target, withLongerWait(plan, moreMs)).verdict === 'held'
}

/** Whether a plan fails only because a fault makes commits wait for a standby. */
const needsSlowStandby = (runner: Runner, plan: Plan, fails: Fails): boolean => {
  const setup = lockSetupWith(runner.algorithm, plan.parameters, plan.servers)
  const standbys = nodesOf(setup, 'sql').slice(1)
  const hit = plan.faults.flatMap((fault) => faultKinds[fault.kind].nodes(fault))
  return (
    hit.some((node) => standbys.includes(node)) &&
    findBackend(runner, plan).isSynchronous &&
    !fails(withStated(plan, { replication: 'asynchronous' }))
  )
}

/** Whether a plan fails only because a crash or a promotion undoes a commit that the lock did not wait for. */
const needsUnsafeCommit = (target: CheckTarget, plan: Plan): boolean => {
  if (findBackend(target.runner, plan).isOfSession || !commitsUnsafely(target.runner, plan))
    return false
  const faults = plan.faults.filter((one) => one.kind !== 'failover' && !isServerCrash(one))
  return observe(target, { ...plan, faults }).verdict !== 'violated'
}

/** Whether a plan fails only because a crash or a promotion resets an unlogged table or sequence. */
const needsUnlogged = (target: CheckTarget, plan: Plan): boolean =>
  isRealCode(target.runner.algorithm) &&
  plan.faults.some(
    (one) => one.kind === 'failover' || (one.kind === 'crash' && isServerCrash(one)),
  ) &&
  findBackend(target.runner, plan).server === 'postgres' &&
  (observe(target, withStated(plan, { logsEverything: true })).verdict ?? 'violated') !== 'violated'

/** Whether the lock stays with a client whose advisory unlock a fault of this reduced plan has cancelled. */
const needsCancelledUnlock = ({ runner }: CheckTarget, plan: Plan, ending?: Ending): boolean =>
  ending?.name === 'not-released' &&
  plan.faults.some((one) => one.kind === 'refuse' && one.error === '57014') &&
  runner
    .run(plan, 'requests', { checkers: [], lines: 'none' })
    .requests.some(
      (one) => one.client === ending.client && isUnlock(one) && one.reply?.includes('57014'),
    )

/** A defect counts only if it needs no wrong clock, promotion, special setting, cancelled unlock, lost data, long outage, dead connection or short run, or if its faults were over in time. */
const confirmed = (
  target: CheckTarget,
  drawn: Plan,
  landed: readonly number[],
  looksLike: Ending,
): Diagnosis => {
  const { runner } = target
  const { algorithm } = runner
  const fails = endsLike(target, looksLike)
  let plan = withoutNeedless(drawn, landed, fails)
  const own = workloadOf(algorithm, drawn.workload).failures?.limitOf?.(
    looksLike.name,
    target.guarantee,
  )
  const limit = (way: WayName): Diagnosis => ({ ending: endingBy(own ?? way), plan, looksLike })
  const defect = (): Diagnosis => ({
    ending: observe(target, plan).ending ?? looksLike,
    plan,
    looksLike,
  })
  // No fault is a reason to throw where no caller can catch it.
  if (looksLike.way === 'uncaught') return defect()
  const needed = limitIn(target, plan, looksLike)
  // A wrong clock, another leader and a setting of the servers are never over.
  if ((needed ?? 'evicted') === 'evicted' && isAfterFaults(target, plan)) return defect()
  // No data were lost: the new leader would grant the lock, if anybody asked it.
  if (needed === 'failover' && looksLike.name === 'nobody-gets-it')
    return limit('waits-for-old-leader')
  if (needed !== undefined) return limit(needed)
  if (needsCancelledUnlock(target, plan, observe(target, plan).ending))
    return limit('cancelled-unlock')
  if (needsSlowStandby(runner, plan, fails))
    return limit(target.guarantee === 'deadlock-freedom' ? 'slow-takeover' : 'waits-for-standby')
  // After one restart without its data, a correct lock still leaves the next hold alone.
  const isBeyondLoss = isScripted(plan) && looksLike.rule === 'hands-off'
  if (plan.faults.some(isServerCrash) && !isBeyondLoss) {
    // The crash stays: an error at the wrong moment is still a defect.
    const faults = plan.faults.map((one) =>
      one.kind === 'crash' ? omitted(one, 'losesDisk') : one,
    )
    const kept = withDurableServers(algorithm, { ...plan, faults })
    if (!fails(kept)) return limit(forgettingOf(algorithm, plan))
    plan = kept
    const waiting = waitForDeadServer(algorithm, looksLike)
    if (waiting !== undefined && !fails(withNoticedCrashes(plan))) return limit(waiting)
  }
  if (looksLike.name === 'not-renewed' && needsLongOutage(algorithm, plan, fails)) {
    return limit(plan.faults.every(hitsClient) ? 'paused' : 'cut-off')
  }
  const ofWait = limitOfWait(target, plan, looksLike, fails)
  if (ofWait !== undefined) return limit(ofWait)
  if (needsTcpBackoff(target, plan, looksLike, fails)) return limit('tcp-backoff')
  if (needsSlowRetries(target, plan, looksLike)) return limit('slow-takeover')
  return defect()
}

const diagnose = (target: CheckTarget, plan: Plan): Diagnosis | undefined => {
  const { ending, landed } = observe(target, plan)
  if (ending === undefined) return undefined
  if (ending.way !== 'uncaught' && needsUnlogged(target, plan))
    return { ending: endingBy('unlogged'), plan, looksLike: ending }
  if (ending.name === 'stops-early') {
    // The signal is not to blame if the lock gives up its grant without it, too.
    const faults = plan.faults.filter(({ kind }) => faultKinds[kind].isSignal !== true)
    const anyway = observe(target, { ...plan, faults }).ending
    if (isDefect(anyway?.name)) return diagnose(target, { ...plan, faults })
  }
  if (ending.name === 'evicted') {
    // Another policy is no repair if the run also fails without the eviction.
    const faults = plan.faults.filter(({ kind }) => kind !== 'evict')
    const anyway = diagnose(target, { ...plan, faults })
    if (anyway !== undefined) return anyway
  }
  const exact = { ...plan, clocks: {}, faults: plan.faults.filter(({ kind }) => kind !== 'clock') }
  if (ending.rule === 'server-clock' && observe(target, exact).ending !== undefined)
    return diagnose(target, exact)
  // A wrong clock is no cause if the run fails with exact clocks as well.
  const isInexact = wrongClocksOf(plan).length + plan.faults.length > exact.faults.length
  if (ending.name === 'clock' && isInexact && observe(target, exact).ending !== undefined)
    return diagnose(target, exact)
  if (isDefect(ending.name)) return confirmed(target, plan, landed, ending)
  // The holder crashed before it could release anything.
  if (ending.way === 'dead-connection') return { ending, plan, looksLike: ending }
  if (target.guarantee !== 'deadlock-freedom' && needsUnsafeCommit(target, plan))
    return { ending: endingBy('unsafe-commit'), plan, looksLike: ending }
  // What happens without any fault is no limit, unless the work is too long.
  const calm = { ...plan, faults: [], clocks: {}, services: {} }
  const inCalm = observe(target, calm).ending
  return inCalm !== undefined && isDefect(inCalm.name)
    ? { ending: inCalm, plan: calm, looksLike: inCalm }
    : { ending, plan, looksLike: ending }
}

export const lockExplainer: Explainer = {
  diagnose,
  // A limit is confirmed when its plan is shrunk.
  needsDiagnosis: isDefect,
  keyOf: (_guarantee, ending, plan, rank) => defectKeyOf(ending, plan, rank),
}
