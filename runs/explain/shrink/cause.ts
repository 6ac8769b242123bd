/** The cause of a violation in a sentence: what went wrong, and the harm that it did. */

import { algorithms, leaseMsOf } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import { countOf, inMs, numeral } from '#checkers'
import type { Verdict } from '#checkers'
import { faults as faultKinds, listOf } from '#sim'
import type { AnyFaultPlan, FaultPlan, TraceEvent } from '#sim'
import type { Plan } from '../../engine/plan/plan.ts'
import { longestWorkMs } from '../../engine/plan/work.ts'
import { isClient } from '../../engine/plan/lock-setup.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import { sharingWords } from '../../engine/plan/shared-process.ts'
import { briefFaultWords, faultWords, spokenDuration } from '../../engine/plan/fault-words.ts'
import { jobFaultWords } from '../../engine/plan/job-words.ts'
import type { RunKind } from '../../engine/plan/run-kinds.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { storeChecks } from '../../engine/plan/fencing.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import { checkersFor, workloadOf } from '../../engine/workloads/index.ts'
import { fencedHarm, OF_DATA } from './fenced-harm.ts'
import { runForJobFacts, runForVerdict, weighFaults } from './necessary.ts'
import { wrongClocksOf } from '../../engine/plan/wrong-clocks.ts'

const listed = (parts: readonly string[]): string => parts.join('; ')

const driftWords = (node: string, driftPpm: number): string =>
  `the clocks of ${node} ran ${driftPpm < 0 ? 'slow' : 'fast'} by ${numeral(Math.abs(driftPpm))} ppm`

const offsetWords = (node: string, offsetMs: number): string =>
  `the wall clock of ${node} was ${inMs(Math.abs(offsetMs))} ${offsetMs < 0 ? 'behind' : 'ahead'}`

export const clockWords = ({ clocks }: Plan): readonly string[] =>
  Object.entries(clocks).flatMap(([node, { offsetMs, driftPpm }]) => [
    ...(offsetMs === 0 ? [] : [offsetWords(node, offsetMs)]),
    ...(driftPpm === 0 ? [] : [driftWords(node, driftPpm)]),
  ])

interface Limits {
  /** How long a client may be absent before others get its lock. */
  readonly leaseMs: number
  /** How long it may work: longer than that if the lock renews its lease. */
  readonly holdMaxMs: number
  /** How long its own work takes, if it does not do that of the plan. */
  readonly ownWorkMs?: number | undefined
  /** What its workload adds to a cause. */
  readonly ofWorkload?: readonly string[] | undefined
}

/** Work that takes longer than the lease violates guarantees without any fault. */
export const workWords = (
  { workload }: Plan,
  { leaseMs, holdMaxMs, ownWorkMs }: Limits,
  namesLease = true,
): readonly string[] => {
  const workMs = ownWorkMs ?? longestWorkMs(workload)
  if (workMs < holdMaxMs || workMs === Infinity) return []
  const lease = `, longer than the lease of ${spokenDuration(Math.min(leaseMs, holdMaxMs))}`
  return [`the work took ${spokenDuration(workMs)}${namesLease ? lease : ''}`]
}

const serviceWords = ({ services }: Plan): readonly string[] =>
  Object.entries(services).flatMap(([service, options]) =>
    Object.entries(options).map(([name, value]) => `${service} ran with ${name} = ${value}`),
  )

/** The harm: the last sentence of the proof, as a clause. */
export const harmOf = ({ witness }: Verdict<string>): string =>
  (witness?.proof.at(-1) ?? 'the guarantee was violated')
    .replace(/^(?:The|No) /, (word) => word.toLowerCase())
    .replace(/\.$/, '')

/** The faults that a violation needs: those without which the guarantee holds. If any of several would be enough, all. */
const faultsNeeded = (runner: Runner, plan: Plan, guarantee: string): readonly AnyFaultPlan[] => {
  const weighed = weighFaults(runner, plan, guarantee)
  const needed = plan.faults.filter((_fault, index) => weighed[index]?.necessary === true)
  if (needed.length === plan.faults.length) return needed
  const verdict = runForVerdict(runner, { ...plan, faults: needed }, guarantee)
  const suffice = !('message' in verdict) && verdict.verdict === 'violated'
  return suffice ? needed : plan.faults
}

export const limitsOf = (algorithm: AnyAlgorithm, plan: Plan): Limits => {
  const parameters = parametersOf(algorithm, plan.parameters) as never
  const leaseMs = leaseMsOf(algorithm, parameters)
  return {
    leaseMs,
    holdMaxMs: algorithm.holdMaxMs?.(parameters) ?? leaseMs,
    ownWorkMs: algorithm.realCode?.observed.work?.ms,
    ofWorkload: workloadOf(algorithm, plan.workload).failures?.causesIn?.(plan),
  }
}

/** A violation in two clauses. */
export interface CauseAndHarm {
  /** What went wrong before, such as each fault; empty if nothing did. */
  readonly wrong: readonly string[]
  readonly harm: string
  /** The faults that it names or needs, by their index in the plan. */
  readonly faults: readonly number[]
  /** Set if faults took effect that the violation does not need. Its story still shows them. */
  readonly hasNeedlessFaults?: true
  /** Set if it needs neither a fault nor a wrong clock. */
  readonly isCalm?: true
  /** Set if fencing has kept the data safe. */
  readonly isFenced?: true
}

