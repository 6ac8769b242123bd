/** `locksim/vitest`: importing it adds matchers for locks to vitest’s `expect`. */

import { expect } from 'vitest'
import type { AnyAlgorithm } from '#algorithms'
import type { AskedGuarantee } from '#checkers'
import { toBeNoWorseThan } from './to-be-no-worse-than.ts'
import { toHaveHeld } from './to-have-held.ts'
import { toHold } from './to-hold.ts'
import type { HoldOptions } from './to-hold.ts'

export type { HoldOptions } from './to-hold.ts'

/** The matchers that locksim adds to `expect`. */
export interface LockMatchers {
  /**
   * The lock holds this guarantee in every run. Throws, also with `not`, if no run tested it.
   *
   * @example expect(myLock).toHold('mutual-exclusion', { under: ['pause'] })
   */
  toHold(guarantee: AskedGuarantee, options?: HoldOptions): void
  /**
   * The guarantee held in this run. Throws, also with `not`, if the run did not test it.
   *
   * @example expect(run(plan, { algorithm: myLock })).toHaveHeld('mutual-exclusion')
   */
  toHaveHeld(guarantee: AskedGuarantee | (string & {})): void
  /**
   * The lock violates no guarantee that its old version holds under the same faults. Throws, also with `not`, if the runs do not tell.
   *
   * @example expect(myLock).toBeNoWorseThan(oldLock, { runs: 500 })
   */
  toBeNoWorseThan(old: AnyAlgorithm, options?: HoldOptions): void
}

declare module 'vitest' {
  // The type parameter must have the same name as in vitest.
  interface Matchers<T> extends LockMatchers {}
}

expect.extend({ toHold, toHaveHeld, toBeNoWorseThan })
