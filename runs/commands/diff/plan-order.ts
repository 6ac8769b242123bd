/** The order of prepared and random plans in a comparison. */

/** Prepared plans do not test every guarantee, so even a small budget needs random ones: every fifth plan is. */
const RANDOM_EVERY = 5

/** How many of the prepared plans are among the first runs. */
export const preparedAmong = (runs: number, prepared: number): number =>
  Math.min(prepared, runs - Math.floor(runs / RANDOM_EVERY))

/** The position of a run's plan in the list of all prepared plans, followed by the random ones. */
export const planIndexOf = (run: number, prepared: number): number => {
  const before = preparedAmong(run, prepared)
  return preparedAmong(run + 1, prepared) > before ? before : prepared + run - before
}
