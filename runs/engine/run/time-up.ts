/** Whether the time for a search is over. The core reads no clock, so the program around it decides. */

const never = (): boolean => false

let check = never

/** Runs work whose searches end early, with what they have found, once `isUp` returns true. */
export const untilTimeIsUp = <Result>(isUp: () => boolean, work: () => Result): Result => {
  const before = check
  check = isUp
  try {
    return work()
  } finally {
    check = before
  }
}

/** Whether a search should end. Asked between runs, so it never changes one. */
export const isTimeUp = (): boolean => check()
