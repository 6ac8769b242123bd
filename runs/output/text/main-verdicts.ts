/** The verdicts that come first in a report: mutual exclusion, fencing and liveness, and below them what else explains the exit code. */

import type { Fencing } from '#algorithms'
import { checkers, isAsked, membersOf, titleOf } from '#checkers'
import type { VerdictName } from '#checkers'
import type { RunKind } from '../../engine/plan/run-kinds.ts'
import { isClaimed, isDoubtful } from '../../engine/run/outcome.ts'
import { signed, signOf, VERDICT_WORDS } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { listed } from '../../engine/plan/wrap.ts'
import type { LockFacts } from '../../explain/answer/lock-facts.ts'
import type { UntestedRule } from '../../explain/examine/examined.ts'
import { namedHarm } from '../../explain/story/harm-words.ts'
import { hanging, indented, labelled, pageOf, plainPaint, scrolls } from './style.ts'
import type { Style } from './style.ts'
import { withPeerNames } from '../../engine/plan/peer-names.ts'

/** The verdict on one guarantee, in one run or in many. */
interface JudgedGuarantee {
  readonly guarantee: string
  readonly verdict: VerdictName
  /** Why it is untested or inconclusive, or what the invariant of a model has said, if that is known. */
  readonly why?: string | undefined
  /** For a violation: what to say instead of whether the lock claims it. */
  readonly excuse?: string | undefined
  /** Set if a record accepts the violation. The record does not say whether the assumptions of the lock were met. */
  readonly isRecorded?: boolean
  /** Set if it is violated only by known limitations, or without harm to the data. */
  readonly isLimited?: boolean
  /** Set if peers have violated it under a fault that they do not claim to tolerate. */
  readonly isOutsideAssumptions?: boolean
  /** What the lock assumes, and each violating run has broken. */
  readonly brokenAssumptions?: readonly string[]
  /** For `once`, if it is known: `twice` if any due work was done twice, and otherwise `missed`. */
  readonly dueWork?: 'twice' | 'missed' | undefined
  /** Set if it is violated only because the lock ends its own process, so that nobody may have waited. */
  readonly endsProcess?: boolean
  /** What has violated it, if the report does not say that elsewhere. */
  readonly cause?: string | undefined
}

export interface MainVerdictsInput {
  readonly lock: LockFacts
  /** Those that were checked. */
  readonly verdicts: readonly JudgedGuarantee[]
  /** The violated guarantees that decide the exit code. */
  readonly broken: readonly { readonly guarantee: string }[]
  readonly asked?: string | undefined
  /** What the store checks. */
  readonly fencing: Fencing
  /** Whether the run ended during a pause or a delay, so that a write may still have been to come. */
  readonly hasEndedEarly?: boolean
}

/** A verdict in one sentence. */
export interface VerdictRow {
  readonly sign: Sign
  readonly title: string
  readonly verdict: VerdictName
  readonly text: string
}

/** The main guarantees of each kind, with what it means that they held. Only schedulers offer `once`, and only some models have an `invariant`. */
const MAIN: Readonly<Record<RunKind, Readonly<Record<string, string>>>> = {
  lock: {
    once: 'due work was done exactly once',
    'mutual-exclusion': 'one holder at a time',
    fencing: 'its tokens increased',
    liveness: 'a free lock was granted in time',
    invariant: 'it was true after each step of a server',
  },
  operation: { invariant: 'the data were right after the jobs', progress: 'no job got stuck' },
  protocol: {
    agreement: 'all processes decided alike',
    termination: 'every participant decided once the failures were over',
    blocking: 'no participant had to wait for a repair',
  },
}

/** Whether a guarantee is a main one of some kind, or belongs to one. */
export const isMain = (guarantee: string): boolean =>
  Object.values(MAIN).some((main) => Object.keys(main).some((name) => isAsked(guarantee, name)))

const WORST_FIRST = ['violated', 'inconclusive', 'untested', 'held', 'not offered'] as const

