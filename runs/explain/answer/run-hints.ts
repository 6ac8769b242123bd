/** Repairs that are more specific than a rule, each with the condition that a run must show. */

import type { Ending } from '../../engine/endings/endings.ts'
import { HINTS } from '../../engine/endings/hints.ts'
import { effectOf } from '../../engine/requests/deciding-requests.ts'
import { quotedText } from '../../engine/requests/quoted-text.ts'
import { isRead } from '../../engine/requests/traced-requests.ts'
import type { TracedRequest } from '../../engine/requests/traced-requests.ts'
import type { CheckTarget } from '../diagnosis/observe-run.ts'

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
  return effect === 'none' ? HINTS.moveExpiry : HINTS.longerRenewal
}

/** What the answer to an advisory unlock shows, if the lock stays. */
const unlockHint = (requests: readonly TracedRequest[], { rule }: Ending) => {
  const unlock = requests.findLast(({ body }) => /advisory.unlock/i.test(quotedText(body)))
  const [answer] = /^(?:t|f|true|false)$/.exec(unlock?.reply ?? '') ?? []
  if (rule !== 'release-frees' || answer === undefined) return undefined
  return answer.startsWith('t') ? HINTS.unlockAsOften : HINTS.unlockThere
}

/** What a lock with a lease lacks if a request has taken it without an expiry. */
const expiryHint = (requests: readonly TracedRequest[], { way }: Ending) =>
  way === 'outlives-lease' &&
  requests.some((one) => effectOf(one) === 'takes' && one.after?.untilMs === Infinity)
    ? HINTS.expireAtOnce
    : undefined

/** What a `withLock` lacks if it sends no release after its work has thrown. */
const finallyHint = (requests: readonly TracedRequest[], { way }: Ending) => {
  if (way !== 'kept-after-failure' || requests.some(({ stage }) => stage === 'release'))
    return undefined
  if (requests.some(({ reply }) => reply === 'BEGIN')) return HINTS.rollBack
  const renews = requests.some((one) => one.stage === 'idle' && effectOf(one) === 'prolongs')
  return renews ? HINTS.stopInFinally : HINTS.releaseInFinally
}

/** A more specific repair than the rule, if the run shows its condition. */
export const hintIn = (target: CheckTarget, ending: Ending, requests: readonly TracedRequest[]) => {
  const { replyHints = [], flaw } = target.algorithm.realCode ?? {}
  const last = requests.findLast(({ reply }) => reply !== 'ROLLBACK')
  const [, ofReply] = replyHints.find(([error]) => error.test(last?.reply ?? '')) ?? []
  const ofFlaw = flaw !== undefined && flaw.rule === ending.rule ? flaw.hint : undefined
  return (
    ofReply ??
    unlockHint(requests, ending) ??
    finallyHint(requests, ending) ??
    ofFlaw ??
    renewalHint(requests, ending) ??
    expiryHint(requests, ending)
  )
}
