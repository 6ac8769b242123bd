/** Options of Node for the processes that run many simulations. */

/** The objects of a run then mostly die before a collection copies them. */
export const V8_FLAGS: readonly string[] = ['--min-semi-space-size=64', '--max-semi-space-size=64']
