/** Whether the time for a search is over. The core reads no clock, so the program around it decides. */

let limit = { isUp: (): boolean => false, isFinite: false }

/**
 * Runs work whose searches end early, with what they have found, once `isUp` returns true.
 *
 * @param isFinite false if only an interruption ends the time
 */
export const untilTimeIsUp = <Result>(
  isUp: () => boolean,
  work: () => Result,
  isFinite = true,
): Result => {
  const before = limit
  limit = { isUp, isFinite }
  try {
    return work()
  } finally {
    limit = before
  }
}

/** Whether a search should end. Asked between runs, so it never changes one. */
export const isTimeUp = (): boolean => limit.isUp()

export const hasTimeLimit = (): boolean => limit.isFinite
