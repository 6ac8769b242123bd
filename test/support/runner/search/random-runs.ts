/** A search differs from CI in its seed, its numbers of random runs and its effort, never in its cases. */

import { inject } from 'vitest'

declare module 'vitest' {
  interface ProvidedContext {
    /** Whether the suite is that of `test:release`. */
    readonly isSearch: boolean
  }
}

/** How many random inputs a test tries. Its file must be listed in `generators.ts`. */
export const randomRuns = (counts: Readonly<Record<'ci' | 'search', number>>): number => {
  if (counts.ci < 1) throw new Error('a case must run at least once in CI')
  return inject('isSearch') ? counts.search : counts.ci
}

/** The `effort` of a systematic search: this one in CI, and the usual one in the search. The file must be listed, too. */
export const effortInCi = (effort: number): number => (inject('isSearch') ? 1 : effort)
