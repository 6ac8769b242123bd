/** Lets V8 optimize only the hottest functions in tests, which mostly end before optimizing the others pays. */

/** Ten times the default. Only the V8 of Node 20 has this flag. */
export const V8_FLAGS: readonly string[] = process.versions.v8.startsWith('11.3.')
  ? ['--interrupt-budget=675840']
  : []
