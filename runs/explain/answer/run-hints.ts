/** Repairs that are more specific than a rule, each with the condition that a run must show. */

import type { AnswerNotes, AnyAlgorithm } from '#algorithms'
import type { Breach, Ending } from '../../engine/endings/endings.ts'
import { HINTS } from '../../engine/endings/hints.ts'
import { effectOf } from '../../engine/requests/deciding-requests.ts'
import { quotedText } from '../../engine/requests/quoted-text.ts'
import type { LoggedRequest } from '../../engine/requests/request-log.ts'
import { isRead } from '../../engine/requests/traced-requests.ts'
import type { TracedRequest } from '../../engine/requests/traced-requests.ts'
import { haveSameTarget } from './causes/cause.ts'
import type { SuspectHold } from './causes/cause.ts'
import { carries, conditionIn, storedBy } from './causes/owner-values.ts'

/** What the requests show of a renewal. */
const renewalHint = (requests: readonly TracedRequest[], { rule, way, breach }: Ending) => {
  const renewal = requests.findLast((one) => one.stage === 'work' && !isRead(one))
  const isStillRenewed = requests.some(
    (one) => one.stage === 'idle' && effectOf(one) === 'prolongs',
  )
  if (isStillRenewed && breach?.stage === 'release') return HINTS.stopRenewal
  if (rule !== 'hold-lasts' || way !== 'no-renewal' || renewal === undefined) return undefined
  const inTime = requests.findLast(
    ({ shape, stage, atMs, handledMs = atMs }) =>
      shape === renewal.shape && stage === 'work' && handledMs < (breach?.atMs ?? Infinity),
  )
  if (inTime === undefined) return HINTS.renewInTime
  const effect = effectOf(inTime)
  if (effect === 'prolongs') return HINTS.renewAgain
  return effect === 'none' ? HINTS.moveExpiry : undefined
}

/** What the answer to the release of an advisory or named lock shows, if the lock stays. */
const unlockHint = (requests: readonly TracedRequest[], { rule }: Ending) => {
  const unlock = requests.findLast(({ body }) =>
    /advisory.unlock|^RELEASE_LOCK /i.test(quotedText(body)),
  )
  const [answer] = /^(?:t|f|true|false|1)$/.exec(unlock?.reply ?? '') ?? []
  if (rule !== 'release-frees' || answer === undefined) return undefined
  return /^[t1]/.test(answer) ? HINTS.unlockAsOften : HINTS.unlockThere
}

/** What a lock with a lease lacks if a request has taken it without an expiry. */
const expiryHint = (requests: readonly TracedRequest[], { way }: Ending, { past }: SuspectHold) =>
  way === 'outlives-lease' &&
  // If a waiting client reads the key, its value may be the expiry.
  !past.some(
    ({ verb, stage, before, hold }) =>
      verb === 'GET' && stage === 'acquire' && (before?.hold ?? hold) !== hold,
  ) &&
  requests.some((one) => effectOf(one) === 'takes' && one.after?.untilMs === Infinity)
    ? HINTS.expireAtOnce
    : undefined

/** What a `withLock` lacks if it sends no release after its work has thrown. */
const finallyHint = (requests: readonly TracedRequest[], { way }: Ending) => {
  if (
    way !== 'kept-after-failure' ||
    requests.some(({ stage, reply }) => stage === 'release' && reply !== 'ROLLBACK')
  )
    return undefined
  if (requests.some(({ reply }) => reply === 'BEGIN')) return HINTS.rollBack
  const renews = requests.some((one) => one.stage === 'idle' && effectOf(one) === 'prolongs')
  return renews ? HINTS.stopInFinally : HINTS.releaseInFinally
}

/** A client whose pool is full, although none of its requests is open. */
const poolHint = ({ log, factOf }: SuspectHold, { rule, breach }: Ending) => {
  const { node } = factOf('acquiring') ?? {}
  const isIdle = log.requests.every(({ client, reply }) => client !== node || reply !== undefined)
  const isFull = log.poolWaits.some(({ client }) => client === node)
  return rule === 'recovers' && breach?.hint === undefined && isIdle && isFull
    ? HINTS.alwaysReturnConnection
    : undefined
}

