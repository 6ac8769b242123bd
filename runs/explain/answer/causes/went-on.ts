/** wentOn: a request gets an error or a refusal, and the code goes on as if it had worked. */

import { HINTS, UNTESTED_HINTS } from '../../../engine/endings/hints.ts'
import type { Hint } from '../../../engine/endings/hints.ts'
import { effectOf, isFraming } from '../../../engine/requests/deciding-requests.ts'
import type { LoggedRequest } from '../../../engine/requests/request-log.ts'
import { haveSameTarget, nameOfRequest } from './cause.ts'
import type { Cause } from './cause.ts'

const workedAnyway: Cause = ({ log, own, factOf }) => {
  const entry = factOf('granted')
  const grant = factOf('service-granted')
  if (entry === undefined || (grant !== undefined && grant.atMs <= entry.atMs)) return undefined
  const attempts = own.filter((one) => one.stage === 'acquire' && !isFraming(one))
  const last = attempts.findLast(({ isWrite }) => isWrite) ?? attempts.at(-1)
  // Code that does not wait for the reply has not gone past it.
  if (last === undefined || last.atMs === entry.atMs) return undefined
  const isKnown = ({ seen }: LoggedRequest): boolean =>
    (seen?.index ?? Infinity) < log.indexOf(entry)
  const found = (what: string, ...repairs: readonly Hint[]) => ({
    requests: [last],
    fact: `${nameOfRequest(last)} ${what}, but ${last.client} began its work`,
    repairs,
  })
  const votes = new Map(
    attempts.filter(({ shape }) => shape === last.shape).map((one) => [one.to, one]),
  )
  const won = [...votes.values()].filter((one) => effectOf(one) === 'takes' && isKnown(one)).length
  if (votes.size > 2)
    return 2 * won > votes.size
      ? undefined
      : found(`succeeded on ${won} of ${votes.size} servers`, HINTS.needMajority)
  if (last.result === 'error' || !isKnown(last))
    return found(isKnown(last) ? 'failed' : 'got no reply', HINTS.errorIsRefusal)
  if (last.result !== 'nothing' || last.accesses.at(0)?.hasWritten === true) return undefined
  // After a later read, the code has decided by that.
  return found(
    `was refused with "${last.reply}"`,
    ...(last === attempts.at(-1) ? [HINTS.heedRefusal] : []),
  )
}

const neverRepeated: Cause = ({ past, own }) => {
  const mine = past.filter((one) => one.client === own[0]?.client && !isFraming(one))
  const last = mine.at(-1)
  if (last?.result !== 'nothing' || last.before !== undefined) return undefined
  const skipped = mine.find(
    (one) =>
      one.result === 'error' &&
      one.stage === 'acquire' &&
      one.isWrite &&
      haveSameTarget(one, last) &&
      mine.every((each) => each === one || each.shape !== one.shape),
  )
  return (
    skipped && {
      requests: [skipped, last],
      fact: `${nameOfRequest(skipped)} failed and was never sent again; since then ${nameOfRequest(last)} is refused`,
      repairs: [UNTESTED_HINTS.repeatAfterError],
    }
  )
}

export const wentOn: Cause = (suspect) => (suspect.isWait ? neverRepeated : workedAnyway)(suspect)
