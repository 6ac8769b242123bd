/** Runs a new module once and finds out whether it works. */

import { resolve } from 'node:path'
import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { SimulationError } from '#sim'
import { relativeReference } from '../../files/module-path.ts'
import { writeWhole } from '../../files/text-file.ts'
import { InputError } from '../../plan/errors.ts'
import { parsePlan, PLAN_FORMAT } from '../../plan/plan.ts'
import { run } from '../../run/run-plan.ts'
import { theRealm } from '../../sandbox/process/realm.ts'
import { loadWarily } from '../../sandbox/threads/load-warily.ts'

export interface TriedModule {
  /** The lock; undefined if it does not work. */
  readonly lock: AnyAlgorithm | undefined
  /** The reason why it does not work. */
  readonly problem: string | undefined
}

/** Guarantees that are violated without faults: most likely the module uses the lock in a wrong way. */
const PROBLEMS: Partial<Record<GuaranteeName, string>> = {
  'exclusion/belief':
    'two clients had the lock at once in a run without faults; does acquire return a falsy value, or throw, if the lock is taken?',
  'deadlock-freedom':
    'in a run without faults the lock was free and no client got it; does acquire return or throw if the lock is taken, and does release free it?',
}

const problemWith = (lock: AnyAlgorithm): string | undefined => {
  const plan = parsePlan({ format: PLAN_FORMAT, algorithm: lock.name, rounds: 2 })
  const { verdicts } = run(plan, { algorithm: lock })
  const found = verdicts.find(
    ({ guarantee, verdict }) => verdict === 'violated' && guarantee in PROBLEMS,
  )
  return found && PROBLEMS[found.guarantee]
}

/** Writes a module. The next load reads the file again. */
export const writeModule = (path: string, text: string): void => {
  writeWhole(path, text)
  theRealm().modules.forget(resolve(path))
}

/** Loads a module and runs its lock. */
const tried = async (path: string): Promise<TriedModule & { readonly runs: boolean }> => {
  try {
    const reference = relativeReference(resolve(path))
    const [lock] = await loadWarily([reference], { typed: [reference] })
    const problem = problemWith(lock as AnyAlgorithm)
    return { lock: problem === undefined ? lock : undefined, problem, runs: true }
  } catch (error) {
    if (!(error instanceof InputError) && !(error instanceof SimulationError)) throw error
    return { lock: undefined, problem: error.message, runs: false }
  }
}

/** The message of `loadWarily` for a module that it stopped. Another text would take as long again. */
const NEVER_ENDS = /\bloop\b[^?]*\?$/

/** Writes the first of these texts whose lock works; if none does, the first that runs at all. */
export const writeBest = async (path: string, texts: readonly string[]): Promise<TriedModule> => {
  const failed: (TriedModule & { readonly runs: boolean; readonly text: string })[] = []
  for (const text of texts) {
    writeModule(path, text)
    const trial = await tried(path)
    if (trial.problem === undefined) return trial
    failed.push({ ...trial, text })
    if (NEVER_ENDS.test(trial.problem)) break
  }
  const best = failed.find(({ runs }) => runs) ?? failed[0]
  if (best === undefined) throw new Error('there is no text to be tried')
  writeModule(path, best.text)
  return best
}
