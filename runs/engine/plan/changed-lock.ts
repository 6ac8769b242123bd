/** A lock with some of its parts replaced. */

import type { AnyLock } from '#algorithms'

/** The result inherits all other parts. A copy would lose those that the lock inherits itself, from its class or from another lock. */
export const changedLock = (lock: AnyLock, changes: Partial<AnyLock>): AnyLock =>
  Object.create(lock, Object.getOwnPropertyDescriptors(changes)) as AnyLock