/** A sentence on a lock in the words of a semaphore, a job queue or peers. */
const inOwnWords = ({ permits, isQueue, peers }: LockFacts, text: string): string => {
  if (peers !== undefined)
    return withPeerNames(text)
      .replace('two clients', 'two nodes')
      .replace(
        'it was false after a step of a server',
        `${peers.statesInvariant ? 'it was false, or ' : ''}a handler failed`,
      )
      .replace('of a server', 'of a node')
  if (isQueue === true)
    return text
      .replace(/two clients (?:held the lock|worked)/, 'two workers ran one job')
      .replace('two clients’', 'two workers’')
      .replace('one holder at a time', 'one worker per job at a time')
      .replace('a free lock was granted', 'a waiting job was started')
      .replace('nobody got the lock', 'no worker got a waiting job')
  return permits === undefined
    ? text
    : text
        .replace('two clients', `more than ${permits} clients`)
        .replace('one holder', `at most ${permits} holders`)
}

const STORE_CHECKS: Readonly<Record<Fencing, string>> = {
  off: ', but the store does not check them (see --fencing)',
  compare: ', and the store compares values instead',
  writes: ', and the store accepted no stale write',
  all: ', and the store accepted no stale operation',
}

const invariantFailure = ({ isLimited, excuse, isRecorded }: JudgedGuarantee): string =>
  isLimited === true && excuse === undefined && isRecorded !== true
    ? 'it was false, but only in runs with a known limitation'
    : 'it was false after a step of a server'

/** What happened, as far as it is known. */
const whatHappened = (input: MainVerdictsInput, name: string, worst: JudgedGuarantee) => {
  const { lock, verdicts, fencing } = input
  const { guarantee, verdict, why } = worst
  const checker = checkers.find((one) => one.guarantee === guarantee)
  if (verdict === 'violated') {
    if (name === 'invariant' && lock.kind === 'lock') return why ?? invariantFailure(worst)
    if (lock.allowsMisses === true && worst.dueWork === 'twice') return 'due work was done twice'
    if (worst.endsProcess === true) return 'the lock ended its own process'
    const hadTwoHolders = verdicts.some(
      (one) => one.guarantee === 'exclusion/belief' && one.verdict === 'violated',
    )
    // Otherwise the first client may have crashed or finished, and only its request came late.
    if (guarantee === 'exclusion/effect' && hadTwoHolders) return 'two clients worked at once'
    const isSafe =
      guarantee === 'exclusion/belief' &&
      input.hasEndedEarly !== true &&
      verdicts.some((one) => one.guarantee === 'exclusion/effect' && one.verdict === 'held') &&
      !verdicts.some((one) => one.guarantee === 'lost-update' && one.verdict === 'violated')
    return checker?.violation && `${checker.violation}${isSafe ? ', but the data stayed safe' : ''}`
  }
  if (verdict === 'held') {
    const held = MAIN[lock.kind][name] ?? checker?.summary
    return name === 'fencing' ? `${held}${STORE_CHECKS[fencing]}` : held
  }
  if (name !== 'fencing' || verdict !== 'not offered') return why
  return `the lock issues no tokens${fencing === 'compare' ? STORE_CHECKS.compare : ''}`
}

/** The weaker forms of mutual exclusion that a lock may claim instead. */
const WEAKER: Readonly<Record<string, string>> = {
  'exclusion/validity': 'valid leases never overlap',
  'exclusion/service': 'its servers never grant it twice',
}

/** What the lock claims of a guarantee that it does not claim in full. */
const partlyClaimed = (
  { lock, verdicts }: MainVerdictsInput,
  name: string,
  worst: JudgedGuarantee,
) => {
  const weaker = Object.keys(WEAKER).find(
    (one) => name === 'mutual-exclusion' && isClaimed(lock, one),
  )
  if (weaker === undefined) return undefined
  const isKept =
    worst.verdict === 'violated' &&
    verdicts.some((one) => one.guarantee === weaker && one.verdict === 'held')
  return `the lock ${isKept ? 'kept only its' : 'makes only the'} weaker claim that ${WEAKER[weaker]}`
}

/** What a claimed guarantee lacks, if it was not tested. */
const howToTest = ({ guarantee, verdict, why }: JudgedGuarantee): string => {
  const { offeredBy, testedBy } = checkers.find((one) => one.guarantee === guarantee) ?? {}
  if (verdict === 'not offered' && offeredBy !== undefined) return `; ${offeredBy}`
  return verdict === 'untested' && why === undefined && testedBy !== undefined
    ? `: no run had ${testedBy}`
    : ''
}

