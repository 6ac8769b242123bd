/** The condition that must stay true while a plan is shrunk: a violated guarantee, or a predicate from a user's module. */

import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { membersOf } from '#checkers'
import { didYouMean, InputError } from '../../engine/plan/errors.ts'
import { weigh } from '../../engine/run/outcome.ts'
import { importModule } from './import.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { askableOf } from '../../engine/workloads/index.ts'
import { refuseClientImport } from './client-import.ts'

/** A condition on the result of a run. */
type Predicate = (result: RunResult) => boolean

/**
 * The guarantee for which a plan is shrunk: the requested one, or the first that the run violated, preferably one that
 * decides the exit code. Undefined if the run did not violate it.
 *
 * @throws InputError for a guarantee without a checker
 */
export const guaranteeOf = (result: RunResult, asked: string | undefined): string | undefined => {
  const weighed = weigh(result.algorithm, result.verdicts)
  const broken: readonly string[] = [...weighed.broken, ...weighed.undocumented].map(
    ({ guarantee }) => guarantee,
  )
  if (asked === undefined) return broken[0]
  const known: readonly string[] = askableOf(result.algorithm)
  if (!known.includes(asked)) {
    throw new InputError(
      `--guarantee: there is no guarantee "${asked}"${didYouMean(asked, known)}; expected one of ${known.join(', ')}`,
    )
  }
  return membersOf(asked).find((guarantee) => broken.includes(guarantee))
}

const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error)

/**
 * Loads a predicate, the default export of a module.
 *
 * @throws InputError if the module does not exist, or has no predicate
 */
export const loadPredicate = async (path: string): Promise<Predicate> => {
  const file = resolve(path)
  if (!existsSync(file)) throw new InputError(`cannot read ${path}: no such file or folder`)
  await refuseClientImport(path, file)
  let module: { readonly default?: unknown }
  try {
    module = (await importModule(path, file)) as typeof module
  } catch (error) {
    throw new InputError(`${path}: cannot be loaded: ${messageOf(error)}`)
  }
  const predicate = module.default
  if (typeof predicate !== 'function') {
    throw new InputError(
      `${path}: expected a function as default export, such as \`export default (result) => result.verdicts.some(({ verdict }) => verdict === 'violated')\``,
    )
  }
  return (result) => {
    let answer: unknown
    try {
      answer = (predicate as (result: RunResult) => unknown)(result)
    } catch (error) {
      throw new InputError(`${path}: its predicate threw: ${messageOf(error)}`)
    }
    if (typeof answer === 'boolean') return answer
    throw new InputError(`${path}: its predicate returned ${typeof answer}, expected true or false`)
  }
}
