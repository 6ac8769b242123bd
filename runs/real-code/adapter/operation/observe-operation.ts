/** Observes an operation in runs without faults: its servers, its requests and its leases. No lock has to be recognised. */

import type { ObservedOperation, Operation } from '#algorithms'
import { countOf } from '#checkers'
import { listOf, SimulationError } from '#sim'
import type { FactEvent, TraceEvent } from '#sim'
import { spokenDuration } from '../../../engine/plan/fault-words.ts'
import { INVARIANT_NODE } from '../../../engine/plan/lock-setup.ts'
import type { ScenarioPlan, ScriptTurn } from '../../../engine/plan/plan.ts'
import { jobErrorNotes, JobErrors } from '../../../engine/requests/job-errors.ts'
import { jobsIn, onlyReads, shapeOfText } from '../../../engine/requests/job-requests.ts'
import type { JobOfRun } from '../../../engine/requests/job-requests.ts'
import { Runner } from '../../../engine/runner/runner.ts'
import { runTrial, STEADY_NETWORK } from '../../../engine/runner/trial.ts'
import {
  LONGEST_LEASE_MS,
  LONGEST_TIMEOUT_MS,
  longMsOf,
  withOperationLimits,
} from '../../../engine/workloads/operation/operation-times.ts'
import { renumbered } from '../../../engine/workloads/operation/renumbered.ts'
import { runCalm } from '../calm-run.ts'
import type { Declared } from '../module-exports.ts'
import { withNeededServers } from '../needed-servers.ts'
import { realLock } from '../real-lock.ts'
import type { RealLock } from '../real-lock.ts'
import { chooseJobRepair } from './advice/choose-repair.ts'
import { whyUnfit } from './unfit-operation.ts'

/** So many jobs run one after the other, to see those that take another path. */
const SERIAL_JOBS = 12
/** The shortest lease that is assumed if no key shows one. */
const USUAL_LEASE_MS = 10_000
/** A job waits for a key if so many requests in a row name it. */
const POLLS_MIN = 3
/** A random plan may last for so many of its long faults. */
const FAULTS_IN_A_ROW = 5
/** How long the first job may take. */
const PATIENCE = {
  progressWithinMs: LONGEST_LEASE_MS,
  horizonMs: 20 * LONGEST_LEASE_MS,
  eventsMax: 200_000,
}

const UNOBSERVED: ObservedOperation = {
  jobs: [],
  jobMs: 0,
  leasesMs: [],
  keptKeysMs: [],
  secondReturns: false,
  dataServers: [],
  unreadServers: [],
  readsData: false,
  waitsMs: [],
}

const withObserved = (lock: RealLock, observed: ObservedOperation, more = {}): RealLock => {
  const fields = {
    observed,
    hasSetup: lock.functions.has('setup'),
    repairOf: chooseJobRepair,
    errorNotesOf: (events: readonly TraceEvent[]) =>
      jobErrorNotes(new JobErrors(observed.jobs).add(events).all),
    ...more,
  }
  return { ...lock, ofForm: { fields, steps: [] } }
}

const planOf = (...scripts: ScriptTurn[][]): ScenarioPlan => ({
  clients: scripts.length,
  workload: { scripts },
  network: STEADY_NETWORK,
})

const SERIAL = planOf(Array.from({ length: SERIAL_JOBS }, () => ({})))

const factsOf = (operation: Operation, plan: ScenarioPlan): readonly FactEvent[] => {
  const facts: FactEvent[] = []
  runTrial(new Runner(operation), withOperationLimits(operation, plan), {
    fact: (one) => facts.push(one),
  })
  return facts
}

const whyWrongIn = (facts: readonly TraceEvent[]): string | undefined =>
  facts.findLast((one) => one.kind === 'data-checked')?.why

export const ONE_JOB = { ...planOf([{}]), ...PATIENCE }

/** The module as an operation of which nothing is known yet. */
export const unobservedOperation = (unknown: RealLock): RealLock =>
  withObserved({ ...unknown, isDurable: true }, UNOBSERVED)

