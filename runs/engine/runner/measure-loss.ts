/** Measures by trial runs whether a model tells a holder that it has lost the lock. Real code shows that by its signature. */

import { isLock, isRealCode } from '#algorithms'
import { SimulationError } from '#sim'
import type { AnyFaultPlan, FactEvent } from '#sim'
import { RACE_MS } from '../endings/hindrances.ts'
import { ownOptionsOf } from '../plan/lock-setup.ts'
import type { LockSetup, MeasuredLock } from '../plan/lock-setup.ts'
import type { Plan } from '../plan/plan.ts'
import { hasReply } from '../requests/traced-requests.ts'
import type { TracedRun } from '../requests/traced-requests.ts'
import { AIMED, refusedWith } from '../workloads/aimed-faults.ts'
import type { Runner } from './runner.ts'
import { STEADY_NETWORK, trialPlan } from './trial.ts'

const HOLDER = 'client-1'
const EVENTS_MAX = 10_000

/** The work, in leases. It outlasts each fault by enough for a few renewals. */
const WORK_LEASES = 6

/** Each way in which a model may learn of a loss: by timeouts, by an answer, by a broken connection, and by errors. */
const lossesOf = (setup: LockSetup): readonly (readonly AnyFaultPlan[])[] => {
  const { servers, leaseMs, groups } = setup
  const at = { node: HOLDER, event: 'granted', afterMs: RACE_MS } as const
  const aim = { client: HOLDER, servers, at, forMs: 4 * leaseMs }
  const errors = groups.flatMap((group) =>
    (group.definition.refusals?.(ownOptionsOf(setup, group)) ?? []).flatMap((error) =>
      refusedWith(error, { ...aim, servers: group.nodes }),
    ),
  )
  return [
    AIMED.cutOff(aim),
    AIMED.pause({ ...aim, forMs: 2 * leaseMs }),
    AIMED.restart({ ...aim, forMs: RACE_MS }),
    ...(errors.length > 0 ? [errors] : []),
  ]
}

const isEndOfHolder = (fact: FactEvent): boolean =>
  fact.kind === 'service-revoked' && fact.client === HOLDER

/** One more renewal may have been under way, and a second one may be a retry. */
const IGNORED_MIN = 3

/** Whether the holder gets several answers to the renewal of a session that has ended. */
const renewsEndedSession = ({ facts, requests }: TracedRun): boolean => {
  const ended = facts.find(isEndOfHolder)
  const ignored = requests.filter(
    (one) =>
      one.client === HOLDER &&
      one.stage === 'work' &&
      one.atMs > (ended?.atMs ?? Infinity) &&
      /^\S*(?:session|keep.?alive)/i.test(one.shape) &&
      hasReply(one),
  )
  return ignored.length >= IGNORED_MIN
}

/** For a lock whose holder can keep it for as long as it works. */
export const measureLoss = (
  runner: Runner,
  setup: LockSetup,
  parameters: Plan['parameters'],
): Pick<MeasuredLock, 'takesLost' | 'ignoresSessionEnd' | 'triesToTheEnd'> => {
  const { algorithm: lock, leaseMs, servers } = setup
  if (!isLock(lock) || isRealCode(lock) || servers.length === 0) return {}
  if (lock.reportsLoss !== undefined) return { takesLost: lock.reportsLoss }
  const workMs = WORK_LEASES * leaseMs
  // Some leases end only when another client takes the lock.
  const scripts = [[{ workMs }], [{ atMs: leaseMs / 2, workMs }]]
  let ignoresSessionEnd = false
  // The first trial stops at a warning, so a lease that has ended by then was tried to the end.
  let triesToTheEnd: boolean | undefined
  for (const faults of lossesOf(setup)) {
    const plan = trialPlan(lock, {
      parameters,
      network: STEADY_NETWORK,
      workload: { scripts, retryMs: leaseMs / 4 },
      faults: [...faults],
      horizonMs: workMs,
      eventsMax: EVENTS_MAX,
    })
    try {
      const until = ({ kind }: { readonly kind: string }): boolean => kind === 'lost'
      const traced = runner.run(plan, 'requests', { checkers: [], lines: 'none', until })
      triesToTheEnd ??= traced.facts.some(isEndOfHolder)
      if (traced.facts.some(until)) return { takesLost: true, triesToTheEnd }
      ignoresSessionEnd ||= renewsEndedSession(traced)
    } catch (error) {
      // The runs that follow report it.
      if (!(error instanceof SimulationError)) throw error
    }
  }
  return { takesLost: false, ignoresSessionEnd }
}