const sentenceOn = (
  input: MainVerdictsInput,
  name: string,
  worst: JudgedGuarantee,
  decides: boolean,
): string => {
  const { lock } = input
  const { verdict, excuse } = worst
  const happened = whatHappened(input, name, worst)
  const [word, what] = [VERDICT_WORDS[verdict], happened ? `: ${inOwnWords(lock, happened)}` : '']
  const subject = lock.kind === 'protocol' ? 'the protocol' : 'the lock'
  const claims = membersOf(name).some((one) => isClaimed(lock, one))
  const after = excuse === undefined ? '' : `; ${excuse}`
  if (worst.isRecorded === true) return `${word}${what}`
  if (worst.isOutsideAssumptions === true) return `${word}, but outside its assumptions${what}`
  if (verdict === 'violated' && lock.allowsMisses === true && worst.dueWork === 'missed')
    return `${word}: due work was missed; the lock only claims that none is done twice${after}`
  const { brokenAssumptions: broken = [] } = worst
  if (verdict === 'violated' && claims && broken.length > 0)
    return `${word}, but outside its assumptions${what}; ${subject} assumes that ${broken.join(', and that ')}${after}`
  if (lock.kind === 'operation' || name === 'invariant' || (verdict === 'not offered' && !claims))
    return `${word}${what}${after}`
  if (verdict === 'untested' || verdict === 'inconclusive')
    return `${word}${what}${after}${claims ? howToTest(worst) : ''}`
  // The causes of two holders have a list of their own.
  const cause = worst.cause === undefined || name === 'mutual-exclusion' ? '' : ` (${worst.cause})`
  if (claims)
    return `${word}, ${verdict === 'held' ? `as ${subject} claims` : 'although claimed'}${what}${cause}${after}${howToTest(worst)}`
  const partly = partlyClaimed(input, name, worst)
  if (partly !== undefined) return `${word}${what}; ${partly}${after}`
  if (decides && isAsked(worst.guarantee, input.asked))
    return `${word}${what}; the lock does not claim this guarantee, but you asked for it`
  if (decides && lock.claims.length === 0) return `${word}${what}`
  if (decides)
    return `${word}${what}; ${subject} does not claim this guarantee, but locksim requires it`
  return `${word}, ${verdict === 'held' ? 'though' : 'but'} not claimed${what}${after}`
}

const ENDED_EARLY = 'inconclusive: no violation so far, but the run ended during a fault'

const rowOf = (input: MainVerdictsInput, name: string, title: string): readonly VerdictRow[] => {
  const own = membersOf(name).flatMap((member) =>
    input.verdicts.filter((one) => one.guarantee === member),
  )
  const byVerdict = WORST_FIRST.flatMap((verdict) => own.filter((one) => one.verdict === verdict))
  // A violation without an excuse may be that of a defect.
  const worst =
    byVerdict.find(({ verdict, isLimited }) => verdict === 'violated' && isLimited !== true) ??
    byVerdict[0]
  if (worst === undefined) return []
  if (worst.verdict === 'held' && input.hasEndedEarly === true)
    return [{ sign: 'unsure', title, verdict: 'inconclusive', text: ENDED_EARLY }]
  const decides = input.broken.some(({ guarantee }) => isAsked(guarantee, name))
  const isViolated = worst.verdict === 'violated'
  const sign =
    isViolated && !decides && !worst.excuse && worst.isRecorded !== true
      ? 'aside'
      : isViolated && worst.isLimited
        ? 'limited'
        : signOf(worst, decides)
  return [{ sign, title, verdict: worst.verdict, text: sentenceOn(input, name, worst, decides) }]
}

/** With more violations than this that nobody claims, they share a row. */
const ASIDES_MAX = 1

const sharedRow = (
  rows: readonly VerdictRow[],
  excuse: string | undefined,
): readonly VerdictRow[] =>
  rows.slice(0, 1).map((first) => ({
    ...first,
    title: 'other checks',
    text: `violated, but not claimed: ${listed(rows.map(({ title }) => namedHarm(title)))}${excuse === undefined ? '' : `; ${excuse}`}`,
  }))

