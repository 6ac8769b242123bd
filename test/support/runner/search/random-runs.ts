/** A search differs from CI in its seed and its numbers of random runs, never in its cases. */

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
