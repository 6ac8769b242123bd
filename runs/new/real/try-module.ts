/** Runs a new module once and finds out whether it works. */

import { resolve } from 'node:path'
import { leaseMsOf } from '#algorithms'
import type { AnyAlgorithm } from '#algorithms'
import type { GuaranteeName } from '#checkers'
import { SimulationError } from '#sim'
import { relativeReference } from '../../files/module-path.ts'
import { writeWhole } from '../../files/text-file.ts'
import { InputError } from '../../plan/errors.ts'
import { forgetLoaded } from '../../plan/loaded.ts'
import { theRealm } from '../../real/backends/index.ts'
import { runTrial } from '../../run/trial.ts'
import { loadUntrusted } from '../../threads/load-untrusted.ts'
import { checkersOf } from '../../workloads/index.ts'
import { UNKNOWN_OPTIONS } from './arguments.ts'

export interface TriedModule extends Pick<InputError, 'code'> {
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

const LONG_WORK_MAX_MS = 30_000

const violatedBy = (lock: AnyAlgorithm, fields: object): readonly GuaranteeName[] => {
  const { verdicts } = runTrial(lock, fields, { checkers: checkersOf(lock) })
  return verdicts.flatMap(({ guarantee, verdict }) => (verdict === 'violated' ? guarantee : []))
}

const problemWith = (lock: AnyAlgorithm): string | undefined => {
  const found = violatedBy(lock, { rounds: 2 }).find((guarantee) => guarantee in PROBLEMS)
  if (found !== undefined) return PROBLEMS[found]
  // Only long work shows what an `acquire` that waits for a while returns when it gives up.
  const workMs = Math.ceil(Math.min(leaseMsOf(lock, {}) / 2, LONG_WORK_MAX_MS))
  const long = violatedBy(lock, { clients: 2, rounds: 1, workload: { workMs } })
  return long.includes('exclusion/belief') ? PROBLEMS['exclusion/belief'] : undefined
}

/** Writes a module. The next load reads the file again. */
export const writeModule = (path: string, text: string): void => {
  writeWhole(path, text)
  theRealm().modules.forget(resolve(path))
  forgetLoaded(resolve(path))
}

/** Loads a module and runs its lock. */
const tried = async (path: string): Promise<TriedModule & { readonly runs: boolean }> => {
  try {
    const reference = relativeReference(resolve(path))
    const [lock] = await loadUntrusted([reference], { typed: [reference] })
    // Another way to call the lock may work.
    const flaw = lock?.realCode?.flaw
    if (flaw !== undefined)
      return { lock: undefined, problem: `${reference}: ${flaw.hint}`, runs: false }
    const problem = problemWith(lock as AnyAlgorithm)
    return { lock: problem === undefined ? lock : undefined, problem, runs: true }
  } catch (error) {
    if (!(error instanceof InputError) && !(error instanceof SimulationError)) throw error
    const code = error instanceof InputError ? error.code : undefined
    return { lock: undefined, problem: error.message, code, runs: false }
  }
}

/** The part that creates the clients and the lock. If that fails, the rest does not matter. */
const setupOf = (text: string): string => text.slice(0, text.indexOf('export const acquire'))

/** Writes the first of these texts whose lock works; if none does, the first that runs at all. */
export const writeBest = async (path: string, texts: readonly string[]): Promise<TriedModule> => {
  const failed: (TriedModule & { readonly runs: boolean; readonly text: string })[] = []
  for (const text of texts) {
    const isHopeless = failed.some(
      (other) => other.code === 'bad-setup' && setupOf(other.text) === setupOf(text),
    )
    if (isHopeless) continue
    writeModule(path, text.replaceAll(UNKNOWN_OPTIONS, ''))
    const trial = await tried(path)
    if (trial.problem === undefined) return trial
    failed.push({ ...trial, text })
    // Another text would take as long again.
    if (trial.code === 'hangs') break
  }
  const best = failed.find(({ runs }) => runs) ?? failed[0]
  if (best === undefined) throw new Error('there is no text to be tried')
  writeModule(path, best.text)
  return best
}
