/** waitCycle: each of two holds has what the other waits for. */

import { HINTS, UNTESTED_HINTS } from '../../../engine/endings/hints.ts'
import { isFraming } from '../../../engine/requests/deciding-requests.ts'
import type { LoggedRequest } from '../../../engine/requests/request-log.ts'
import { haveSameTarget, listens, nameOfRequest } from './cause.ts'
import type { Cause, SuspectHold } from './cause.ts'

const isWaiting = (one: LoggedRequest): boolean =>
  one.blockers.length > 0
    ? one.result === 'error'
    : listens(one) || (one.isWrite && one.result === 'nothing')

/** The request that has taken what another one waits for. */
const blockerOf = ({ past }: SuspectHold, wait: LoggedRequest): LoggedRequest | undefined => {
  const done = past.filter((one) => one.result === 'done' && !isFraming(one))
  if (wait.blockers.length > 0)
    return done.findLast(
      ({ connection, stage }) =>
        stage === 'acquire' && connection && wait.blockers.includes(connection),
    )
  const writer = wait.accesses[0]?.before?.writer.hold
  return done.find(
    (one) => one.isWrite && haveSameTarget(one, wait) && (listens(wait) || one.hold === writer),
  )
}

const objectOf = ({ targets, text, store }: LoggedRequest): string =>
  store === 'sql' ? `"${text}"` : (targets[0] ?? text)

export const waitCycle: Cause = (suspect) => {
  const { past, factOf, isWait } = suspect
  if (!isWait) return undefined
  const waits = [...new Map(past.filter(isWaiting).map((one) => [one.hold, one])).values()]
    .filter(({ hold, stage, blockers }) =>
      stage === 'work'
        ? blockers.length > 0
        : (factOf('granted', hold) ?? factOf('denied', hold)) === undefined,
    )
    .flatMap((wait) => {
      const blocker = blockerOf(suspect, wait)
      return blocker === undefined ? [] : { wait, blocker }
    })
  for (const { wait, blocker } of waits) {
    if (blocker.hold === wait.hold) {
      if (wait.stage !== 'work') continue
      const fact = `${nameOfRequest(wait)} waits for the lock that its own job has on another connection`
      return { requests: [blocker, wait], fact, repairs: [HINTS.passConnection] }
    }
    const back = waits.find(
      (one) => one.wait.hold === blocker.hold && one.blocker.hold === wait.hold,
    )
    if (back === undefined || objectOf(back.wait) === objectOf(wait)) continue
    return {
      requests: [back.blocker, blocker, wait, back.wait],
      fact: `${wait.client} has ${objectOf(back.wait)} and waits for ${objectOf(wait)}; ${blocker.client} does the reverse`,
      repairs: [listens(wait) ? UNTESTED_HINTS.onlyEarlier : HINTS.oneOrder],
    }
  }
  return undefined
}