/** The main verdicts, and each finer one that is violated, asked for, or untested although it is claimed or required. */
export const verdictRows = (input: MainVerdictsInput): readonly VerdictRow[] => {
  const { lock, verdicts, broken, asked } = input
  // Peers without an invariant of their own have a verdict on it, because their handlers must not fail.
  const isNeedless = ({ guarantee, verdict }: JudgedGuarantee): boolean =>
    guarantee === 'invariant'
      ? lock.peers?.statesInvariant === false && verdict !== 'violated'
      : (guarantee === 'once' && verdict === 'not offered') ||
        (guarantee === 'blocking' && verdict === 'untested' && !isClaimed(lock, guarantee))
  const isChecked = (name: string): boolean =>
    verdicts.some((one) => one.guarantee === name && !isNeedless(one))
  const main = Object.keys(MAIN[lock.kind]).filter((name) => membersOf(name).every(isChecked))
  const finer = verdicts
    .filter(({ guarantee }) => !main.some((name) => isAsked(guarantee, name)))
    .filter((one) => one.guarantee !== 'invariant' || !isNeedless(one) || asked === one.guarantee)
    .filter(
      (one) =>
        one.verdict === 'violated' ||
        isAsked(one.guarantee, asked) ||
        (one.verdict !== 'held' &&
          (isClaimed(lock, one.guarantee) || isDoubtful(lock, one, asked))),
    )
  const rowsOf = (some: readonly JudgedGuarantee[]) =>
    some.flatMap(({ guarantee }) => rowOf(input, guarantee, guarantee))
  const unclaimed = finer.filter(
    ({ guarantee, verdict }) =>
      verdict === 'violated' &&
      !isClaimed(lock, guarantee) &&
      !broken.some((one) => one.guarantee === guarantee),
  )
  const asides = unclaimed.filter(({ excuse }) => excuse === unclaimed[0]?.excuse)
  return [
    ...main.flatMap((name) => rowOf(input, name, titleOf(name))),
    ...rowsOf(finer.filter((one) => !asides.includes(one))),
    ...(asides.length > ASIDES_MAX ? sharedRow(rowsOf(asides), asides[0]?.excuse) : rowsOf(asides)),
  ]
}

/** The rows for what could not be tested, which stand below the verdicts. */
export const untestedRows = (rules: readonly UntestedRule[]): readonly VerdictRow[] =>
  rules.map(({ name, title, verdict, why }) => ({
    sign: signOf({ guarantee: name, verdict }, verdict === 'untested'),
    title,
    verdict,
    text: `${VERDICT_WORDS[verdict]}: ${why}`,
  }))

const TITLE_COLUMNS = 18

/** On a narrower page, the sentence stands below the name. */
const WIDE_COLUMNS = 60

export const verdictRowLines = (rows: readonly VerdictRow[], style: Style): readonly string[] => {
  const columns = Math.max(TITLE_COLUMNS, ...rows.map(({ title }) => title.length + 1))
  return rows.flatMap(({ sign, title, text }) => {
    const head = `${signed(sign, style)} ${style.paint.strong(title)}`
    return style.columns < WIDE_COLUMNS
      ? [head, ...indented(4, text, style)]
      : hanging(`${head}${' '.repeat(columns - title.length)}`, text, style)
  })
}

const MARKS = [
  ['limited', 'is a violation that was not traced to a defect in the code'],
  ['aside', 'is a violation that does not affect the exit code'],
] as const

/** The legend of those signs in the rows that do not explain themselves. */
export const markLines = (rows: readonly VerdictRow[], style: Style): readonly string[] => {
  const plain = { ...style, paint: plainPaint }
  const texts = MARKS.filter(([sign]) => rows.some((row) => row.sign === sign)).map(
    ([sign, meaning]) => `${signed(sign, plain)}\u00A0${meaning}`,
  )
  return texts.length === 0 ? [] : labelled('marks:', texts.join('; '), style, style.paint.dim)
}

const RECAP_ROWS = 3

/** A page that begins with these verdicts. If they scroll out of the terminal, they are repeated in brief before its last line. */
export const withRecap = (page: string, rows: readonly VerdictRow[], style: Style): string => {
  if (!scrolls(page, style)) return page
  const brief = rows
    .slice(0, RECAP_ROWS)
    .map(({ title, verdict }) => `${title} ${VERDICT_WORDS[verdict]}`)
  const lines = page.trimEnd().split('\n')
  return pageOf(
    lines.toSpliced(
      -1,
      0,
      ...indented(0, `In short: ${listed(brief)}.`, style, style.paint.strong),
    ),
  )
}