const nodesOf = (fault: AnyFaultPlan): readonly string[] => faultKinds[fault.kind].nodes(fault)

/** `redis-2`, if the same fault happened with `redis-1` before. */
const otherNodeOf = (fault: AnyFaultPlan, first: AnyFaultPlan, wordsOf: WordsOf) => {
  const [node, ...more] = nodesOf(fault).filter((name) => !nodesOf(first).includes(name))
  const before = nodesOf(first).find((name) => !nodesOf(fault).includes(name))
  const isOne = node !== undefined && before !== undefined && more.length === 0
  return isOne && wordsOf(fault).replaceAll(node, before) === wordsOf(first) ? node : undefined
}

type WordsOf = (fault: AnyFaultPlan) => string

/** Names only the nodes of faults that repeat the one before: "redis-1 crashed; the same fault also hit redis-2". */
const withoutRepetition = (
  faults: readonly AnyFaultPlan[],
  wordsOf: WordsOf,
): readonly string[] => {
  const groups: { readonly first: AnyFaultPlan; readonly others: string[] }[] = []
  for (const fault of faults) {
    const last = groups.at(-1)
    const node = last && otherNodeOf(fault, last.first, wordsOf)
    if (last === undefined || node === undefined) groups.push({ first: fault, others: [] })
    else last.others.push(node)
  }
  return groups.flatMap(({ first, others }) => [
    wordsOf(first),
    ...(others.length === 0 ? [] : [`the same fault also hit ${listOf(others)}`]),
  ])
}

/** Whether a partition only prepares the scene for a fault: it begins earlier, and is too short to end a lease. */
const prepares = (cut: AnyFaultPlan, fault: AnyFaultPlan, leaseMs: number): boolean => {
  const { at, forMs = Infinity }: FaultPlan = cut
  const isEarlier = typeof at === 'number' && at < (typeof fault.at === 'number' ? fault.at : 1)
  return rankOfEffect(fault) === 0 && cut.kind === 'partition' && isEarlier && forMs < leaseMs
}

/** The faults in words, those that prepare the others first. */
const faultClauses = (
  faults: readonly AnyFaultPlan[],
  leaseMs: number,
  wordsOf: WordsOf,
): readonly string[] => {
  const preparing = faults.filter((cut) => faults.some((one) => prepares(cut, one, leaseMs)))
  const decisive = faults.filter((one) => !preparing.includes(one))
  return [...withoutRepetition(preparing, wordsOf), ...withoutRepetition(decisive, wordsOf)]
}

const clausesOf = (
  plan: Plan,
  limits: Limits,
  faults: readonly AnyFaultPlan[],
  verdict: Verdict<string>,
  facts: readonly TraceEvent[],
  wordsOf = faultWords,
): CauseAndHarm => ({
  wrong: [
    ...clockWords(plan),
    ...(limits.ofWorkload ?? []),
    ...serviceWords(plan),
    ...(facts.length > 0 ? [] : workWords(plan, limits)),
    ...faultClauses(faults, limits.leaseMs, (fault) =>
      jobFaultWords(wordsOf(fault, limits.leaseMs), fault, plan.faults.indexOf(fault), facts),
    ),
  ],
  harm: harmOf(verdict),
  faults: faults.map((fault) => plan.faults.indexOf(fault)),
})

/** Names the outcome instead of the broken guarantee, if fencing has kept the data safe. */
const withFencing = (
  cause: CauseAndHarm,
  ...verdicts: Parameters<typeof fencedHarm>
): CauseAndHarm => {
  const harm = fencedHarm(...verdicts)
  return harm === undefined ? cause : { ...cause, harm, isFenced: true }
}

const runForDataVerdicts = (runner: Runner, plan: Plan): readonly Verdict[] =>
  storeChecks(runner.algorithm, plan) === 'off'
    ? []
    : runner.run(plan, 'facts', { checkers: checkersFor(runner.algorithm, ...OF_DATA) }).result
        .verdicts

/** Adds that clients are jobs of one process: a fault then affects all of them, and they share objects. */
const withSharing = (
  cause: CauseAndHarm,
  plan: Plan,
  algorithm: AnyAlgorithm | undefined,
  kind: RunKind,
): CauseAndHarm => {
  const sharing = sharingWords(plan, algorithm, kind)
  const isCalm = sharing.length > 0 && cause.wrong.length === 0
  const calm = cause.hasNeedlessFaults ? 'no fault was needed' : 'there was no fault'
  return { ...cause, wrong: [...sharing, ...(isCalm ? [calm] : cause.wrong)] }
}

