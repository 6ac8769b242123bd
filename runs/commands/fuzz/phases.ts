/** The phases of a campaign. The command, the library and the tests all run this list. */

import type { AnyAlgorithm } from '#algorithms'
import type { Runner } from '../../engine/runner/runner.ts'
import type { Finding } from '../../explain/answer/answer.ts'
import type { Examined, ExamineOptions } from '../../explain/examine/examined.ts'
import { briefBatches } from './brief-answer.ts'
import { PART_RUNS } from './campaign.ts'
import { expire } from './deadline.ts'
import type { Deadline } from './deadline.ts'
import type { FuzzState } from './fuzz-state.ts'
import {
  counterexampleOfRun,
  examinedBy,
  examineTask,
  partTask,
  smallestTask,
  sumOfPart,
} from './schedule.ts'
import type { Part, ShrinkTask } from './schedule.ts'
import type { Unrepeatable } from './smallest.ts'
import type { CampaignSum } from './sum.ts'
import type { TimeLimits } from './time-limits.ts'
import type { Workers } from './workers.ts'

/** What the phases share. */
export interface PhaseContext {
  readonly state: FuzzState
  readonly limits: TimeLimits
  /** Whether the result is only for a brief report, which needs few counterexamples. */
  readonly isBrief?: boolean
}

/** Tasks that may run at once. */
interface Batch<Task> {
  readonly tasks: Iterable<Task>
  /** Whether it may end so soon that starting threads would take longer. */
  readonly isSmall: boolean
}

export interface Phase<Task = unknown, Result = unknown> {
  readonly name: 'examination' | 'runs' | 'shrinking'
  /** Each batch is made after the results of the one before were taken. */
  batches(context: PhaseContext): Iterable<Batch<Task>>
  /** Whether no further task should begin. */
  isOver?(state: FuzzState): boolean
  /** Whether further threads may begin the next phase before this one has ended. */
  mayOverlap?(state: FuzzState): boolean
  /** From then on, its tasks end with what they have found. */
  deadline(limits: TimeLimits): Deadline
  /** Whether a task that hangs is still waited for after Ctrl-C. */
  readonly outlastsInterrupt?: boolean
  /** Does a task in this thread. */
  work(runner: Runner, task: Task, others: readonly Runner[]): Result
  /** The same by workers, which the lock may crash or hang. */
  send(workers: Workers, algorithm: AnyAlgorithm, task: Task): Promise<Result>
  /** Results come in the order of their tasks, so the number of threads has no effect. */
  take(context: PhaseContext, result: Result, task: Task): void
}

/** The systematic runs, which find most defects and all usual limits. */
const examination: Phase<ExamineOptions, Examined> = {
  name: 'examination',
  batches: ({ state }) => [{ tasks: [state.examining], isSmall: state.mayEndEarly }],
  mayOverlap: (state) => !state.mayEndEarly,
  deadline: (limits) => limits.examination,
  work: examineTask.work,
  send: examinedBy,
  take: ({ state }, examined) => state.takeExamined(examined),
}

const earlyRunsOf = ({ request, mayEndEarly }: FuzzState): number =>
  mayEndEarly ? Math.min(request.runs, PART_RUNS) : 0

const firstRuns = (state: FuzzState): readonly Batch<Part>[] => {
  state.request.progress?.(state.progress)
  return state.mayEndEarly ? [{ tasks: state.parts(0, earlyRunsOf(state)), isSmall: true }] : []
}

const laterRuns = (state: FuzzState): readonly Batch<Part>[] => [
  { tasks: state.parts(earlyRunsOf(state), state.request.runs), isSmall: false },
]

/** The random runs, in parts. */
const runs: Phase<Part, CampaignSum> = {
  name: 'runs',
  batches: ({ state }) => [...firstRuns(state), ...laterRuns(state)],
  isOver: (state) => state.isOver(),
  deadline: (limits) => limits.runs,
  work: partTask.work,
  send: sumOfPart,
  take({ state, limits }, sum, part) {
    state.take(sum, part)
    // Other threads may have begun later parts.
    if (state.isFinal) expire(limits.runs)
    state.request.progress?.(state.progress)
  },
}

/** One failing run for each cause becomes a finding: it is shrunk, and a repair is tried. */
const shrinking: Phase<ShrinkTask, Finding | Unrepeatable> = {
  name: 'shrinking',
  *batches({ state, isBrief = false }) {
    const { source, request, isSmall } = state
    const all = state.chooseRuns().map((failure) => ({ failure, source, asked: request.guarantee }))
    for (const tasks of isBrief ? briefBatches(state, all) : [all]) {
      state.toShrink += tasks.length
      yield { tasks, isSmall }
    }
  },
  deadline: (limits) => limits.afterRuns(),
  outlastsInterrupt: true,
  work: smallestTask.work,
  send: counterexampleOfRun,
  take: ({ state }, finding, { failure }) => void state.findings.set(failure, finding),
}

export const PHASES: readonly Phase[] = [examination, runs, shrinking]

/**
 * For the first story of one guarantee of a built-in lock. Its first random runs mostly have it, so the systematic runs wait for
 * those. Without a guarantee they come first, because they tell a defect from a limit.
 */
export const FIRST_STORY_PHASES: readonly Phase[] = [
  { ...runs, batches: ({ state }) => firstRuns(state) },
  { ...examination, isOver: (state) => state.isFinal },
  { ...runs, batches: ({ state }) => laterRuns(state) },
  {
    ...shrinking,
    send: (workers, lock, task: ShrinkTask) =>
      shrinking.send(workers, lock, { ...task, keepsRetries: true }),
  },
]

/** `PHASES` with some functions replaced, by the name of their phase. */
export const phasesWith = (changes: Partial<Record<Phase['name'], Partial<Phase>>>) =>
  PHASES.map((phase): Phase => ({ ...phase, ...changes[phase.name] }))
