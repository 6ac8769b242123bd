/** The TTL that pauses of some length need, in words. */

import { countOf, inMs } from '#checkers'
import { LATENCY_MS, pauseVerdict } from '../../commands/limit/pause-answer.ts'
import type {
  PauseAnswer,
  PauseFinding,
  TriedTtl,
  TtlAnswer,
} from '../../commands/limit/pause-answer.ts'
import { spokenDuration } from '../../engine/plan/fault-words.ts'
import {
  calmReason,
  fuzzText,
  givenUpText,
  heldText,
  pauseNoun,
  pauseWords,
  settingText,
  storeText,
  triedText,
  whenText,
} from './limit-text.ts'
import type { LimitWords } from './limit-text.ts'
import { jobPauseWords } from './job-pause-words.ts'

type Outcome<Name> = Extract<TtlAnswer, { readonly outcome: Name }>

const settingsOf = ({ settings }: TriedTtl): readonly string[] =>
  Object.entries(settings).map((setting) => setting.join('='))

const askedText = (answer: PauseAnswer): string =>
  `for ${pauseNoun(answer)}s of ${spokenDuration(answer.finding.longestMs)}`

/** What breaks the lock with one setting: `a pause of 1,999 ms breaks it (lease 10 s, 20 s of work)`. */
const breaksText = (answer: PauseAnswer, finding: PauseFinding): string | undefined => {
  const { shortest } = finding
  if (shortest === undefined) return undefined
  const noun = pauseNoun(answer)
  const what =
    shortest.ms === 0
      ? `it breaks without a ${noun}`
      : `a ${noun} of ${inMs(shortest.ms)} breaks it`
  return `${what} ${settingText(answer, finding)}`
}

/** The same with the settings that the lock has today. */
const currentText = (answer: PauseAnswer): string | undefined => {
  const text = breaksText(answer, answer.finding)
  return text && `with the current TTL, ${text}`
}

const lessText = (answer: PauseAnswer, less: TriedTtl | undefined): string => {
  const { name } = answer
  if (less === undefined) return `no shorter TTL in whole seconds is possible for ${name}`
  const { shortest, longestMs, untested } = less.finding
  const [ttl, ...others] = settingsOf(less)
  if (shortest === undefined || shortest.ms > longestMs) return `with ${ttl}, ${untested}`
  const noun = pauseNoun(answer)
  const what =
    shortest.ms === 0
      ? `${name} breaks without a ${noun}`
      : `a ${noun} of ${inMs(shortest.ms)} breaks ${name}`
  return `a shorter TTL is not enough: with ${[ttl, ...others].join(' and ')}, ${what}`
}

const suggestedText = (answer: PauseAnswer, { finding }: TriedTtl): string | undefined => {
  const text = breaksText(answer, finding)
  return text && `with the suggested TTL, ${text}`
}

const foundWords = (answer: PauseAnswer, { enough, less }: Outcome<'found'>): LimitWords => ({
  sign: 'good',
  headline: `${askedText(answer)}: use ${settingsOf(enough)
    .map((setting) => `--set ${setting}`)
    .join(' ')}`,
  lines: {
    old: currentText(answer),
    new: suggestedText(answer, enough),
    why: lessText(answer, less),
    store: storeText(answer),
    tried: `${countOf(answer.runs, 'run')}; each message takes ${inMs(LATENCY_MS)}, so leave a margin`,
  },
})

const ROUND_MS = 100

const calculatedWords = (
  answer: PauseAnswer,
  { ttlMs, renewalMs }: Outcome<'calculated'>,
): LimitWords => {
  const { name, finding } = answer
  // Without the time that the answer to a renewal takes.
  const everyMs = ROUND_MS * Math.round((renewalMs ?? 0) / ROUND_MS)
  const interval = everyMs === 0 ? '' : `, if it still renews every ${spokenDuration(everyMs)}`
  const where = finding.shortest?.renewedLeaseMs === undefined ? '' : ' in each renewal'
  const calculated = `a TTL of ${spokenDuration(ttlMs)}${where}${interval} (calculated, not run)`
  const now = currentText(answer)
  const tried = triedText(answer)
  if (pauseVerdict(finding) === 'held') {
    const headline = `${askedText(answer)}: the TTL of ${name} is long enough`
    const note = ttlMs < finding.leaseMs ? `${calculated} would also be enough` : undefined
    return { sign: 'good', headline, lines: { now, note, tried } }
  }
  const next = 'set this TTL in the code, and run this command again'
  return {
    sign: 'unsure',
    headline: `${askedText(answer)}: ${calculated}`,
    lines: { now, tried, next },
  }
}

const whyNoneHelps = (answer: PauseAnswer, finding: PauseFinding): string | undefined => {
  const { shortest, leaseMs, renews } = finding
  if (leaseMs === Infinity) return 'it has no lease'
  if (shortest === undefined) return undefined
  if (shortest.how === 'other' || shortest.ms === 0) return calmReason(finding, shortest)
  if (shortest.how === 'cut-short') return 'the servers end its lease before the TTL is over'
  return givenUpText(answer, shortest) ?? (renews ? 'it renews its lease too late' : undefined)
}

const noneHelpsWords = (answer: PauseAnswer, { longest }: Outcome<'none-helps'>): LimitWords => {
  const finding = longest?.finding ?? answer.finding
  const { shortest } = finding
  const setting = longest === undefined ? '' : `with ${settingsOf(longest).join(', ')} `
  return {
    sign: 'unsafe',
    headline: `${askedText(answer)}: no TTL helps ${answer.name}`,
    lines: {
      why: whyNoneHelps(answer, finding),
      still: `${setting}${breaksText(answer, finding)}`,
      when: shortest?.action && whenText(finding, shortest),
      store: storeText(answer),
    },
    shown: shortest,
  }
}

/** The answer on the TTL. */
const ttlWords = (answer: PauseAnswer, ttl: TtlAnswer): LimitWords => {
  switch (ttl.outcome) {
    case 'found':
      return foundWords(answer, ttl)
    case 'calculated':
      return calculatedWords(answer, ttl)
    case 'none-helps':
      return noneHelpsWords(answer, ttl)
    case 'nothing-to-set': {
      const reason =
        answer.finding.leaseMs === Infinity ? `, because ${answer.name} has no lease` : ''
      const { but, store, tried } = pauseWords(answer).lines
      return {
        sign: 'good',
        headline: `${askedText(answer)}: nothing to set${reason}`,
        lines: { now: heldText(answer), but, store, tried, more: fuzzText(answer) },
      }
    }
    case 'untested':
      return {
        sign: 'unsure',
        headline: `${askedText(answer)}: no TTL of ${answer.name} was tested, because ${ttl.why}`,
        lines: { now: currentText(answer), tried: triedText(answer) },
      }
  }
}

/** The answer to the question that was asked. */
export const limitWords = (answer: PauseAnswer): LimitWords => {
  if (answer.operation !== undefined) return jobPauseWords(answer, answer.operation)
  return answer.ttl === undefined ? pauseWords(answer) : ttlWords(answer, answer.ttl)
}
