/** Checks that a lock is deterministic: its plans run twice in one thread and once in a new one, with the same results. */

import { setTimeout } from 'node:timers/promises'
import { LocksimBug } from '#sim'
import { firstDifference, tellDifference } from '../../files/trace-difference.ts'
import type { EventDifference } from '../../files/trace-difference.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { runPlans } from './plans-task.ts'
import type { PlansResult, PlanRun, PlansTask } from './plans-task.ts'
import { openPlansPool } from './plans-pool.ts'
import type { PlansPool } from './plans-pool.ts'
import type { FatalLockError } from './pool.ts'
import type { Limits } from './watch.ts'
import { STATEFUL_CAUSE } from './rerun-check.ts'

/** A run that differs when it is repeated, or that the lock's own code ended. */
export interface Nondeterminism {
  readonly lock: string
  readonly seed: number
  readonly plan: Plan
  /**
   * `stateful`: differs when repeated in the same thread; `fresh`: differs in a new thread, which loads the module again;
   * `refused`: the lock's code broke a rule, for example with a trapped call; `lockError`: the thread was lost.
   */
  readonly kind: 'stateful' | 'fresh' | 'refused' | 'lockError'
  /** The first event in which the two runs differ, if their full traces show one. */
  readonly first: EventDifference | undefined
  /** The message for the user, with the likely cause. */
  readonly message: string
}

/** What to audit. */
export interface AuditRequest {
  /** Name or path of the lock. */
  readonly reference: string
  readonly plans: readonly Plan[]
  /** Limits of its threads. */
  readonly limits?: Limits
  /** Number of runs of each kind for which full traces are recorded. */
  readonly tracedMax?: number
}

/** What a command adds to the request. */
export interface AuditOptions {
  /**
   * A thread that has only loaded the lock, as this one has. The audit then uses these two, because loading the lock in new
   * threads takes longer than the audit itself.
   */
  readonly loaded?: PlansPool | undefined
  /** Each process of real code loads its module again, so another thread would show nothing new. */
  readonly isRealCode?: boolean | undefined
  /** Once it is aborted, a run that hangs is not waited for. */
  readonly interrupt?: AbortSignal | undefined
}

/** The outcome of a run as a text that can be compared. */
const outcomeOf = ({ hash, error }: PlanRun): string => hash ?? `error: ${error}`

const partings = (one: PlansResult, other: PlansResult): readonly number[] =>
  one.runs.flatMap((ran, index) => {
    const again = other.runs[index]
    return again !== undefined && outcomeOf(again) === outcomeOf(ran) ? [] : [index]
  })

/** Longer than the resolution of a clock, so that two modules read different times while they are loaded. */
const APART_MS = 5

/** Thrown when a thread was lost, which ends the check. */
class Lost extends Error {
  readonly lockError: FatalLockError

  constructor(lockError: FatalLockError) {
    super(lockError.message)
    this.lockError = lockError
  }
}

/** Runs plans, and keeps its module from one task to the next. */
type Thread = (task: PlansTask) => Promise<PlansResult>

/** Uses a thread for as long as `body` runs. */
type WithThread = <Result>(body: (thread: Thread) => Promise<Result>) => Promise<Result>

const threadOf =
  (pool: PlansPool, interrupt: AbortSignal | undefined): Thread =>
  async (task) => {
    const ended = await pool.run(task, interrupt)
    if ('lockError' in ended) throw new Lost(ended.lockError)
    return ended.answer
  }

/** The threads of an audit. */
interface AuditThreads {
  readonly first: WithThread
  /** It gets only plans that have finished twice in the first. */
  readonly fresh: WithThread
  readonly another: WithThread
}

const threadsFor = (limits: Limits, { loaded, interrupt }: AuditOptions): AuditThreads => {
  const another: WithThread = async (body) => {
    await setTimeout(APART_MS)
    const pool = openPlansPool(limits)
    try {
      return await body(threadOf(pool, interrupt))
    } finally {
      await pool.close()
    }
  }
  return loaded === undefined
    ? { first: another, fresh: another, another }
    : {
        first: (body) => body(threadOf(loaded, interrupt)),
        fresh: (body) => body(runPlans),
        another,
      }
}

const STATEFUL = ['the first time it has', 'the second time it has'] as const
const FRESH = ['in one thread it has', 'in a new thread it has'] as const

const causeOf = (kind: 'stateful' | 'fresh', { loadCalls }: PlansResult): string => {
  if (kind === 'stateful') return STATEFUL_CAUSE
  const calls = [...loadCalls].map(([name, line]) => `${name} at ${line}`)
  return calls.length === 0
    ? 'likely cause: the module used something from outside (time, randomness, environment) while it was loaded'
    : `likely cause: calls of the module while it was loaded: ${calls.join(', ')}`
}