export const causeSentence = (cause: CauseAndHarm): string => {
  const { wrong, harm } = cause
  const last = wrong.at(-1)
  if (last === undefined)
    return cause.hasNeedlessFaults
      ? `${harm}; this also happens without any fault`
      : `without any fault, ${harm}`
  const [subject = ''] = last.split(' ')
  const isSame =
    isClient(subject) &&
    harm.startsWith(`${subject} `) &&
    !harm.includes(`${subject} and`) &&
    !last.startsWith(`${subject} and `)
  return `${listed(wrong)}; then ${isSame ? harm.replace(subject, 'it') : harm}`
}

/**
 * The cause of this violation in a sentence. If the plan does not violate the guarantee, the sentence says so. It names the faults that are
 * necessary, or every fault of the plan.
 */
export const causeOf = (
  runner: Runner,
  plan: Plan,
  guarantee: string,
  everyFault = false,
): string => {
  const { algorithm } = runner
  const verdict = runForVerdict(runner, plan, guarantee)
  if ('message' in verdict) return `the run fails: ${verdict.message}`
  if (verdict.verdict !== 'violated') return `this plan does not violate ${guarantee}`
  const faults = everyFault ? plan.faults : faultsNeeded(runner, plan, guarantee)
  const clauses = clausesOf(
    plan,
    limitsOf(algorithm, plan),
    faults,
    verdict,
    runForJobFacts(runner, plan),
  )
  const cause = withFencing(clauses, verdict, runForDataVerdicts(runner, plan))
  return causeSentence(withSharing(cause, plan, algorithm, workloadOf(algorithm).kind))
}

/** With more faults than this, a plan is not run again without each of them. */
const WEIGHED_MAX = 8

/** Maximum number of faults in one sentence, if it is not known which are needed. */
const NAMED_MAX = 2

const rankOfEffect = ({ kind }: AnyFaultPlan): number =>
  ['harm', 'repair', 'cut'].indexOf(faultKinds[kind].effect ?? 'harm')

/** The faults that a violation needs, found by running similar plans; undefined if there are too many faults for that. */
export const findNeededFaults = (
  runner: Runner,
  plan: Plan,
  guarantee: string,
): readonly AnyFaultPlan[] | undefined =>
  plan.faults.length <= WEIGHED_MAX ? faultsNeeded(runner, plan, guarantee) : undefined

/** The wrong clocks of a plan; none if these faults violate the guarantee without them. */
export const findNeededClocks = (
  runner: Runner,
  plan: Plan,
  guarantee: string,
  faults: readonly AnyFaultPlan[] = plan.faults,
): Plan['clocks'] => {
  if (wrongClocksOf(plan).length === 0) return plan.clocks
  const verdict = runForVerdict(runner, { ...plan, faults: [...faults], clocks: {} }, guarantee)
  return !('message' in verdict) && verdict.verdict === 'violated' ? {} : plan.clocks
}

/** The cause and the harm in a run. It names all faults that are `needed`, or else the most harmful that took effect. `facts` name the jobs of an operation. */
export const causeAndHarmOf = (
  run: Pick<RunResult, 'plan' | 'landed' | 'setup'> & {
    readonly verdicts: readonly Verdict<string>[]
    readonly algorithm?: AnyAlgorithm | undefined
  },
  verdict: Verdict<string>,
  needed?: readonly AnyFaultPlan[],
  facts: readonly TraceEvent[] = [],
): CauseAndHarm => {
  const { plan, landed, algorithm } = run
  const leaseMs = run.setup.lock.leaseMs ?? Infinity
  const faults = (needed ?? plan.faults).filter((fault) =>
    landed.includes(plan.faults.indexOf(fault)),
  )
  const parties =
    verdict.witness?.events.map((one) => ('client' in one ? one.client : one.node)) ?? []
  const rankOf = (fault: AnyFaultPlan): number => {
    const clients = nodesOf(fault).filter(isClient)
    return (
      rankOfEffect(fault) +
      (clients.length > 0 && !clients.some((one) => parties.includes(one)) ? 3 : 0)
    )
  }
  // If there are many, name those that do harm themselves, and to the clients that clash.
  const harmful = faults.toSorted((one, other) => rankOf(one) - rankOf(other)).slice(0, NAMED_MAX)
  const named = faults.filter((fault) => needed !== undefined || harmful.includes(fault))
  const unnamed = faults.length - named.length
  const lock = algorithm ?? algorithms.find(({ name }) => name === plan.algorithm)
  const limits =
    lock === undefined ? { leaseMs, holdMaxMs: leaseMs } : { ...limitsOf(lock, plan), leaseMs }
  const clauses = clausesOf(
    { ...plan, services: {} },
    limits,
    named,
    verdict,
    facts,
    briefFaultWords,
  )
  const cause: CauseAndHarm = {
    ...clauses,
    wrong: [
      ...clauses.wrong,
      ...(unnamed === 0 ? [] : [`${countOf(unnamed, 'more fault')} took effect`]),
    ],
    ...(needed && { faults: faults.map((fault) => plan.faults.indexOf(fault)) }),
    ...(faults.length + wrongClocksOf(plan).length === 0 && { isCalm: true }),
    ...(faults.length < landed.length && { hasNeedlessFaults: true }),
  }
  const fenced = withFencing(cause, verdict, run.verdicts)
  return withSharing(fenced, plan, algorithm, run.setup.lock.kind)
}
