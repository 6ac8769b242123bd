/** Advice that differs for a semaphore, or for a lock that behaves like one. */

import type { AnyAlgorithm } from '#algorithms'
import type { Repair } from '../endings/endings.ts'

/** Tokens would also make the store refuse the holders that have a permit. */
const SPARE_CAPACITY: Repair = {
  text: 'leave room for more jobs than permits, or let the resource enforce the limit itself',
  brief: 'spare capacity',
  page: 'semaphores.md',
}

/** The repair of a limit, without fencing tokens if the lock is a semaphore. */
export const fitToPermits = ({ semaphore }: AnyAlgorithm, repair: Repair): Repair =>
  semaphore !== undefined && repair.kind === 'tokens' ? SPARE_CAPACITY : repair
