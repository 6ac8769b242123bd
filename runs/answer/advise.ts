/** The advice on an ending: its repair, and for a defect the evidence on which that rests. */

import type { AnyAlgorithm } from '#algorithms'
import { isLiveness } from '#checkers'
import type { Breach, Ending } from '../endings/endings.ts'
import { RACE_MS } from '../endings/hindrances.ts'
import { explainedBy } from '../endings/hold-readers.ts'
import { namedRepair } from '../endings/limit-ways.ts'
import { given, omitted } from '../plan/defaults.ts'
import type { Plan } from '../plan/plan.ts'
import { sharingWords } from '../plan/shared-process.ts'
import { decidingRequests, effectOf } from '../requests/deciding-requests.ts'
import { evidenceOf } from '../requests/evidence.ts'
import { quotedText } from '../requests/quoted-text.ts'
import { isRead, traceRequests } from '../requests/traced-requests.ts'
import type { TracedRequest } from '../requests/traced-requests.ts'
import { clockWords } from '../shrink/cause.ts'
import { checkersFor } from '../workloads/index.ts'
import type { Finding } from './answer.ts'
import { observe } from './observe-run.ts'
import type { CheckTarget } from './observe-run.ts'
import { findRepair } from './repair.ts'
import type { RepairOptions } from './repair.ts'

/** What the requests show of a renewal. */
const renewalHint = (requests: readonly TracedRequest[], { rule, way, breach }: Ending) => {
  const renewal = requests.findLast((one) => one.stage === 'work' && !isRead(one))
  const isStillRenewed = requests.some(
    (one) => one.stage === 'idle' && effectOf(one) === 'prolongs',
  )
  if (isStillRenewed && breach?.stage === 'release')
    return 'stop the renewal, even if the release fails'
  if (rule !== 'hold-lasts' || way !== 'no-renewal' || renewal === undefined) return undefined
  if ((renewal.handledMs ?? renewal.atMs) >= (breach?.atMs ?? Infinity))
    return 'renew before the lease ends'
  const effect = effectOf(renewal)
  if (effect === 'prolongs') return 'each renewal must be followed by another before the lease ends'
  return effect === 'none'
    ? 'a renewal must move the expiry of the lock'
    : 'a renewal must set a lease that lasts until the next one'
}

/** What the answer to an advisory unlock shows, if the lock stays. */
const unlockHint = (requests: readonly TracedRequest[], { rule }: Ending) => {
  const unlock = requests.findLast(({ body }) => /advisory.unlock/i.test(quotedText(body)))
  const [answer] = /\b(?:true|false)\b/.exec(unlock?.reply ?? '') ?? []
  if (rule !== 'release-frees' || answer === undefined) return undefined
  return answer === 'true'
    ? 'unlock as often as you have locked'
    : 'unlock on the connection that has the lock, with the same key and mode'
}

/** What a lock with a lease lacks if a request has taken it without an expiry. */
const expiryHint = (requests: readonly TracedRequest[], { way }: Ending) =>
  way === 'outlives-lease' &&
  requests.some((one) => effectOf(one) === 'takes' && one.after?.untilMs === Infinity)
    ? 'let the lock expire, by the same request that takes it'
    : undefined

const isGoneWithout = (target: CheckTarget, plan: Plan, option: string): boolean =>
  observe(target, { ...plan, statedOptions: omitted(plan.statedOptions ?? {}, option) }).verdict ===
  'held'

/** A more specific repair than the rule, if the run shows its condition. */
const hintIn = (
  target: CheckTarget,
  plan: Plan,
  ending: Ending,
  requests: readonly TracedRequest[],
) => {
  const { replyHints = [], optionHints = {}, flaw } = target.algorithm.realCode ?? {}
  const last = requests.findLast(({ reply }) => reply !== 'ROLLBACK')
  const [, ofReply] = replyHints.find(([error]) => error.test(last?.reply ?? '')) ?? []
  const [, ofOption] =
    Object.entries(optionHints).find(
      ([option]) =>
        plan.statedOptions?.[option] !== undefined && isGoneWithout(target, plan, option),
    ) ?? []
  const ofFlaw = flaw !== undefined && flaw.rule === ending.rule ? flaw.hint : undefined
  return (
    ofOption ??
    ofReply ??
    unlockHint(requests, ending) ??
    ofFlaw ??
    renewalHint(requests, ending) ??
    expiryHint(requests, ending)
  )
}

const declarationText = ({ isRealCode }: AnyAlgorithm, { declaration }: Breach) =>
  declaration &&
  (isRealCode === true
    ? `If ${declaration.intent}, say so in the module:\nexport const locksim = { ${declaration.inModule} }`
    : `If ${declaration.intent}, say so in the lock:\n${declaration.inModel}`)

/** The evidence of a defect with its rule, or the usual repair of a limit. It tries no repair. */
export const nameAdvice = (target: CheckTarget, plan: Plan, ending: Ending): Advised => {
  const { algorithm, guarantee } = target
  const { breach } = ending
  if (breach === undefined) return { repair: namedRepair(ending) }
  const checkers = checkersFor(algorithm, explainedBy(guarantee))
  const { result, facts, requests } = traceRequests(plan, { algorithm, checkers })
  const { events = [] } = result.verdicts[0]?.witness ?? {}
  const isWait = isLiveness(guarantee)
  const asking =
    events.find(({ kind }) => kind === 'acquiring') ??
    facts.findLast(({ kind, atMs }) => kind === 'acquiring' && atMs <= (breach.atMs ?? Infinity))
  const waiter = isWait ? asking?.node : undefined
  // The end of the run has cut off the last replies.
  const whole = requests.filter(
    (one) => one.reply !== undefined || one.atMs < result.endedAtMs - RACE_MS,
  )
  const setting = [...sharingWords(plan, algorithm), ...clockWords(plan)].map((text) => ({
    atMs: 0,
    text,
  }))
  const groups = decidingRequests(whole, ending, breach, waiter)
  const hint = hintIn(
    target,
    plan,
    ending,
    groups.map(({ volley }) => volley[0]),
  )
  return {
    repair: {
      ...namedRepair(ending, hint),
      ...given({ declaration: declarationText(algorithm, breach) }),
    },
    evidence: [...setting, ...evidenceOf(facts, groups, breach, { events, isWait })],
  }
}

/** A repair, with the evidence if it is that of a defect. */
export type Advised = Required<Pick<Finding, 'repair'>> & Pick<Finding, 'evidence'>

/** The same with a repair that the simulator has tried, if one holds. */
export const advise = (
  target: CheckTarget,
  plan: Plan,
  ending: Ending,
  options?: RepairOptions,
): Advised => {
  const named = nameAdvice(target, plan, ending)
  return { ...named, repair: findRepair(target, plan, ending, { ...options, named: named.repair }) }
}
