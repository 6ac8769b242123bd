/** Errors in a simulation that are not properties of the lock: a mistake in a module, or a bug in locksim. */

/** The place in the simulated world where an error occurred. */
export interface Place {
  readonly node?: string
  readonly process?: string
  readonly effect?: string
  readonly atMs?: number
}

/**
 * The algorithm under test did something that no real program could do or mean: built an effect and
 * forgot `yield*`, read the host's clock, never let time advance, threw. Exit code 2.
 */
export class SimulationError extends Error {
  override readonly name = 'SimulationError'
  place: Place
  /** @internal The stack of the code that has caused it, if the error was only noticed later. `unknown` if a second run can find it. */
  culprit?: string | undefined

  constructor(message: string, place: Place = {}, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause })
    this.place = place
  }

  /** Adds details about the place that an outer layer knows. Known details are kept. */
  at(place: Place): this {
    this.place = { ...place, ...this.place }
    return this
  }
}

/** A broken invariant of locksim itself. Exit code 3; asks for a report. */
export class LocksimBug extends Error {
  override readonly name = 'LocksimBug'
}

/** States a rule whose violation would become a wrong verdict. It is checked in every run. */
export const assert = (holds: boolean, rule: string, subject: string): void => {
  if (!holds) throw new LocksimBug(`assertion failed for ${subject}: ${rule}`)
}

/** The message of a thrown value. Any value can be thrown, even one that cannot be converted to a string. */
export const wordsOf = (thrown: unknown): string => {
  try {
    return thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : String(thrown)
  } catch {
    return 'something that cannot be shown'
  }
}
