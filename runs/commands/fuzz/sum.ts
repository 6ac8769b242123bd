/** The sum of a campaign or of any part of one. Sums can be added in any order, and sent or saved as JSON. */

import { VERDICTS } from '#checkers'
import type { GuaranteeName, VerdictName } from '#checkers'
import type { EndingName } from '../../engine/endings/endings.ts'
import type { FaultKindName } from '../../plans/random/kinds.ts'
import { given } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import type { Remark } from '../../engine/run/warnings.ts'
import type { Diagnosis } from '../../explain/diagnosis/failing-run.ts'
import { brokenAssumptions } from '../../engine/run/assumptions.ts'

/** A run as a sum keeps it. Its plan follows from its number. */
export interface RunEntry {
  /** Its number in the campaign, counted from 0. */
  readonly run: number
  readonly seed: number
  readonly hash: string
  /** Faults that took effect, clients, rounds, events. Smaller is better; the first difference decides. */
  readonly size: readonly number[]
}

/** A run in which the lock's own code failed. */
export interface LockError extends Pick<Remark, 'reason'> {
  /** Its number in the campaign, counted from 0. */
  readonly run: number
  readonly seed: number
  readonly message: string
}

/** Runs by verdict. */
export type VerdictCounts = { [Verdict in VerdictName]?: number }

/** The verdicts on a guarantee. */
interface GuaranteeSum {
  counts: VerdictCounts
  /** The first run that violated it, and the smallest. */
  first: RunEntry | undefined
  smallest: RunEntry | undefined
  /** If the lock states assumptions: the smallest of those whose faults keep to them. */
  assumed?: RunEntry
}

/** Faults of one kind: how many were planned, and how many took effect. */
export interface Strikes {
  readonly planned: number
  readonly landed: number
}

/** The sum of some runs of a lock. */
export interface CampaignSum {
  /** Runs that ended without an error of the lock's own code. */
  runs: number
  /** Runs that the lock's own code ended, and how many of these ended their thread too. */
  brokenOff: number
  lost: number
  /** Errors of the lock's own code, and the first few of them. */
  errors: number
  firstErrors: readonly LockError[]
  /** Runs in which clients competed. */
  contended: number
  /** Runs that ended because they reached their limit of events. */
  cutOff: number
  /** Runs in which a release never returned, and the first of them. */
  neverReleased: number
  firstNeverReleased: LockError | undefined
  /** Runs in which the lock's own code ended a process, and the first of them. */
  processEnded: number
  firstProcessEnded: LockError | undefined
  /** Faults that took effect, and clocks that were off. */
  landed: number
  faults: { [Kind in FaultKindName]?: Strikes }
  guarantees: { [Guarantee in GuaranteeName]?: GuaranteeSum }
  /** The smallest run for each guarantee and ending; left out if there is none, or if the failures were not named. */
  endings?: readonly (RunEntry & {
    readonly guarantee: GuaranteeName
    readonly ending: EndingName
    readonly diagnosis?: Diagnosis | undefined
  })[]
  /** Attempts that returned with the lock, and without it. */
  grants: number
  denials: number
  /** For an operation: its jobs, and those that returned. */
  jobs?: { readonly begun: number; readonly returned: number }
  /** The first run in which its invariant did not end. */
  firstUnended?: LockError
  /** The reason why the faults cannot affect this lock. Then there are no runs. */
  skip: string | undefined
}

/** The sum of no runs. */
export const emptySum = (): CampaignSum => ({
  runs: 0,
  brokenOff: 0,
  lost: 0,
  errors: 0,
  firstErrors: [],
  contended: 0,
  cutOff: 0,
  neverReleased: 0,
  firstNeverReleased: undefined,
  processEnded: 0,
  firstProcessEnded: undefined,
  landed: 0,
  faults: {},
  guarantees: {},
  grants: 0,
  denials: 0,
  skip: undefined,
})

/** Fields that are added up. */
const COUNTS = [
  'runs',
  'brokenOff',
  'lost',
  'errors',
  'contended',
  'cutOff',
  'neverReleased',
  'processEnded',
  'landed',
  'grants',
  'denials',
] as const

/** The number of errors that are kept. */
const ERRORS_MAX = 5

const byRun = (one: { readonly run: number }, other: { readonly run: number }): number =>
  one.run - other.run

/** Compares two failing runs by size, for sorting. */
export const bySize = (one: RunEntry, other: RunEntry): number => {
  const place = one.size.findIndex((value, index) => value !== other.size[index])
  return place < 0 ? byRun(one, other) : (one.size[place] ?? 0) - (other.size[place] ?? 0)
}

/** The lesser of two values, either of which may be missing. */
const least = <Item>(
  one: Item | undefined,
  other: Item | undefined,
  compare: (one: Item, other: Item) => number,
): Item | undefined =>
  one === undefined || other === undefined ? (one ?? other) : compare(one, other) <= 0 ? one : other

/** In the order of the verdicts, whichever part was added first: tables are compared as text. */
const addedCounts = (one: VerdictCounts, other: VerdictCounts): VerdictCounts => {
  const sum: VerdictCounts = {}
  for (const verdict of VERDICTS) {
    const count = (one[verdict] ?? 0) + (other[verdict] ?? 0)
    if (count > 0) sum[verdict] = count
  }
  return sum
}

const addFaults = (
  { faults }: CampaignSum,
  kind: FaultKindName,
  { planned, landed }: Strikes,
): void => {
  const before = faults[kind] ?? { planned: 0, landed: 0 }
  faults[kind] = { planned: before.planned + planned, landed: before.landed + landed }
}

const guaranteeIn = ({ guarantees }: CampaignSum, guarantee: GuaranteeName): GuaranteeSum =>
  (guarantees[guarantee] ??= { counts: {}, first: undefined, smallest: undefined })

