/** The range of `effort`: how many times the usual budget the deeper systematic runs get. */

import { InputError } from '../../engine/plan/errors.ts'

/** The search keeps the sites of all its runs. With more, they could fill the memory of a thread. */
export const EFFORT_MAX = 25

/** @throws InputError if it is out of range */
export const checkEffort = (effort = 1): void => {
  if (!Number.isInteger(effort) || effort < 0 || effort > EFFORT_MAX)
    throw new InputError(`effort: found ${String(effort)}, expected an integer, 0 to ${EFFORT_MAX}`)
}