/** A release that writes only to other keys than the one that has the lock. */
const otherKeyHint = ({ own, takeOf }: SuspectHold, { rule }: Ending) => {
  const take = takeOf()
  const releases = own.filter((one) => one.stage === 'release' && one.isWrite)
  if (rule !== 'release-frees' || take?.store !== 'redis' || releases.length === 0) return undefined
  return releases.some((one) => haveSameTarget(one, take)) ? undefined : HINTS.sameKey
}

/** What was noticed in a run of one client, unless the requests show that the lock does that already. */
const flawHint = (
  { own, takeOf }: SuspectHold,
  { rule, hint }: NonNullable<AnswerNotes['flaw']>,
) => {
  const take = takeOf()
  const releases = own.filter((one) => one.stage === 'release' && one.isWrite)
  if (rule === 'release-frees' && take !== undefined && releases.length > 0) {
    const values = storedBy(take)
    return values.length > 0 && releases.some((one) => values.every((value) => carries(one, value)))
      ? undefined
      : hint
  }
  const attempt = own.filter(({ stage }) => stage === 'acquire')
  const locking = attempt.find(
    ({ text, isInTransaction }) => isInTransaction && /xact_lock|for update/i.test(text),
  )
  if (rule !== 'one-holder' || locking === undefined || take !== undefined) return hint
  return attempt.at(-1)?.verb === 'COMMIT' && !attempt.some(({ verb }) => verb === 'UPDATE')
    ? HINTS.keepTransaction
    : undefined
}

const isRenewal = ({ stage, isWrite }: LoggedRequest): boolean => stage === 'work' && isWrite

const isRefusedOwnLock = (one: LoggedRequest | undefined): boolean =>
  one?.result === 'nothing' && one.before?.hold === one.hold && effectOf(one) === 'none'

/** The share of a lease from which the renewal after a failed one is too late. Messages take a part of the rest. */
const NO_SECOND_TRY = 0.49

const afterErrorHint = (own: readonly LoggedRequest[]) => {
  // It has gone on, and the server has refused that.
  if (isRefusedOwnLock(own.findLast(isRenewal))) return undefined
  const set = own.findLast((one) => ['takes', 'prolongs'].includes(effectOf(one)))
  const failed = set && own.slice(own.indexOf(set) + 1).find(isRenewal)
  if (set === undefined || failed === undefined) return HINTS.renewAfterError
  const leaseMs = (set.after?.untilMs ?? Infinity) - set.atMs
  return failed.atMs - set.atMs >= NO_SECOND_TRY * leaseMs
    ? HINTS.renewSooner
    : HINTS.renewAfterError
}

/** The hint of a rule, unless the requests show that the lock does that already. */
export const ruleHint = ({ own, past, takeOf }: SuspectHold, { hint }: Breach) => {
  if (hint === HINTS.renewAfterError) return afterErrorHint(own)
  const take = takeOf()
  if (hint !== HINTS.expire || take === undefined) return hint
  if (past.some(({ client, verb }) => client === take.client && verb === 'SESSION-CREATE'))
    return undefined
  if (own.some((one) => /[<>].*(?:now\(|timestamp)|now\(.*[<>]/i.test(conditionIn(one))))
    return undefined
  if (take.store === 'sql' && /(?:now\(\)|timestamp(?:\(\))?) ?\+/i.test(take.text))
    return HINTS.takeExpired
  return Number.isFinite(take.after?.untilMs) ? undefined : hint
}

/** The repair if a deciding request gets this reply. */
const REPLY_HINTS = [
  [/25P02/, HINTS.rollBackFirst],
  [/NOSCRIPT/, HINTS.reloadScript],
  [/Function not found/, HINTS.reloadLibrary],
] as const

/** A more specific repair than the rule, if the run shows its condition. */
export const hintIn = (
  { realCode }: AnyAlgorithm,
  ending: Ending,
  requests: readonly TracedRequest[],
  suspect: SuspectHold,
) => {
  const flaw = realCode?.notes.flaw
  const last = requests.findLast(({ reply }) => reply !== 'ROLLBACK')
  const [, ofReply] = REPLY_HINTS.find(([error]) => error.test(last?.reply ?? '')) ?? []
  return (
    ofReply ??
    unlockHint(requests, ending) ??
    finallyHint(requests, ending) ??
    otherKeyHint(suspect, ending) ??
    (flaw !== undefined && flaw.rule === ending.rule ? flawHint(suspect, flaw) : undefined) ??
    renewalHint(requests, ending) ??
    expiryHint(requests, ending, suspect) ??
    poolHint(suspect, ending)
  )
}