const differing = (
  kind: 'stateful' | 'fresh',
  result: PlansResult,
  plan: Plan,
  one: PlanRun | undefined,
  other: PlanRun | undefined,
): Nondeterminism => {
  const { lock } = result
  const { seed } = plan
  const names = kind === 'stateful' ? STATEFUL : FRESH
  const first =
    one?.trace === undefined || other?.trace === undefined
      ? undefined
      : firstDifference(one.trace, other.trace)
  const how = kind === 'stateful' ? 'the second time in the same thread' : 'in a new thread'
  const what = `${lock}, seed ${seed}: the same plan gives a different run ${how}`
  const lines =
    first !== undefined
      ? [
          `${what}, from line ${first.line} of its trace on (${first.node} at ${first.atMs} ms):`,
          tellDifference(names[0], first.one),
          tellDifference(names[1], first.other),
        ]
      : one?.error !== other?.error
        ? [`${what}:`, ...[one, other].map((ran) => `  ${ran?.error ?? 'it finished'}`)]
        : [`${what}, although the full traces are the same`]
  return { lock, seed, plan, kind, first, message: [...lines, causeOf(kind, result)].join('\n') }
}

const refusedIn = (result: PlansResult, plans: readonly Plan[]): readonly Nondeterminism[] => {
  const index = result.runs.findIndex(({ error }) => error !== undefined)
  const plan = plans[index]
  if (plan === undefined) return []
  const { lock } = result
  const { seed } = plan
  const message = `${lock}, seed ${seed}: ${result.runs[index]?.error ?? ''}`
  return [{ lock, seed, plan, kind: 'refused', first: undefined, message }]
}

const tracedStateful = (
  { reference, plans }: AuditRequest,
  traced: readonly number[],
  withThread: WithThread,
): Promise<readonly Nondeterminism[]> =>
  // Repeats all runs in the same order in a new thread, so that the module gets into the same state again.
  withThread(async (thread) => {
    const task = { reference, plans, traced }
    const one = await thread(task)
    const other = await thread(task)
    return traced.map((index) =>
      differing('stateful', one, plans[index] as Plan, one.runs[index], other.runs[index]),
    )
  })

const tracedFresh = async (
  { reference, plans }: AuditRequest,
  traced: readonly number[],
  threads: readonly [Thread, Thread],
): Promise<readonly Nondeterminism[]> => {
  // Uses the same threads, which still have the modules that differ.
  const task = { reference, plans, traced }
  const one = await threads[0](task)
  const other = await threads[1](task)
  return traced.map((index) =>
    differing('fresh', one, plans[index] as Plan, one.runs[index], other.runs[index]),
  )
}

const audit = async (
  request: AuditRequest,
  options: AuditOptions,
): Promise<readonly Nondeterminism[]> => {
  const { reference, plans, limits = {}, tracedMax = 3 } = request
  const task = { reference, plans, traced: [] }
  const threads = threadsFor(limits, options)
  return threads.first(async (thread) => {
    const first = await thread(task)
    const refused = refusedIn(first, plans)
    // If no run finished, there is nothing to compare.
    if (first.runs.every(({ error }) => error !== undefined)) return refused
    const again = await thread(task)
    const stateful = partings(first, again).slice(0, tracedMax)
    const found = [
      ...refused,
      ...(stateful.length === 0 ? [] : await tracedStateful(request, stateful, threads.another)),
    ]
    if (options.isRealCode === true) return found
    return threads.fresh(async (freshThread) => {
      const other = partings(first, await freshThread(task)).slice(0, tracedMax)
      // Gives both threads the same number of runs, so that only the loaded modules can differ.
      if (other.length > 0) await freshThread(task)
      return [
        ...found,
        ...(other.length === 0 ? [] : await tracedFresh(request, other, [thread, freshThread])),
      ]
    })
  })
}

/**
 * Runs each plan, repeats it after all others in the same thread, and once more in a new thread. The result is empty if
 * all repetitions are identical and no run was refused.
 *
 * @throws InputError when the module cannot be loaded
 */
export const auditDeterminism = async (
  request: AuditRequest,
  options: AuditOptions = {},
): Promise<readonly Nondeterminism[]> => {
  try {
    return await audit(request, options)
  } catch (error) {
    if (!(error instanceof Lost)) throw error
    const { beat, message } = error.lockError
    const plan = request.plans[beat ?? 0]
    if (plan === undefined) throw new LocksimBug('an audit without plans has lost a run')
    const { algorithm: lock, seed } = plan
    const text = `${lock}, seed ${seed}: its code ${message}`
    return [{ lock, seed, plan, kind: 'lockError', first: undefined, message: text }]
  }
}