const addAssumed = (known: GuaranteeSum, run: RunEntry | undefined): void => {
  const assumed = least(known.assumed, run, bySize)
  if (assumed !== undefined) known.assumed = assumed
}

/** Adds named runs. Which ones stay does not depend on the order in which they are added. */
export const addEndings = (sum: CampaignSum, runs: CampaignSum['endings'] = []): void => {
  const smallest = new Map<string, (typeof runs)[number]>()
  for (const one of [...(sum.endings ?? []), ...runs].sort(bySize)) {
    const key = `${one.guarantee} ${one.ending}`
    if (!smallest.has(key)) smallest.set(key, one)
  }
  if (smallest.size > 0) sum.endings = [...smallest.values()]
}

const firstOf = (errors: readonly LockError[]): readonly LockError[] =>
  [...errors].sort(byRun).slice(0, ERRORS_MAX)

const addJobs = (sum: CampaignSum, begun = 0, returned = 0): void => {
  sum.jobs = {
    begun: (sum.jobs?.begun ?? 0) + begun,
    returned: (sum.jobs?.returned ?? 0) + returned,
  }
}

export const addSum = (whole: CampaignSum, part: CampaignSum): void => {
  for (const count of COUNTS) whole[count] += part[count]
  for (const [kind, counts] of Object.entries(part.faults)) {
    addFaults(whole, kind as FaultKindName, counts)
  }
  for (const [name, { counts, first, smallest, assumed }] of Object.entries(part.guarantees)) {
    const guarantee = name as GuaranteeName
    const known = guaranteeIn(whole, guarantee)
    known.counts = addedCounts(known.counts, counts)
    known.first = least(known.first, first, byRun)
    known.smallest = least(known.smallest, smallest, bySize)
    addAssumed(known, assumed)
  }
  addEndings(whole, part.endings)
  whole.firstErrors = firstOf([...whole.firstErrors, ...part.firstErrors])
  whole.firstNeverReleased = least(whole.firstNeverReleased, part.firstNeverReleased, byRun)
  whole.firstProcessEnded = least(whole.firstProcessEnded, part.firstProcessEnded, byRun)
  if (part.jobs !== undefined) addJobs(whole, part.jobs.begun, part.jobs.returned)
  Object.assign(whole, given({ firstUnended: least(whole.firstUnended, part.firstUnended, byRun) }))
  whole.skip ??= part.skip
}

/** Adds an error of the lock's own code. */
export const addError = (sum: CampaignSum, error: LockError): void => {
  sum.errors++
  sum.firstErrors = firstOf([...sum.firstErrors, error])
}

/** Adds the faults of a plan. None took effect if `landed` is missing. Clocks that are wrong count as one fault. */
const addPlan = (sum: CampaignSum, { faults, clocks }: Plan, landed?: readonly number[]): void => {
  faults.forEach(({ kind }, index) =>
    addFaults(sum, kind, { planned: 1, landed: landed?.includes(index) === true ? 1 : 0 }),
  )
  if (Object.keys(clocks).length > 0) {
    addFaults(sum, 'clock', { planned: 1, landed: landed === undefined ? 0 : 1 })
  }
}

/** Adds a run that the lock's own code ended. */
export const addBrokenOff = (sum: CampaignSum, plan: Plan, error: LockError): void => {
  sum.brokenOff++
  addPlan(sum, plan)
  addError(sum, error)
}

/** The number of faults that took effect. Each wrong clock counts as one. */
const countEffects = ({ plan, landed }: RunResult): number =>
  landed.length + Object.keys(plan.clocks).length

/** The entry for a failing run. */
export const runEntryOf = (run: number, result: RunResult): RunEntry => {
  const { hash, events, plan } = result
  const { seed, clients, rounds } = plan
  return { run, seed, hash, size: [countEffects(result), clients, rounds, events] }
}

/** Adds a finished run. */
export const addRun = (sum: CampaignSum, run: number, plan: Plan, result: RunResult): void => {
  const { algorithm, verdicts, landed, tally, why, remarks } = result
  const { seed } = plan
  const tookEffect = countEffects(result)
  sum.runs++
  sum.landed += tookEffect
  sum.grants += tally.grants
  sum.denials += tally.denials
  if (why === 'event-budget') sum.cutOff++
  addPlan(sum, plan, landed)
  const stuck = remarks.find(({ kind }) => kind === 'never-released')
  if (stuck !== undefined) {
    sum.neverReleased++
    sum.firstNeverReleased ??= { run, seed, message: stuck.message }
  }
  const ended = remarks.find(({ kind }) => kind === 'process-ended')
  if (ended !== undefined) {
    sum.processEnded++
    sum.firstProcessEnded ??= {
      run,
      seed,
      message: ended.message,
      ...given({ reason: ended.reason }),
    }
  }
  let failing: RunEntry | undefined
  for (const { guarantee, verdict, measures, evidence } of verdicts) {
    if (guarantee === 'invariant' && 'unendedMs' in measures)
      sum.firstUnended ??= { run, seed, message: evidence }
    if (guarantee === 'invariant' && 'jobs' in measures)
      addJobs(sum, measures['jobs'], measures['returned'])
    const known = guaranteeIn(sum, guarantee)
    known.counts[verdict] = (known.counts[verdict] ?? 0) + 1
    if (guarantee === 'contention' && verdict === 'held') sum.contended++
    if (verdict !== 'violated') continue
    failing ??= runEntryOf(run, result)
    known.first ??= failing
    known.smallest = least(known.smallest, failing, bySize)
    if (algorithm.assumes !== undefined && brokenAssumptions(algorithm, result).length === 0)
      addAssumed(known, failing)
  }
}
