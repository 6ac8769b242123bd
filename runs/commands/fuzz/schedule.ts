/** The scheduler: distributes work to workers, takes the results in order, and continues without runs that crash their worker. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { LIMITS } from '../../engine/endings/endings.ts'
import { examine } from '../../explain/examine/examine.ts'
import { ENDED_EARLY, NOT_EXAMINED } from '../../explain/examine/examined.ts'
import type { Examined, ExamineOptions } from '../../explain/examine/examined.ts'
import { planOfRun, runCampaign } from './campaign.ts'
import type { PlanSource, RunRange } from './campaign.ts'
import { runNaming } from './name-failures.ts'
import type { Naming } from './name-failures.ts'
import { explainViolation, failingRunText } from './smallest.ts'
import type { ExplainOptions, Unrepeatable } from './smallest.ts'
import { addSum, emptySum } from './sum.ts'
import type { CampaignSum, LockError } from './sum.ts'
import { InputError } from '../../engine/plan/errors.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import { tryTrial } from '../../engine/runner/trial.ts'
import { workloadOf } from '../../engine/workloads/index.ts'
import type { Finding } from '../../explain/answer/answer.ts'
import type { FailingRun } from '../../explain/diagnosis/failing-run.ts'
import type { WorkerTask, Workers } from './workers.ts'

/** The input for the scheduler. */
interface Orders<Item, Answer> {
  readonly lanes: number
  /** Called before each item. If it returns true, no further item begins; those that have begun are finished and taken. */
  readonly isOver: () => boolean
  /** Called for each result, in the order of the items. */
  readonly taken: (answer: Answer, item: Item) => void
}

/** Processes items, several at a time. Their number does not affect the results. */
export const inOrder = async <Item, Answer>(
  items: Iterable<Item>,
  run: (item: Item) => Promise<Answer>,
  { lanes, isOver, taken }: Orders<Item, Answer>,
): Promise<void> => {
  const open = items[Symbol.iterator]()
  const waiting = new Map<number, { readonly answer: Answer; readonly item: Item }>()
  let begun = 0
  let next = 0
  let hasEnded = false
  const lane = async (): Promise<void> => {
    while (!isOver()) {
      const { value: item, done } = open.next()
      if (done === true) return
      const index = begun++
      waiting.set(index, { answer: await run(item), item })
      // Another lane has failed.
      if (hasEnded) return
      for (let first = waiting.get(next); first !== undefined; first = waiting.get(next)) {
        waiting.delete(next++)
        taken(first.answer, first.item)
      }
    }
  }
  await Promise.all(Array.from({ length: lanes }, lane)).finally(() => (hasEnded = true))
}

/** Some runs of a campaign, as they are sent to a worker. */
export type Part = RunRange & {
  readonly source: PlanSource
  /** If given, failures are named by how the hold ended. */
  readonly naming?: Naming
}

/** Threads import the tasks from here. */
const module = import.meta.url

/** Runs a part of a campaign. */
export const partTask: WorkerTask<Part, CampaignSum> = {
  module,
  name: 'partTask',
  work: (runner, { source, naming, ...runs }) =>
    naming === undefined
      ? runCampaign(runner, source, runs)
      : runNaming(runner, source, runs, naming),
}

/** Only runs plans. The campaign reports the errors of the lock. */
export const plansTask: WorkerTask<readonly Plan[], void> = {
  module,
  name: 'plansTask',
  work: (runner, plans) => plans.forEach((plan) => tryTrial(runner, sparsePlan(plan), {})),
}

/** Makes the systematic runs of a lock. */
export const examineTask: WorkerTask<ExamineOptions, Examined> = {
  module,
  name: 'examineTask',
  work: examine,
}

/** What the systematic runs show. Nothing, if the lock crashes or hangs its worker. */
export const examinedBy = async (
  workers: Workers,
  algorithm: AnyAlgorithm,
  options: ExamineOptions,
): Promise<Examined> => {
  if (workloadOf(algorithm, options).search.systematic === undefined) return NOT_EXAMINED
  const ended = await workers.run(examineTask, algorithm, options)
  if ('answer' in ended) return ended.answer
  const { kind, message } = ended.lockError
  return {
    ...NOT_EXAMINED,
    ...(!isOperation(algorithm) && {
      [kind === 'closed' ? 'unfinished' : 'unprobed']: LIMITS,
    }),
    whyIncomplete: kind === 'closed' ? ENDED_EARLY : `in a systematic run, its code ${message}`,
  }
}

export type ShrinkTask = ExplainOptions & { readonly failure: FailingRun }

/** Turns a failing run into a finding. */
export const smallestTask: WorkerTask<ShrinkTask, Finding | Unrepeatable> = {
  module,
  name: 'smallestTask',
  work: (runner, task) => explainViolation(runner, task.failure, task),
}

/** The number of threads that a lock may crash or hang before it is given up. Each costs time, and the next one would fail too. */
export const LOST_MAX = 3

/** The sum of runs that ended their thread. */
export const sumOfLost = (lost: readonly LockError[]): CampaignSum => {
  const count = lost.length
  return { ...emptySum(), brokenOff: count, lost: count, errors: count, firstErrors: lost }
}

/**
 * Runs a part of a campaign. A run that crashes its worker would do so again: it counts as an error of the lock, and
 * the other runs continue without it. After too many such runs, the rest is skipped. A part that is given up has no runs.
 *
 * @throws InputError if a worker is lost while it loads the module
 */
export const sumOfPart = async (
  workers: Workers,
  algorithm: AnyAlgorithm,
  part: Part,
): Promise<CampaignSum> => {
  const lost: LockError[] = []
  while (lost.length < LOST_MAX) {
    const skip = lost.map(({ run }) => run)
    const ended = await workers.run(partTask, algorithm, { ...part, skip })
    if ('answer' in ended) {
      const sum = sumOfLost(lost)
      addSum(sum, ended.answer)
      return sum
    }
    const { kind, beat: run, message } = ended.lockError
    if (kind === 'closed') return emptySum()
    if (run === undefined) throw new InputError(`${algorithm.name}: its module ${message}`)
    const { seed } = planOfRun(algorithm, part.source, run)
    lost.push({ run, seed, message: `its code ${message}` })
  }
  return sumOfLost(lost)
}

/** Whether a sum has all runs of its part. */
export const isWhole = ({ runs, brokenOff }: CampaignSum, { from, to }: RunRange): boolean =>
  runs + brokenOff === to - from

/** Turns a run that violated a guarantee into a counterexample. */
export const counterexampleOfRun = async (
  workers: Workers,
  algorithm: AnyAlgorithm,
  task: ShrinkTask,
): Promise<Finding | Unrepeatable> => {
  // If the lock crashes the worker during shrinking, the drawn plan is used.
  for (const asDrawn of [false, true]) {
    const ended = await workers.run(smallestTask, algorithm, { ...task, asDrawn })
    if ('answer' in ended) return ended.answer
  }
  return {
    unrepeatable: `${failingRunText(algorithm, task.failure)}, and its thread ended when that run was repeated`,
  }
}
