/** The shortest pause that makes the invariant of an operation fail, in words. */

import { countOf, inMs, numeral } from '#checkers'
import { FORGETS_UNKNOWN } from '../../engine/endings/job-endings.ts'
import { LATENCY_MS, pauseVerdict } from '../../commands/limit/pause-answer.ts'
import type {
  BreakingPause,
  PauseAnswer,
  PausedJob,
  PausedOperation,
} from '../../commands/limit/pause-answer.ts'
import { spokenDuration } from '../../engine/plan/fault-words.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { pauseNoun } from './limit-text.ts'
import type { LimitWords } from './limit-text.ts'

const leaseText = ({ finding: { leaseMs } }: PauseAnswer): string =>
  leaseMs === Infinity ? 'no lease is known' : `lease ${spokenDuration(leaseMs)}`

const effortText = ({ finding, runs }: PauseAnswer, { clients }: PausedOperation): string =>
  `${countOf(runs, 'run')} with up to ${clients} jobs at once, pausing at ${countOf(finding.moments, 'point')} of the code; each message takes ${inMs(LATENCY_MS)}`

const momentText = ({ job, request, to, isSent }: PausedJob): string =>
  `right ${isSent ? 'after' : 'before'} job ${job} sends to ${to}: ${request}`

const failureText = (answer: PauseAnswer, { ms, how, plan }: BreakingPause): string => {
  const [subject, noun] = [`the invariant of ${answer.name}`, pauseNoun(answer)]
  const clients = countOf(plan.clients, 'client')
  if (ms === 0) return `${subject} fails without a ${noun} (${clients})`
  return how === 'race'
    ? `${subject} fails with nearly no ${noun}: ${inMs(ms)} is enough (${clients})`
    : `a ${noun} of ${inMs(ms)} makes ${subject} fail (${leaseText(answer)}, ${clients})`
}

const failedWords = (
  answer: PauseAnswer,
  operation: PausedOperation,
  shown: BreakingPause,
): LimitWords => {
  const [first, second] = operation.paused
  const { untested } = answer.finding
  const [noun, failure] = [pauseNoun(answer), failureText(answer, shown)]
  const ofRace = { more: `for the cause and a fix: ${commandLine(['fuzz', answer.reference])}` }
  const ofLongPause = {
    tried:
      untested === undefined
        ? `no shorter ${noun} made it fail in ${effortText(answer, operation)}`
        : undefined,
    but: untested && `a shorter ${noun} may make it fail too: ${untested}`,
    note: operation.acceptsLate
      ? 'the module accepts this (late), so fuzz does not fail for it'
      : undefined,
  }
  return {
    sign: 'unsafe',
    headline: operation.forgetsUnknown ? `${FORGETS_UNKNOWN}; ${failure}` : failure,
    lines: {
      when: first && momentText(first),
      and: second && `it needs a second ${noun}, here of ${inMs(second.ms)}, ${momentText(second)}`,
      error: shown.harm,
      ...(shown.how === 'race' ? ofRace : ofLongPause),
    },
    shown,
  }
}

export const jobPauseWords = (answer: PauseAnswer, operation: PausedOperation): LimitWords => {
  const { name, reference, finding } = answer
  const { shortest, untested, longestMs } = finding
  const verdict = pauseVerdict(finding)
  if (verdict === 'violated' && shortest !== undefined)
    return failedWords(answer, operation, shortest)
  const noun = pauseNoun(answer)
  const lines = {
    but: shortest && `a ${noun} of ${inMs(shortest.ms)} makes it fail`,
    tried: effortText(answer, operation),
    jobs: `${numeral(operation.returned)} of ${numeral(operation.jobs)} returned`,
    more: `for other faults, and for progress: ${commandLine(['fuzz', reference])}`,
  }
  if (verdict === 'untested')
    return { sign: 'unsure', headline: `${name} is untested: ${untested}`, lines }
  const headline = `no ${noun} up to ${spokenDuration(longestMs)} made the invariant of ${name} fail (${leaseText(answer)})`
  return { sign: 'good', headline, lines }
}