/** Finds its servers, and refuses it if one job alone does not work. */
const withServers = (lock: RealLock, declared: Declared): readonly [RealLock, jobMs: number] => {
  const alone = runCalm(lock, () => [], { plan: ONE_JOB })
  const [first] = jobsIn(alone.events)
  const equipped = withNeededServers(lock, declared, alone, first?.hasReturned === true)
  if (equipped !== undefined) return withServers(equipped, declared)
  const why = whyUnfit(lock, alone)
  if (why !== undefined) throw new SimulationError(why)
  const jobMs = Math.ceil((first?.endedMs ?? 0) - (first?.beganMs ?? 0))
  const known = withObserved({ ...lock, endpoints: alone.endpoints }, { ...UNOBSERVED, jobMs })
  const plan = withOperationLimits(realLock(known) as Operation, SERIAL)
  const { endpoints } = runCalm(known, () => [], { plan })
  const service = endpoints.redis.length === 0 && endpoints.sql.length > 0 ? 'sql' : 'redis'
  return [{ ...known, endpoints, place: { ...lock.place, service } }, jobMs]
}

/** The TTLs of the keys that a job removes itself, that expire while it runs, or for whose end the next job keeps asking. */
const leasesIn = (
  facts: readonly FactEvent[],
  { staysAfterRelease = false }: Declared,
): readonly number[] => {
  let running: { readonly hold: string; readonly texts: string[] } | undefined
  return facts.flatMap((one) => {
    if (one.kind === 'job-began') running = { hold: one.hold, texts: [] }
    if (one.kind === 'job-ended') running = undefined
    if (one.kind === 'job-asks' && one.hold === running?.hold) running.texts.push(one.text)
    if (one.kind !== 'key-ended') return []
    const polls = running?.texts
      .slice(-POLLS_MIN)
      .filter((text) => text.split(' ').includes(one.key))
    const isAwaited = one.cause === 'expired' && polls?.length === POLLS_MIN && !staysAfterRelease
    return isAwaited || one.by?.hold === one.hold || running?.hold === one.hold ? one.ttlMs : []
  })
}

const keptKeysIn = (facts: readonly FactEvent[]): readonly number[] => {
  const isRemoved = (key: string): boolean =>
    facts.some((one) => one.kind === 'key-ended' && one.key === key && one.cause !== 'expired')
  return [
    ...new Set(
      facts.flatMap((one) => (one.kind === 'key-leased' && !isRemoved(one.key) ? one.ttlMs : [])),
    ),
  ]
}

/** What a client library sends to Redis by itself. */
const HOUSEKEEPING = /^(?:script|function|client|select|hello|auth|config|p?subscribe|quit|time)\b/i

const dataServersIn = (facts: readonly FactEvent[]): readonly string[] => {
  const used = facts.flatMap((one) => {
    if (one.kind === 'data-prepared') return one.filled
    const isRead =
      one.kind === 'job-asks' && one.node === INVARIANT_NODE && !HOUSEKEEPING.test(one.text)
    return isRead ? one.to : []
  })
  return [...new Set(used)].filter((node) => node.startsWith('redis'))
}

const unreadServersIn = (
  facts: readonly FactEvent[],
  jobs: readonly JobOfRun[],
): readonly string[] => {
  const written = jobs
    .flatMap(({ requests }) => requests)
    .flatMap((one) => (onlyReads(one) ? [] : one.to))
  const read = facts.flatMap((one) =>
    one.kind === 'job-asks' && one.node === INVARIANT_NODE ? one.to : [],
  )
  return [...new Set(written)].filter((node) => !read.includes(node))
}

/** After its end, a job keeps each kind of request once: work that it has not awaited, but not every turn of a timer. */
const withoutBackground = (job: JobOfRun): JobOfRun => {
  const later = job.requests.filter(({ atMs }) => atMs > (job.endedMs ?? job.beganMs))
  const shapes = later.map(shapeOfText)
  const repeated = new Set(later.filter((one, index) => shapes.indexOf(shapeOfText(one)) < index))
  return { ...job, requests: job.requests.filter((one) => !repeated.has(one)) }
}

/** Data may expire on purpose, and then a longer fault says nothing. The shortest wait always counts. */
const judgeableWaits = (operation: Operation, waitsMs: readonly number[]) => {
  const whyWrongAfter = (atMs: number) => {
    // The first process ends, because its timers may be busy for all that time.
    const at = { node: 'client-1', event: 'finished', afterMs: 5_000 } as const
    const faults = [{ kind: 'crash', node: at.node, at } as const]
    return whyWrongIn(factsOf(operation, { ...planOf([{}], [{ atMs }]), faults }))
  }
  let warnings: readonly string[] = []
  for (let count = waitsMs.length; count > 1; count--) {
    const waitMs = waitsMs[count - 1] as number
    const longMs = longMsOf(operation, waitMs) * (waitMs > LONGEST_TIMEOUT_MS ? 1 : FAULTS_IN_A_ROW)
    const why = whyWrongAfter(longMs)
    if (why === undefined) return { waitsMs: waitsMs.slice(0, count), warnings }
    warnings = [
      `the invariant fails without any fault if job 2 comes ${spokenDuration(longMs)} after job 1 (${why}), so only shorter faults were tried`,
    ]
  }
  return { waitsMs: waitsMs.slice(0, 1), warnings }
}

