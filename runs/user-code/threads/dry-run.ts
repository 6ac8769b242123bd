/** Loads and runs a user's module in a thread that may be lost, before it runs where it could do harm. */

import { SimulationError } from '#sim'
import { absoluteReference } from '../../files/module-path.ts'
import { InputError } from '../../engine/plan/errors.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { openPlansPool } from './plans-pool.ts'
import type { PlansPool } from './plans-pool.ts'
import { loadingError } from './pool.ts'
import type { SimilarSearch } from './similar-runs.ts'
import type { LockOutline } from './stand-in.ts'
import type { Limits } from './watch.ts'

/** The thread in which modules were loaded last. It stays open for their runs, and ends with the process. */
let stage: PlansPool | undefined
/** The absolute reference of the lock in it, if it has only one and has run no plan. */
let unused: string | undefined

/**
 * That thread, if it has done nothing but load this lock. It is then as good as a new one, and is handed out only once.
 * The caller must not close it.
 */
export const takeLoadedThread = (reference: string): PlansPool | undefined => {
  if (unused !== absoluteReference(reference)) return undefined
  unused = undefined
  return stage
}

/**
 * Loads modules in a new thread, and keeps it for later runs, because loading real code takes longer than running it.
 *
 * @throws InputError for what cannot be loaded
 */
export const dryRunLoading = async (
  references: readonly string[],
  limits: Limits = {},
  wantsOutline = false,
): Promise<ReadonlyMap<string, LockOutline>> => {
  const outlines = new Map<string, LockOutline>()
  unused = undefined
  await stage?.close()
  stage = openPlansPool(limits)
  for (const reference of references) {
    const ended = await stage.run({ reference, plans: [], traced: [], wantsOutline })
    if ('lockError' in ended) throw loadingError(reference, ended.lockError)
    if (ended.answer.outline) outlines.set(reference, ended.answer.outline)
  }
  const [only, ...others] = references
  if (only !== undefined && others.length === 0) unused = absoluteReference(only)
  return outlines
}

/** The thread with the modules, or a new one. */
const poolForRuns = (limits: Limits): PlansPool => {
  unused = undefined
  return stage ?? openPlansPool(limits)
}

/**
 * Runs one plan of a lock in a guarded thread. Undefined if the run finished, whatever its verdicts; otherwise the error
 * for the user, with the lock's name and the seed.
 */
export const dryRun = async (
  reference: string,
  plan: Plan,
  limits: Limits = {},
): Promise<InputError | SimulationError | undefined> => {
  const pool = poolForRuns(limits)
  const named = `${plan.algorithm}, seed ${plan.seed}`
  try {
    const ended = await pool.run({ reference, plans: [plan], traced: [] })
    if ('lockError' in ended) {
      const { beat, message } = ended.lockError
      return beat === undefined
        ? new InputError(`${reference}: its module ${message}`)
        : new SimulationError(`${named}: its code ${message}`)
    }
    const error = ended.answer.runs[0]?.error
    return error === undefined ? undefined : new SimulationError(`${named}: ${error}`)
  } catch (error) {
    if (error instanceof InputError) return error
    throw error
  } finally {
    if (pool !== stage) await pool.close()
  }
}

/**
 * Runs plans that are similar to one that violated a guarantee in a guarded thread: the lock may hang in them, although it did not before.
 */
export const runSimilarInThread = async (
  reference: string,
  similar: SimilarSearch,
  limits: Limits = {},
) => {
  const pool = poolForRuns(limits)
  try {
    const ended = await pool.run({ reference, plans: [], traced: [], similar })
    return 'lockError' in ended ? ended : { answer: ended.answer.similar }
  } finally {
    if (pool !== stage) await pool.close()
  }
}
