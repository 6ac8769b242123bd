/** What `check --update` records of a lock. */

import type { Fencing } from '#algorithms'
import { VERSION } from '../../files/version.ts'
import type { VerdictName } from '#checkers'
import { isDefect } from '../../engine/endings/endings.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import { fencingOf } from '../../engine/plan/fencing.ts'
import type { Examined } from '../../explain/examine/examined.ts'
import type { Unrepeatable } from '../fuzz/smallest.ts'
import type { LockRecord } from '../../files/record-file.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { parametersOf } from '../../engine/plan/resolve.ts'
import type { Runner } from '../../engine/runner/runner.ts'
import type { Finding } from '../../explain/answer/answer.ts'
import type { LockFacts } from '../../explain/answer/lock-facts.ts'
import { lockFactsOf } from '../../explain/answer/lock-facts.ts'
import type { Counterexample } from '../../explain/shrink/counterexample.ts'
import { counterexampleOf } from '../../explain/shrink/explain.ts'
import { breaks, shrink } from '../../explain/shrink/shrink-plan.ts'
import type { Budget, Case, Rechecked } from './differences.ts'
import { examinationToRecord } from './examined-differences.ts'
import { namesToRecord } from './named-differences.ts'
import type { EndingCase } from './named-differences.ts'
import { defaultsOf } from './tuning.ts'

/** The new results that `--update` writes. */
export interface LockUpdate {
  readonly record: LockRecord
  readonly rewritten: readonly {
    readonly path: string
    readonly counterexample: Counterexample
    readonly why: string
  }[]
  readonly removed: readonly { readonly path: string; readonly why: string }[]
  readonly added: readonly Counterexample[]
  /** For the report on a lock: the defects and limits with which a check will pass from now on, and what its verdicts are about. */
  readonly shown?: {
    readonly known: readonly EndingName[]
    readonly lock: LockFacts
    readonly fencing: Fencing
  }
}

export const isBroken = ({ recheck: { outcome } }: Rechecked): boolean => outcome === 'still broken'

const shrunk = (runner: Runner, guarantee: string, plan: Plan): Counterexample => {
  const smallest = shrink(runner, plan, breaks(runner, guarantee))
  return counterexampleOf({ runner, guarantee, ...smallest })
}

export const counterexampleIn = (
  made: Finding | Unrepeatable | undefined,
): readonly Counterexample[] =>
  made === undefined || 'unrepeatable' in made ? [] : [made.counterexample]

/** New counterexamples: one for each defect without one, so that it stays recorded, and one for each other violated guarantee. */
const addedOf = (
  cases: readonly Case[],
  endings: readonly EndingCase[],
): readonly Counterexample[] => {
  const named = endings.flatMap(({ name, hasFile, smallest }) =>
    isDefect(name) && !hasFile ? counterexampleIn(smallest?.()) : [],
  )
  const isShown = ({ guarantee, files }: Case): boolean =>
    files.some(isBroken) || named.some((one) => one.guarantee === guarantee)
  return [
    ...named,
    ...cases.flatMap((one) => (isShown(one) ? [] : counterexampleIn(one.smallest?.()))),
  ]
}

/** What a lock does now. */
export interface LockResults {
  readonly cases: readonly Case[]
  readonly endings: readonly EndingCase[]
  readonly examined: Examined
}

export const budgetToRecord = ({ service, ...budget }: Budget) => ({
  locksim: VERSION,
  ...budget,
  ...(Object.keys(service).length === 0 ? {} : { service }),
})

/** What becomes of the saved counterexamples. `remake` is called for those whose run has changed. */
export const updatedFiles = (
  files: readonly Rechecked[],
  remake: (guarantee: string, plan: Plan) => Counterexample,
): Pick<LockUpdate, 'rewritten' | 'removed'> => ({
  rewritten: files.flatMap(({ path, counterexample: { guarantee }, recheck: found }) =>
    found.outcome === 'still broken' && !found.identical
      ? [{ path, why: found.message, counterexample: remake(guarantee, found.plan) }]
      : [],
  ),
  removed: files.flatMap(({ path, recheck: found }) =>
    found.outcome === 'still broken' ? [] : [{ path, why: found.message }],
  ),
})

export const updateOf = (
  runner: Runner,
  { budget }: { readonly budget: Budget },
  files: readonly Rechecked[],
  { cases, endings, examined }: LockResults,
): LockUpdate => {
  const added = addedOf(cases, endings)
  const defaults = defaultsOf(runner.algorithm)
  // A systematic run may violate a guarantee that none of the random runs did.
  const verdictOf = ({ guarantee, now }: Case): VerdictName =>
    added.some((one) => one.guarantee === guarantee) ? 'violated' : now
  return {
    record: {
      ...budgetToRecord(budget),
      guarantees: Object.fromEntries(cases.map((one) => [one.guarantee, verdictOf(one)])),
      endings: [...namesToRecord(endings)],
      ...(Object.keys(defaults).length > 0 && { defaults }),
      ...examinationToRecord(runner.algorithm, examined),
    },
    ...updatedFiles(files, (guarantee, plan) => shrunk(runner, guarantee, plan)),
    added,
    shown: {
      known: endings.map(({ name }) => name),
      lock: lockFactsOf(runner.algorithm),
      fencing: fencingOf(
        runner.algorithm,
        parametersOf(runner.algorithm, budget.parameters),
        undefined,
      ),
    },
  }
}
