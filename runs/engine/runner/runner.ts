/** The runner: every plan is run by one. Searches pass it on, so they need no other state. */

import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import type { Plan } from '../plan/plan.ts'
import { algorithmNamed } from '../plan/resolve.ts'
import { simulate } from '../run/run-plan.ts'
import type { RunOptions, RunResult } from '../run/run-plan.ts'
import { RECORDERS } from './details.ts'
import type { Detail, DetailOptions, Details } from './details.ts'
import { keepsPackages, runKept } from './kept-packages.ts'
import type { Keeping } from './kept-packages.ts'
import { RecentRuns } from './recall.ts'
import { countSimulated } from './task-progress.ts'
import type { TaskProgress } from './task-progress.ts'

/** When a search ends with what it has found. The core reads no clock, so the program around it decides. */
export interface SearchDeadline {
  /** Asked between runs, so it never changes one. */
  readonly hasPassed: () => boolean
  /** False if only an interruption lets it pass. */
  readonly isFinite: boolean
}

const NEVER: SearchDeadline = { hasPassed: () => false, isFinite: false }

/** What steers a search. A runner has all three, so `new Runner(other, runner)` runs another lock in the same search. */
export interface RunnerControls {
  readonly deadline?: SearchDeadline | undefined
  /** Where the search reports how far it is. */
  readonly progress?: TaskProgress | undefined
  /** Unless it is `fresh`, the default, a run may throw a `SharedStateError`. */
  readonly keeping?: Keeping | undefined
}

/** Runs the plans of one lock. It recalls recent runs, so make a new one after the lock may have changed. */
export class Runner {
  readonly algorithm: AnyAlgorithm
  readonly deadline: SearchDeadline
  readonly progress: TaskProgress | undefined
  readonly keeping: Keeping
  private readonly reset: (() => void) | undefined
  private recent: RecentRuns | undefined

  /** @param reset called before each run, for a lock with state that locksim has made of another */
  constructor(algorithm: AnyAlgorithm, controls: RunnerControls = {}, reset?: () => void) {
    this.algorithm = algorithm
    this.deadline = controls.deadline ?? NEVER
    this.progress = controls.progress
    this.keeping = controls.keeping ?? 'fresh'
    this.reset = reset
  }

  /**
   * Runs a plan, and returns as much of the run as `detail` asks for. For `facts`, the checkers get
   * those of a recent run of the same plan if there is one, unless the options affect or watch the run.
   *
   * @throws InputError for a plan with unknown names
   * @throws SimulationError if the lock's own code broke the rules of the simulation
   */
  run<Wanted extends Detail>(
    plan: Plan,
    detail: Wanted,
    options: DetailOptions = {},
  ): Details[Wanted] {
    const make = <Made extends Detail>(made: Made): Details[Made] => {
      const { listeners, finish } = RECORDERS[made](options, this.algorithm, plan)
      return finish(this.simulate(plan, listeners))
    }
    if (detail !== 'facts' || !RecentRuns.fit(options)) return make(detail)
    this.recent ??= new RecentRuns()
    return this.recent.recall(plan, options, () => make('facts')) as Details[Wanted]
  }

  private simulate(plan: Plan, options: RunOptions): RunResult {
    const once = (given: RunOptions): RunResult => {
      this.reset?.()
      countSimulated(this.progress)
      return simulate(plan, this.algorithm, given)
    }
    // A run with choices from elsewhere cannot be repeated.
    return keepsPackages(this) && options.choice === undefined
      ? runKept(this, options, once)
      : once(options)
  }
}

/**
 * Runs a single plan, of the built-in lock that it names unless the options have another.
 *
 * @throws InputError for a plan with unknown names
 * @throws SimulationError if the lock's own code broke the rules of the simulation
 * @throws LocksimBug for a bug in locksim
 */
export const run = <Guarantee extends string = GuaranteeName>(
  plan: Plan,
  options: RunOptions<Guarantee> = {},
): RunResult<Guarantee> => {
  const runner = new Runner(options.algorithm ?? algorithmNamed(plan.algorithm))
  return runner.run(
    plan,
    'result',
    options as RunOptions,
  ) as RunResult<string> as RunResult<Guarantee>
}
