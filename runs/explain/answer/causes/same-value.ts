/** sameValue: a request passes the check of the owner with the value of another hold. */

import { HINTS } from '../../../engine/endings/hints.ts'
import { isSeenBefore, nameOfRequest } from './cause.ts'
import type { Cause, SuspectHold } from './cause.ts'
import { carries, examinedBy, quotedValue, storedBy } from './owner-values.ts'

/** The request by which a hold got in beside another, as if it entered again. */
const reentryOf = ({ own, factOf, isWait }: SuspectHold) =>
  isWait || factOf('granted') === undefined
    ? undefined
    : own.findLast(
        (one) =>
          one.stage === 'acquire' &&
          one.result === 'done' &&
          (one.before?.hold ?? one.hold) !== one.hold &&
          examinedBy(one).length > 0,
      )

export const sameValue: Cause = (suspect) => {
  const { foreign, own, takeOf } = suspect
  const use =
    (foreign?.write.stage !== 'acquire' && foreign?.write) || reentryOf(suspect) || foreign?.write
  const theirs = use && takeOf(foreign?.victim.hold ?? use.before?.hold)
  if (use === undefined || theirs === undefined) return undefined
  const examined = examinedBy(use).filter((one) => storedBy(theirs).includes(one))
  const senders = use.stage === 'acquire' ? own : [use]
  const value = examined.at(-1)
  if (value === undefined || !examined.every((one) => senders.some((each) => carries(each, one))))
    return undefined
  const take = takeOf()
  const stored = storedBy(take)
  const replacesValue = use === take && !stored.includes(value)
  const first = replacesValue ? use : (own.find((one) => carries(one, value)) ?? use)
  // A takeover names the value that it has read.
  if (
    own.some(
      (one) =>
        isSeenBefore(one, first) &&
        (one.cells?.includes(value) === true ||
          (!one.isWrite && one.before?.hold === theirs.hold) ||
          examinedBy(one).includes(value)),
    )
  )
    return undefined
  const requests = [theirs, use]
  if (take !== undefined && !stored.includes(value)) {
    const fact = `${nameOfRequest(use)} of ${use.client} sends ${quotedValue(value)}, the value of another acquisition`
    return { requests, fact, repairs: [HINTS.keepValue] }
  }
  // A column such as a status is the same for all, beside an owner that is not compared.
  if (stored.some((one) => !storedBy(theirs).includes(one) && /[a-z]/.test(one))) return undefined
  const fact = `two acquisitions have the value ${quotedValue(value)}, so ${nameOfRequest(use)} cannot tell them apart`
  return { requests, fact, repairs: [HINTS.newValue] }
}
