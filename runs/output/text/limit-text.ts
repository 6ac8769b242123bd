/** The shortest pause that breaks a lock, as text. */

import { countOf, inMs } from '#checkers'
import { LATENCY_MS, pauseVerdict } from '../../commands/limit/pause-answer.ts'
import type { BreakingPause, PauseAnswer, PauseFinding } from '../../commands/limit/pause-answer.ts'
import { spokenDuration } from '../../engine/plan/fault-words.ts'
import { commandLine, planCommand } from '../../engine/plan/repeat.ts'
import { statement } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { hanging, pageOf, printable } from './style.ts'
import type { Style } from './style.ts'
import { withUnbrokenTimes } from '../../engine/plan/time-words.ts'

/** An answer in words. */
export interface LimitWords {
  readonly sign: Sign
  readonly headline: string
  /** Sentences by their label, in order; undefined ones are left out. */
  readonly lines: Readonly<Record<string, string | undefined>>
  /** The run to show. */
  readonly shown?: BreakingPause | undefined
}

/** The fault in a sentence. */
export const pauseNoun = ({ kind }: PauseAnswer): string =>
  kind === 'suspend' ? 'suspension' : 'pause'

/** What the answer depends on: `(lease 10 s, 100 ms of work)`. */
export const settingText = (
  { careful }: PauseAnswer,
  { leaseMs, workMs, shortest }: PauseFinding,
): string => {
  const { renewedLeaseMs } = shortest ?? {}
  const renewed =
    renewedLeaseMs === undefined ? '' : `, ${spokenDuration(renewedLeaseMs)} after a renewal`
  const lease = leaseMs === Infinity ? 'no lease' : `lease ${spokenDuration(leaseMs)}`
  const clients = shortest?.plan.clients ?? 2
  return `(${lease}${renewed}, ${careful ? 'up to ' : ''}${spokenDuration(workMs)} of work${clients > 2 ? `, ${clients} clients` : ''})`
}

/** Why a lock breaks without a pause. */
export const calmReason = (
  { leaseMs, renews, workMs }: PauseFinding,
  { how }: BreakingPause,
): string => {
  if (how === 'other') return 'a client gets the lock while another one has it'
  if (renews) return 'the lease expires before it is renewed'
  return workMs >= leaseMs
    ? 'the work takes longer than the lease'
    : 'the lease expires before the work ends'
}

/** The reason, if a pause breaks a lock although it ends within the lease. */
export const givenUpText = (
  answer: PauseAnswer,
  { ms, how, told }: BreakingPause,
): string | undefined =>
  how === 'given-up'
    ? `after a ${pauseNoun(answer)} of ${inMs(ms)}, client-1 gives up renewing its lease${told === undefined ? '' : `: ${told}`}`
    : undefined

/** When the pause begins, and its harm. */
export const whenText = (finding: PauseFinding, { action, harm, plan }: BreakingPause): string => {
  const { workMs } = plan.workload
  const work = workMs === finding.workMs ? '' : `with ${inMs(workMs)} of work, `
  return `${work}right before client-1 ${action}; then ${harm}`
}

/** How much was run. */
export const triedText = ({ finding, runs }: PauseAnswer): string =>
  `${countOf(runs, 'run')}, pausing the client at ${countOf(finding.moments, 'point')} of its code; each message takes ${inMs(LATENCY_MS)}`

const STORE_CHECKS = {
  off: undefined,
  writes: 'checks the tokens of writes',
  all: 'checks the tokens of reads and writes',
  compare: 'refuses a write if the value has changed since it was read',
} as const

/** What the store checks, if anything. */
export const storeText = ({ fencing }: PauseAnswer): string | undefined =>
  STORE_CHECKS[fencing] && `${STORE_CHECKS[fencing]} (--fencing ${fencing})`

/** The command for what `limit` does not try. */
export const fuzzText = ({ reference }: PauseAnswer): string =>
  `for other faults: ${commandLine(['fuzz', reference])}`

/** The first line for a lock that no pause of the asked length breaks. */
export const heldText = (answer: PauseAnswer): string => {
  const { name, finding } = answer
  return `no ${pauseNoun(answer)} up to ${spokenDuration(finding.longestMs)} breaks ${name} ${settingText(answer, finding)}`
}

/** The answer if this pause breaks the lock. */
export const violatedWords = (answer: PauseAnswer, shortest: BreakingPause): LimitWords => {
  const { name, finding } = answer
  const [noun, setting, store] = [
    pauseNoun(answer),
    settingText(answer, finding),
    storeText(answer),
  ]
  if (shortest.ms === 0) {
    const why = `${calmReason(finding, shortest)}; then ${shortest.harm}`
    const headline = `${name} breaks without a ${noun} ${setting}`
    return { sign: 'unsafe', headline, lines: { why, store }, shown: shortest }
  }
  return {
    sign: 'unsafe',
    headline: `a ${noun} of ${inMs(shortest.ms)} breaks ${name} ${setting}`,
    lines: {
      when: whenText(finding, shortest),
      why: givenUpText(answer, shortest),
      store,
      tried:
        finding.untested === undefined
          ? `no shorter ${noun} broke it in ${triedText(answer)}`
          : undefined,
      note: finding.untested && `a shorter ${noun} may break it too: ${finding.untested}`,
    },
    shown: shortest,
  }
}

/** The answer on the shortest pause. */
export const pauseWords = (answer: PauseAnswer): LimitWords => {
  const { name, finding } = answer
  const { shortest, untested } = finding
  const verdict = pauseVerdict(finding)
  if (verdict === 'violated' && shortest !== undefined) return violatedWords(answer, shortest)
  const tried = triedText(answer)
  if (verdict === 'untested') {
    const headline = `${name} is untested: ${untested} ${settingText(answer, finding)}`
    return { sign: 'unsure', headline, lines: { tried } }
  }
  return {
    sign: 'good',
    headline: heldText(answer),
    lines: {
      but: shortest && `a ${pauseNoun(answer)} of ${inMs(shortest.ms)} does`,
      store: storeText(answer),
      tried,
      more: fuzzText(answer),
    },
  }
}

const LABEL_COLUMNS = 7

/** Keeps each time with its unit, and each option with its value, in one line. */
const unbroken = (text: string): string =>
  withUnbrokenTimes(text).replaceAll(/(?<=--set|--fencing) /g, '\u00A0')

/** The page for an answer. */
export const limitText = (
  { sign, headline, lines, shown }: LimitWords,
  warnings: readonly string[],
  style: Style,
): string => {
  const label = (name: string): string => style.paint.dim(`${name}:`.padEnd(LABEL_COLUMNS))
  return pageOf([
    ...statement(sign, unbroken(headline), style),
    ...Object.entries(lines).flatMap(([name, text]) =>
      text === undefined ? [] : hanging(label(name), unbroken(text), style),
    ),
    ...warnings.flatMap((text) => statement('unsure', text, style)),
    ...(shown === undefined ? [] : [`${label('again')}${printable(planCommand(shown.plan))}`]),
  ])
}
