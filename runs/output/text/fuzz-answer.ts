/** The answer of a campaign in words, which the brief report and the page share. */

import { isOperation, isPeers, isRealCode } from '#algorithms'
import { countOf } from '#checkers'
import { listOf } from '#sim'
import { isAnswered, isDefectFound } from '../../explain/answer/answer.ts'
import type { Explanation } from '../../explain/answer/answer.ts'
import { isAccepted } from '../../commands/fuzz/fuzz-outcome.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import type { ViolatedGuarantee } from '../../commands/fuzz/fuzz-request.ts'
import { faultsWithoutEffect } from '../../commands/fuzz/whole-coverage.ts'
import { isDefect, LIMITS } from '../../engine/endings/endings.ts'
import { roundedDuration } from '../../engine/plan/fault-words.ts'
import { isTrusted } from '../../engine/plan/loaded.ts'
import { listed } from '../../engine/plan/wrap.ts'
import { EXIT } from '../../engine/run/outcome.ts'
import type { Sign } from '../verdict-signs.ts'
import { incompleteTexts, runsText } from './fuzz-coverage.ts'
import { renewingTexts } from './limits-text.ts'

/** Whether the answer on a campaign is that it found limits and no defect. */
export const hasOnlyLimits = ({ algorithm, answer, stopped }: AnsweredCampaign): boolean => {
  if (isOperation(algorithm)) return false
  const [top] = answer.findings
  // A campaign that ends at the first violation may end before it finds a defect.
  return top !== undefined && isAnswered(top) && !isDefectFound(top) && stopped !== 'found'
}

/** The first line on a lock that has known limitations and no defect. It never gets the sign of a broken one. */
export const limitedHeadline = ({
  algorithm,
  answer,
  accepts,
}: AnsweredCampaign): readonly [Sign, string] => {
  const { name } = algorithm
  const isHeld = answer.exitCode === EXIT.held
  if (isPeers(algorithm))
    return [
      isHeld ? 'good' : 'limited',
      `${name}: no defect found under its assumptions (evidence, not proof).`,
    ]
  return isHeld && answer.findings.some((one) => isAccepted({ accepts }, one))
    ? ['good', `${name}: no defect found, and its known limitations are accepted.`]
    : ['limited', `${name}: no defect found in its code, but such locks have known limitations.`]
}

/** The findings that the brief report shows as counterexamples. */
export const findingsToShow = (result: AnsweredCampaign): readonly ViolatedGuarantee[] => {
  const { algorithm, answer } = result
  if (isOperation(algorithm))
    return answer.findings.filter((one) => !isAccepted(result, one)).slice(0, 1)
  if (hasOnlyLimits(result) || reassuranceOf(result) !== undefined) return []
  return answer.findings.filter((one, index) => index === 0 || isDefectFound(one))
}

/** Why limits give the exit code 1, and how to accept them; nothing if that would not help. */
export const acceptingTexts = (result: AnsweredCampaign): readonly string[] => {
  const { answer, accepts, algorithm, stopped } = result
  const open = answer.findings.filter((one) => one.decides && !isAccepted(result, one))
  const isLimit = ({ ending }: Explanation): boolean =>
    ending !== undefined && !isDefect(ending.name)
  if (answer.exitCode !== EXIT.broken || stopped === 'interrupted' || !open.every(isLimit))
    return []
  const missing = LIMITS.filter((name) => open.some(({ ending }) => ending?.name === name))
  const names = LIMITS.filter((name) => missing.includes(name) || accepts.includes(name))
  const why = `Exit code 1, because of ${accepts.length === 0 ? 'the limitations marked !' : listOf(missing)}. To accept them, add`
  if (isTrusted(algorithm)) return [`${why}:`, `--accept ${names.join(',')}`]
  const place = isRealCode(algorithm) ? 'the export `locksim` of the module' : 'the model'
  return [
    `${why} this to ${place}, or use --accept:`,
    `accepts: [${names.map((name) => `'${name}'`).join(', ')}]`,
  ]
}

/** The note on long work, if it is not among the findings. */
export const longWorkNotes = ({
  algorithm,
  examination,
  answer,
}: AnsweredCampaign): readonly string[] => {
  const { lostAfterMs, firstLeaseMs, renewsAfterMs } = examination.profile ?? {}
  const isTold = answer.findings.some(
    (one) => isDefectFound(one) || one.ending?.name === 'long-work',
  )
  if (typeof lostAfterMs !== 'number' || lostAfterMs === 0 || isTold) return []
  const isPlainLease = renewsAfterMs === undefined && firstLeaseMs !== 0
  const after = roundedDuration(Math.min(lostAfterMs, (isPlainLease && firstLeaseMs) || Infinity))
  const advice = isPlainLease ? 'renew the lease' : 'is that intended?'
  return [
    [
      `note: without any fault, a job of more than ${after} loses the lock (long-work); ${advice}`,
      ...(isPlainLease ? renewingTexts(algorithm) : []),
    ].join('. '),
  ]
}

/**
 * The first line for a lock that protected the data, although it violated guarantees that it does not document: their stories would read
 * as the answer. Undefined for any other result.
 */
export const reassuranceOf = (result: AnsweredCampaign): string | undefined =>
  result.answer.findings.length > 0 && result.answer.hasProtectedData
    ? `${result.algorithm.name}: no defect found, and it protected your data in these runs (evidence, not proof).`
    : undefined

/** The coverage in one sentence. */
export const coverageText = (result: AnsweredCampaign, detail?: string): string => {
  const neverLanded = faultsWithoutEffect(result)
  const stuck = result.neverReleased.runs
  return [
    runsText(result, detail),
    ...(stuck === 0 ? [] : [`a release never returned in ${countOf(stuck, 'run')}`]),
    ...(neverLanded.length === 0 || result.runs === 0
      ? []
      : [`never took effect: ${listed(neverLanded)}`]),
    ...incompleteTexts(result),
  ].join('; ')
}