const stepsOf = ({ endpoints }: RealLock, { jobs, jobMs, leasesMs }: ObservedOperation) => [
  `It connects to ${Object.values(endpoints).flat().join(', ') || 'its HTTP stubs only'}.`,
  `Its first job sends ${countOf(jobs[0]?.requests.length ?? 0, 'request')}. A job takes up to ${spokenDuration(jobMs)}.`,
  leasesMs.length === 0
    ? 'No key of Redis shows a lease.'
    : `Its locks expire after ${listOf(leasesMs.map(spokenDuration))}.`,
]

const CLAIMS = ['invariant', 'progress'].map((guarantee) => ({ guarantee, from: 'its own module' }))

/** @throws SimulationError if one job does not work, or fails the invariant, without any fault */
export const observeOperation = (unknown: RealLock, declared: Declared): RealLock => {
  const [lock, firstMs] = withServers(unobservedOperation(unknown), declared)
  const plain = realLock(lock) as Operation
  const [serial, trace]: [FactEvent[], TraceEvent[]] = [[], []]
  runTrial(new Runner(plain), withOperationLimits(plain, SERIAL), {
    lines: 'none',
    fact: (one) => serial.push(one),
    record: (one) => trace.push(one),
  })
  const jobs = jobsIn(trace).map(withoutBackground)
  // A job that has waited for a key of an earlier one is not slow.
  const expiredMs = serial.find((one) => one.kind === 'key-ended' && one.cause === 'expired')?.atMs
  const prompt = jobs.filter(
    ({ endedMs = Infinity, hasReturned }) => hasReturned && endedMs < 0.9 * (expiredMs ?? Infinity),
  )
  const jobMs = Math.ceil(
    Math.max(1, firstMs, ...prompt.map((one) => (one.endedMs ?? 0) - one.beganMs)),
  )
  const leasesMs = [...new Set([...leasesIn(serial, declared), declared.leaseMs ?? Infinity])]
    .filter(Number.isFinite)
    .sort((one, other) => one - other)
    .filter((_ms, index, { length }) => index === 0 || index === length - 1)
  const firstWaitMs = leasesMs.at(-1) ?? USUAL_LEASE_MS
  const all = [
    firstWaitMs,
    ...[LONGEST_TIMEOUT_MS, LONGEST_LEASE_MS].filter((ms) => ms > firstWaitMs),
  ]
  const { waitsMs, warnings } = judgeableWaits(plain, all)
  const [secondAlone] = jobsIn(factsOf(renumbered(plain, [2]), planOf([{}])))
  const cutOff = {
    kind: 'crash',
    node: 'client-1',
    at: { node: 'client-1', event: 'job-began' },
  } as const
  // An invariant may look at the data only if no job has returned.
  const untouched = factsOf(plain, { ...planOf([{}]), faults: [cutOff] })
  const both = [...serial, ...untouched]
  const observed = {
    jobs,
    jobMs,
    leasesMs,
    waitsMs,
    keptKeysMs: keptKeysIn(serial),
    secondReturns: jobs[1]?.hasReturned === true && secondAlone?.hasReturned === true,
    dataServers: dataServersIn(both),
    unreadServers: unreadServersIn(both, jobs),
    readsData: both.some(({ kind, node }) => kind === 'job-asks' && node === INVARIANT_NODE),
    whyNotUntouched: whyWrongIn(untouched),
  }
  return withObserved(
    {
      ...lock,
      leaseMs: leasesMs.at(-1) ?? Infinity,
      placeWarnings: whyWrongIn(serial) === undefined ? warnings : [],
    },
    observed,
    {
      summary: 'an operation of real code, run unmodified',
      steps: stepsOf(lock, observed),
      claims: CLAIMS,
      clients: declared.clients ?? (declared.permits && declared.permits + 2),
      holdMaxMs: () => Infinity,
    },
  )
}
