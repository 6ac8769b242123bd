/** The report of a campaign: what was violated, the story of the most important counterexample, and the coverage. */

import type { AnyAlgorithm, Fencing } from '#algorithms'
import { isOperation } from '#algorithms'
import { countOf, numeral } from '#checkers'
import { isAnswered, isDefectFound } from '../../explain/answer/answer.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import { isAccepted, isViolation } from '../../commands/fuzz/fuzz-outcome.ts'
import { isDefect, isMiss } from '../../engine/endings/endings.ts'
import type { EndingName } from '../../engine/endings/endings.ts'
import type { ViolatedGuarantee } from '../../commands/fuzz/fuzz-request.ts'
import {
  faultsWithoutEffect,
  wholeFaults,
  wholeVerdicts,
} from '../../commands/fuzz/whole-coverage.ts'
import { omitted } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { withStatedText } from '../../engine/plan/service-options.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import { isScripted } from '../../engine/plan/work.ts'
import {
  aboutOf,
  gapBehind,
  signed,
  signLegend,
  signOfOutcome,
  statement,
} from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { conditionLines } from './answer-text.ts'
import { conclusion, conclusionText } from './conclusion.ts'
import { evictionNotes } from './eviction-note.ts'
import type { ConclusionInput } from './conclusion.ts'
import { profileLines } from './profile-text.ts'
import { commandAfter, hanging, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'
import { coveredRows } from './operation-text.ts'
import { listed } from '../../engine/plan/wrap.ts'
import { decides } from '../../engine/run/outcome.ts'
import { lockFactsOf } from '../../explain/answer/lock-facts.ts'
import type { ShownFailure } from './counterexample-text.ts'
import {
  counterexampleLines,
  furtherLines,
  noteLines,
  signOfFailure,
} from './counterexample-text.ts'
import type { VerdictRow } from './main-verdicts.ts'
import { isMain, untestedRows, verdictRowLines, verdictRows } from './main-verdicts.ts'
import { searchTexts } from './search-text.ts'
import { explorationLines } from './exploration-text.ts'

export interface FuzzReportInput {
  readonly result: AnsweredCampaign
  /** The lock as the user named it. */
  readonly reference: string
  /** Options of the command that affect the runs, e.g. `['--faults', 'pause']`. */
  readonly options: readonly string[]
  /** The findings that the report shows as counterexamples, in its order. */
  readonly failures: ReadonlyMap<ViolatedGuarantee, ShownFailure>
  /** What the store checks. */
  readonly fencing: Fencing
  /** The folder of the documentation, e.g. `docs/`. */
  readonly docs: string
  /** The plans of the first run in which the code of the lock failed, and of the first whose release never returned. */
  readonly failedPlan: Plan | undefined
  readonly stuckPlan: Plan | undefined
  /** That of the first in which it ended a process. */
  readonly endedPlan: Plan | undefined
  /** The page of the campaign, if one was written. */
  readonly index?: string | undefined
}

const share = (part: number, whole: number): string =>
  whole === 0 ? '0 %' : `${Math.round((part / whole) * 100)} %`

export const signOfFound = (one: ViolatedGuarantee): Sign => signOfFailure(one, one.decides)

const planLine = (reference: string, plan: Plan): string =>
  commandLine(['run', reference, '--plan', JSON.stringify(sparsePlan(plan))])

/** In how many runs its guarantee was violated. */
export const oftenText = (
  { runs, examination }: Pick<AnsweredCampaign, 'runs' | 'examination'>,
  one: ViolatedGuarantee,
): string => {
  const systematic = examination.verdicts?.[one.guarantee]?.violated ?? 0
  const parts = [
    ...(systematic === 0
      ? []
      : [`in ${numeral(systematic)} of ${countOf(examination.runs, 'systematic run')}`]),
    ...(one.runs === 0
      ? []
      : [
          `in ${numeral(one.runs)} of ${countOf(runs, 'random run')}, first in run ${numeral(one.firstAtRun)}`,
        ]),
  ]
  return parts.join(', and ') || 'in a systematic run'
}

/** The names by which JSON, records and the reference know a finding, and how often its guarantee was violated. */
const detailsOf = (result: AnsweredCampaign, one: ViolatedGuarantee): string => {
  const { name, rule, breach } = one.ending ?? {}
  const ofDefect = breach && `The defect ${name} breaks the rule ${rule}: ${breach.demand}. `
  return `${ofDefect ?? ''}${one.guarantee} was violated ${oftenText(result, one)}.`
}

const groupIn = (algorithm: AnyAlgorithm, one: ViolatedGuarantee): string => {
  if (!isAnswered(one) || isOperation(algorithm)) return 'violated guarantees'
  if (!isViolation(one)) return 'faults that it does not claim to tolerate'
  return isDefect(one.ending.name) ? 'defects of this lock' : 'known limitations of such locks'
}

/** What tells the defects of a report apart: one mistake can violate several guarantees. */
const mistakeOf = ({ ending, repair }: ShownFailure): string | undefined => {
  const { path, firstLine } = repair?.frames?.at(-1) ?? {}
  return ending?.breach && [ending.way, ending.rule, ending.breach.stage, path, firstLine].join()
}

/** Whether a finding without advice of its own only shows a defect again that the report has told. */
const isRepeated = ({ failures }: FuzzReportInput, one: ViolatedGuarantee, failure: ShownFailure) =>
  !isAnswered(one) &&
  mistakeOf(failure) !== undefined &&
  [...failures].some(
    ([other, shown]) => isDefectFound(other) && mistakeOf(shown) === mistakeOf(failure),
  )

/** Everything that was violated: the defects, the known limitations, and other guarantees. */
const allFoundText = (input: FuzzReportInput, style: Style): string[] => {
  const { result, failures, docs } = input
  const linesOf = (one: ViolatedGuarantee, failure: ShownFailure): readonly string[] => {
    const sign = signOfFound(one)
    const notes = isViolation(one) ? noteLines(detailsOf(result, one), style) : []
    if (!isRepeated(input, one, failure))
      return counterexampleLines(failure, { docs, sign, notes }, style)
    const text = `The defect ${failure.ending?.name}, which is shown above, also violates ${one.guarantee}.`
    return [
      ...statement(sign, text, style),
      ...noteLines(`${one.guarantee} was violated ${oftenText(result, one)}.`, style),
      ...commandAfter('html:', failure.html, style),
      ...commandAfter('show:', failure.command, style),
    ]
  }
  const groupOf = (one: ViolatedGuarantee): string => groupIn(result.algorithm, one)
  return [...new Set(result.answer.findings.map(groupOf))].flatMap((group) => [
    '',
    style.paint.strong(group),
    ...[...failures]
      .filter(([one]) => groupOf(one) === group)
      .flatMap(([one, failure]) => ['', ...linesOf(one, failure)]),
  ])
}

const faultsText = (result: AnsweredCampaign): string => {
  const each = [...wholeFaults(result)].map(([kind, count]) => `${kind} ${numeral(count)}`)
  return each.length === 0 ? 'no fault took effect' : `faults that took effect: ${listed(each)}`
}

const heldText = (result: AnsweredCampaign): readonly string[] => {
  const held = wholeVerdicts(result).flatMap(({ guarantee, verdict, held: runs }) =>
    verdict === 'held' ? `${guarantee} in ${numeral(runs)}` : [],
  )
  return held.length === 0
    ? []
    : [`held in every run that tested it (evidence, not proof): ${listed(held)}`]
}

/** Why a violation does not fail the campaign, although it is claimed or required. */
const excuseFor = (result: AnsweredCampaign, guarantee: string): string | undefined => {
  const { algorithm, asked, answer } = result
  if (
    !decides(algorithm, guarantee, asked) ||
    answer.broken.some((one) => one.guarantee === guarantee)
  )
    return undefined
  const own = answer.findings.filter((one) => one.guarantee === guarantee && isViolation(one))
  if (own.length > 0 && own.every((one) => isAccepted(result, one)))
    return 'it is caused by limitations that you accept'
  return result.stopped === 'found'
    ? 'the search stopped early, so the cause was not analysed'
    : 'only in systematic runs that do not count for the exit code, such as very long jobs'
}

/** What has violated a guarantee that no defect violates, because the brief report shows no counterexample for it. */
const causeOfRow = (
  { causes, answer }: AnsweredCampaign,
  guarantee: string,
): string | undefined => {
  const { endings = [] } = causes?.[guarantee] ?? {}
  const [top] = answer.findings
  const found = answer.findings.find((one) => one.guarantee === guarantee)
  if (found === undefined || found === top || endings.some(isDefect)) return undefined
  if (endings.length > 0) return `known limitation: ${listed(endings)}`
  const { faults = [], clocks = {} } = found.counterexample.plan
  const kinds = [...faults.map(({ kind }) => kind), ...Object.keys(clocks).map(() => 'clock')]
  const needs = kinds.length === 0 ? 'no fault is needed' : `faults: ${listed([...new Set(kinds)])}`
  return `${needs}; see --full`
}

const isOnlyExit = (
  { answer }: AnsweredCampaign,
  guarantee: string,
  endings: readonly EndingName[],
): boolean => {
  const found = answer.findings.filter((one) => one.guarantee === guarantee)
  const names = [...endings, ...found.map(({ ending }) => ending?.name)]
  return names.length > 0 && names.every((name) => name === 'ends-process')
}

/** A campaign that has ended at its first find knows only the ending of that. */
const dueWorkOf = ({ answer }: AnsweredCampaign, endings: readonly EndingName[]) => {
  const found = answer.findings.flatMap(
    (one) => (one.guarantee === 'once' && one.ending?.name) || [],
  )
  const all = [...endings, ...found]
  if (all.includes('runs-twice') || all.includes('repeated')) return 'twice'
  return all.length > 0 && all.every(isMiss) ? 'missed' : undefined
}

export const verdictRowsOfCampaign = ({
  result,
  fencing,
}: FuzzReportInput): readonly VerdictRow[] => {
  const { algorithm, answer, asked, stopped } = result
  const isLimited =
    !isOperation(algorithm) &&
    !answer.findings.some(isDefectFound) &&
    answer.findings.some(isAnswered) &&
    stopped !== 'found'
  const rows = verdictRows({
    lock: lockFactsOf(algorithm),
    verdicts: wholeVerdicts(result)
      // A search that ends at its first find has not come to the finer guarantees.
      .filter(
        ({ verdict, guarantee }) =>
          stopped !== 'found' || verdict !== 'untested' || isMain(guarantee),
      )
      .map(({ guarantee, verdict }) => {
        // A run that the lock's own code has ended could have violated anything.
        if (verdict === 'held' && result.mishapCount > 0) {
          const why = `its own code failed in ${countOf(result.mishapCount, 'run')}`
          return { guarantee, verdict: 'inconclusive' as const, why }
        }
        const isUnended = result.examination.sweep?.unended ?? result.coverage.firstUnended
        if (verdict === 'held' && guarantee === 'invariant' && isUnended)
          return { guarantee, verdict: 'inconclusive' as const, why: 'it did not always end' }
        const excuse = verdict === 'violated' ? excuseFor(result, guarantee) : undefined
        const { brokenAssumptions = [], endings = [] } = result.causes?.[guarantee] ?? {}
        return {
          guarantee,
          verdict,
          excuse,
          isLimited: isLimited || excuse !== undefined,
          brokenAssumptions,
          dueWork: guarantee === 'once' ? dueWorkOf(result, endings) : undefined,
          endsProcess: isOnlyExit(result, guarantee, endings),
          cause: causeOfRow(result, guarantee),
        }
      }),
    broken: answer.broken,
    asked,
    fencing,
  })
  return [...rows, ...untestedRows(result.examination.untestedRules ?? [])]
}

const STOPPED = {
  runs: '',
  time: ' until the time was up',
  found: ' until a violation was found',
  interrupted: ' until interrupted',
  mishaps: '; stopped after three runs in which its own code failed',
} as const

/** How many runs there were, why they ended, and in how many of them clients competed. */
export const runsText = (
  { runs, examination, answer, coverage, stopped }: AnsweredCampaign,
  detail?: string,
): string => {
  const fixed = countOf(examination.runs, 'systematic run')
  const end = `${withStatedText(answer.assumed.service)}${STOPPED[stopped]}`
  if (runs === 0 && examination.runs > 0) return `${fixed}${end}`
  const all =
    examination.runs === 0 ? countOf(runs, 'run') : `${fixed} and ${countOf(runs, 'random run')}`
  if (detail !== undefined) return `${all}${end}; ${detail}`
  return coverage.verdicts.agreement
    ? `${all}${end}`
    : `${all}${end} (${share(coverage.contended, runs)} with competing clients)`
}

/** That the code of the lock ended its own process: no guarantee covers it, but the job is gone. */
export const endedText = (
  result: AnsweredCampaign,
  { isBrief = false } = {},
): string | undefined => {
  const { first, runs } = result.processEnded
  const message = first?.message ?? result.examination.profile?.endsProcess
  if (typeof message !== 'string') return undefined
  const reason = first?.reason ?? message
  const where =
    first === undefined
      ? 'a systematic run'
      : `${numeral(runs)} of ${countOf(result.runs, 'random run')}`
  // Several clients report a broken connection with the same error.
  const hints =
    result.algorithm.realCode?.notes.errorHints?.filter(([error]) => error.test(reason)) ?? []
  // The class of an error says enough, unless it is a plain `Error`.
  const why = isBrief ? reason.replace(/^(\w+Error): .*/s, '$1') : message
  return `its own code ended a process in ${where}: ${why}${hints.map(([, hint]) => ` (${hint})`).join('')}`
}

/** The command that repeats the first such run, if there is one. */
export const endedCommands = (
  { reference, endedPlan }: FuzzReportInput,
  lead = '    ',
): readonly string[] =>
  endedPlan === undefined ? [] : [`${lead}${planLine(reference, endedPlan)}`]

/** That note on one screen: its reason, also with its run, or also with its command. */
export const endedLines = (
  input: FuzzReportInput,
  style: Style,
  shown: 'reason' | 'run' | 'command',
): readonly string[] => {
  // Its counterexample says more.
  if (input.result.answer.findings.some(({ ending }) => ending?.way === 'uncaught')) return []
  const text = endedText(input.result, { isBrief: shown === 'reason' })
  if (text === undefined) return []
  return [...statement('failed', text, style), ...(shown === 'command' ? endedCommands(input) : [])]
}

/** What is missing from the answer: what its work does, limits of the lock, or smallest counterexamples. Nothing if it is complete. */
export const incompleteTexts = (result: AnsweredCampaign): readonly string[] => {
  const { unprobed, unfinished, answer } = result
  const { whyIncomplete, cutOff } = result.examination
  const unshrunk = answer.findings.filter(
    (one) => !one.counterexample.minimal && one.isRough !== true && !isScripted(one.plan),
  ).length
  return [
    ...[answer.assumed.work ?? []].flat(),
    ...(answer.inputs ?? []),
    ...answer.warnings,
    ...(whyIncomplete === undefined ? [] : [whyIncomplete]),
    ...(cutOff === 0 ? [] : [`${countOf(cutOff, 'systematic run')} reached the limit of events`]),
    ...(unprobed.length === 0 ? [] : [`its own code failed in the runs for ${listed(unprobed)}`]),
    ...(unfinished.length === 0 ? [] : [`no time was left to look for ${listed(unfinished)}`]),
    ...(unshrunk === 0 ? [] : [`not fully shrunk: ${countOf(unshrunk, 'counterexample')}`]),
  ]
}

/** How far the search went, unless it has found a defect. */
export const searchToShow = ({ examination, answer, stopped }: AnsweredCampaign) =>
  stopped === 'found' || answer.findings.some(isDefectFound) ? undefined : examination.search

/** The coverage of the campaign. */
export const coverageTexts = (result: AnsweredCampaign): readonly string[] => {
  const { cutOff } = result
  const ended = endedText(result)
  // The counts below leave out the sweep, which decides most answers on an operation.
  if (result.examination.sweep !== undefined)
    return [runsText(result), ...incompleteTexts(result), ...(ended === undefined ? [] : [ended])]
  const neverLanded = faultsWithoutEffect(result)
  const untested = wholeVerdicts(result).flatMap(({ guarantee, verdict }) =>
    verdict === 'untested' || verdict === 'inconclusive' ? guarantee : [],
  )
  return [
    runsText(result),
    ...searchTexts(searchToShow(result)),
    ...(cutOff === 0 ? [] : [`stopped at the limit of events: ${countOf(cutOff, 'run')}`]),
    faultsText(result),
    ...(neverLanded.length === 0 ? [] : [`never took effect: ${neverLanded.join(', ')}`]),
    ...heldText(result),
    ...(untested.length === 0 ? [] : [`untested: ${untested.join(', ')}`]),
    ...evictionNotes(result),
    ...incompleteTexts(result),
    ...(ended === undefined ? [] : [ended]),
  ]
}

/** Errors in the lock's own code, each with the plan that repeats it. */
export const troublesOf = ({
  result,
  failedPlan,
  stuckPlan,
}: FuzzReportInput): readonly { readonly text: string; readonly plan: Plan | undefined }[] => {
  const { algorithm, mishaps, mishapCount, neverReleased, nondeterminism, runs } = result
  const often = (count: number, { run, seed }: { readonly run: number; readonly seed: number }) =>
    `in ${numeral(count)} of ${countOf(runs, 'run')}, first in run ${numeral(run)} (seed ${seed})`
  const [failed] = mishaps
  const stuck = neverReleased.first
  return [
    ...nondeterminism.map((text) => ({ text, plan: undefined })),
    ...(failed === undefined
      ? []
      : [
          {
            text: `the code of ${algorithm.name} failed ${often(mishapCount, failed)}: ${failed.message}`,
            plan: failedPlan,
          },
        ]),
    ...(stuck === undefined
      ? []
      : [
          {
            text: `a release never returned ${often(neverReleased.runs, stuck)}: ${stuck.message}`,
            plan: stuckPlan,
          },
        ]),
  ]
}

const failureTexts = (input: FuzzReportInput, style: Style): string[] =>
  troublesOf(input).flatMap(({ text, plan }) => [
    '',
    ...indented(0, text, style, style.paint.bad),
    ...(plan === undefined ? [] : [`    ${planLine(input.reference, plan)}`]),
  ])

/** The input for the conclusion of a campaign. */
export const concluded = (result: AnsweredCampaign): ConclusionInput => {
  const { algorithm, asked: guarantee } = result
  const accepted = result.accepts.filter((name) =>
    result.answer.findings.some(({ ending }) => ending?.name === name),
  )
  return { name: algorithm.name, outcome: result.answer, many: true, guarantee, accepted }
}

/** The command that repeats the campaign. It contains the number of runs, even if a time limit ended the campaign. */
export const againLine = ({ result, reference, options }: FuzzReportInput): string =>
  commandLine([
    'fuzz',
    reference,
    '--runs',
    // A campaign that was interrupted may have none, which the option does not accept.
    String(Math.max(1, result.runs)),
    '--seed',
    String(result.seed),
    ...(result.runs === 0 && result.stopped === 'found' ? ['--until', 'defect'] : []),
    ...options,
  ])

/** The line that names the page of the campaign, if there is one. */
export const indexLines = (index: string | undefined, { paint }: Style): readonly string[] =>
  index === undefined ? [] : [`${paint.dim('html:')}  ${index}`]

/** The full report on one lock. */
export const fuzzReport = (input: FuzzReportInput, style: Style): string => {
  const { result } = input
  const { algorithm, answer, runs, seed, nondeterminism } = result
  const { paint } = style
  const covered = answer.broken.length > 0 ? [] : coveredRows(result).map((row) => row.join(': '))
  const legend = signLegend(answer.findings.map(signOfFound), style, {
    about: aboutOf(answer.findings),
  })
  return pageOf([
    paint.strong(`${algorithm.name}, ${countOf(runs, 'random run')} from seed ${seed}`),
    ...conditionLines(answer.assumed, style),
    ...(nondeterminism.length === 0
      ? []
      : statement(
          'failed',
          'the same plan gives different runs, so these results are not reliable; the reason is below',
          style,
        )),
    '',
    ...verdictRowLines(verdictRowsOfCampaign(input), style),
    '',
    ...profileLines(algorithm, result.examination.profile, style),
    ...explorationLines(result.examination.exploration, style),
    ...allFoundText(input, style),
    ...(legend.length === 0 ? [] : ['', ...indented(0, listed(legend), style, paint.dim)]),
    ...failureTexts(input, style),
    '',
    paint.strong('coverage'),
    ...coverageTexts(result).flatMap((text) => indented(2, text, style, paint.dim)),
    ...endedCommands(input),
    ...covered.flatMap((text) => indented(2, text, style, paint.dim)),
    '',
    conclusion(concluded(result), style).trimEnd(),
    ...indexLines(input.index, style),
    `${paint.dim('again:')} ${againLine(input)}`,
  ])
}

const NAME_COLUMNS = 30

/** The line of one lock in a campaign over several. */
export const fuzzLine = (result: AnsweredCampaign, style: Style): string => {
  const { algorithm, runs, mishapCount, mishaps, nondeterminism } = result
  const outcome = result.answer
  const sign = signOfOutcome(outcome)
  const [failed] = mishaps
  const said = [
    countOf(runs, 'run'),
    ...(sign === 'good'
      ? [
          outcome.findings.some(isViolation)
            ? 'its known limitations are accepted'
            : 'nothing was violated',
        ]
      : []),
    ...(sign === 'good' || sign === 'failed'
      ? []
      : [conclusionText({ name: 'it', outcome, many: true })]),
    ...(failed === undefined
      ? []
      : [`its own code failed in ${countOf(mishapCount, 'run')}, first with seed ${failed.seed}`]),
    ...(nondeterminism.length === 0 ? [] : ['the same plan gave different runs']),
    ...(outcome.assumed.conditions ?? []),
    ...(result.examination.sweep ? outcome.warnings : []),
  ].join('; ')
  const lead = `${signed(sign, style)}${gapBehind(sign)}`
  return pageOf(hanging(`${lead}${algorithm.name.padEnd(NAME_COLUMNS)}`, said, style))
}

/** For each of several locks, the violation that decides its exit code, with the command that shows it. */
export const fuzzFound = (failures: readonly ShownFailure[], docs: string, style: Style): string =>
  failures.length === 0
    ? ''
    : pageOf([
        '',
        style.paint.dim('a counterexample of each:'),
        ...failures.flatMap((one) => furtherLines(omitted(one, 'repair'), { docs }, style)),
      ])
