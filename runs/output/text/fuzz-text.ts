/** The report of a campaign: what was violated, the story of the most important counterexample, and the coverage. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { countOf, numeral } from '#checkers'
import { isAnswered, isDefectFound } from '../../explain/answer/answer.ts'
import type { Explanation } from '../../explain/answer/answer.ts'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import { isDefect, isMiss } from '../../engine/endings/endings.ts'
import type { ViolatedGuarantee } from '../../commands/fuzz/fuzz-request.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { withStatedText } from '../../engine/plan/service-options.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import { isScripted } from '../../engine/plan/work.ts'
import type { Story } from '../../explain/story/story.ts'
import {
  aboutOf,
  gapBehind,
  signed,
  signLegend,
  signOf,
  signOfOutcome,
  statement,
} from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { answerText, conditionLines, fixLines } from './answer-text.ts'
import { conclusion, conclusionText } from './conclusion.ts'
import { evictionNotes } from './eviction-note.ts'
import type { ConclusionInput } from './conclusion.ts'
import { highlightsOf } from '../../explain/story/highlights.ts'
import { evidenceLines } from './evidence-text.ts'
import { profileLines } from './profile-text.ts'
import { storyText } from './story-text.ts'
import { hanging, indented, pageOf } from './style.ts'
import type { Style } from './style.ts'
import { coveredRows } from './operation-text.ts'
import type { Ending } from '../../engine/endings/endings.ts'
import { listed } from '../../engine/plan/wrap.ts'
import { searchTexts } from './search-text.ts'

export interface FuzzReportInput {
  readonly result: AnsweredCampaign
  /** The lock as the user named it. */
  readonly reference: string
  /** Options of the command that affect the runs, e.g. `['--faults', 'pause']`. */
  readonly options: readonly string[]
  /** The story of the first finding. */
  readonly stories: ReadonlyMap<Explanation, Story>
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

/** Width of the column with the names of guarantees. */
export const GUARANTEE_COLUMNS = 20

export const signOfFound = ({ guarantee, decides, ending }: ViolatedGuarantee): Sign => {
  if (isMiss(ending?.name)) return decides ? 'stuck' : 'stuckAside'
  return signOf({ guarantee, verdict: 'violated' }, decides)
}

const planLine = (reference: string, plan: unknown, options: readonly string[] = []): string =>
  commandLine(['run', reference, '--plan', JSON.stringify(plan), ...options])

/** The command that shows the story of a counterexample. */
export const showLine = (
  { guarantee, counterexample, file }: ViolatedGuarantee,
  reference: string,
): string =>
  file === undefined
    ? planLine(reference, counterexample.plan, ['--guarantee', guarantee])
    : commandLine(['replay', file])

/** The command, and the page if there is one. */
const showLines = (one: ViolatedGuarantee, reference: string): readonly string[] => [
  `    ${showLine(one, reference)}`,
  ...(one.html === undefined ? [] : [`    ${one.html}`]),
]

const kindText = (algorithm: AnyAlgorithm, { name }: Ending): string => {
  if (isOperation(algorithm)) return name
  return isDefect(name) ? 'a defect' : 'a limit of such locks'
}

/** In how many runs its guarantee was violated. */
export const oftenText = (one: ViolatedGuarantee, runs: number): string =>
  one.runs === 0
    ? 'in a fixed run'
    : `in ${numeral(one.runs)} of ${countOf(runs, 'run')}, first in run ${numeral(one.firstAtRun)}`

/** One counterexample: its defect or limit, how often its guarantee was violated, its cause, its repair, and its command. */
const foundText = (one: ViolatedGuarantee, input: FuzzReportInput, style: Style): string[] => {
  const { algorithm, runs } = input.result
  const { guarantee, counterexample } = one
  const head = `${signed(signOfFound(one), style)} ${guarantee.padEnd(GUARANTEE_COLUMNS)}`
  const inner = { ...style, columns: style.columns - 4 }
  return [
    ...hanging(head, oftenText(one, runs), style, style.paint.dim),
    ...(isAnswered(one)
      ? indented(4, `${one.ending.name}: ${answerText(algorithm, one)}`, style, style.paint.strong)
      : []),
    ...(one.ending?.breach
      ? indented(4, `It breaks the rule ${one.ending.rule}: ${one.ending.breach.demand}.`, style)
      : []),
    ...indented(4, counterexample.sentence, style),
    ...[...evidenceLines(one.evidence, inner), ...fixLines(one.repair, input.docs, inner)].map(
      (line) => `    ${line}`,
    ),
    ...showLines(one, input.reference),
  ]
}

const groupIn = (algorithm: AnyAlgorithm, one: ViolatedGuarantee): string => {
  if (!isAnswered(one) || isOperation(algorithm)) return 'violated guarantees'
  return isDefect(one.ending.name) ? 'defects of this lock' : 'limits of such locks'
}

/** Everything that was violated: the defects, the limits, and other guarantees. */
const allFoundText = (input: FuzzReportInput, style: Style): string[] => {
  const { algorithm, answer } = input.result
  const groupOf = (one: ViolatedGuarantee): string => groupIn(algorithm, one)
  return [...new Set(answer.findings.map(groupOf))].flatMap((group) => [
    '',
    style.paint.strong(group),
    ...answer.findings
      .filter((one) => groupOf(one) === group)
      .flatMap((one) => foundText(one, input, style)),
  ])
}

const strikesText = ({ coverage }: AnsweredCampaign): string => {
  const tookEffect = Object.entries(coverage.landed).filter(([, { landed }]) => landed > 0)
  const each = tookEffect.map(
    ([kind, { planned, landed }]) => `${kind} ${numeral(landed)} of ${numeral(planned)}`,
  )
  return each.length === 0 ? 'no fault took effect' : `faults that took effect: ${listed(each)}`
}

const heldText = ({ coverage }: AnsweredCampaign): readonly string[] => {
  const held = Object.entries(coverage.verdicts).flatMap(
    ([guarantee, { held: runs = 0, violated = 0 }]) =>
      guarantee === 'contention' || violated > 0 || runs === 0
        ? []
        : [`${guarantee} in ${numeral(runs)}`],
  )
  return held.length === 0
    ? []
    : [`held in every run that tested it (evidence, not proof): ${listed(held)}`]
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
  detail = coverage.verdicts.agreement
    ? ''
    : `clients competed in ${share(coverage.contended, runs)} of them`,
): string => {
  const fixed = countOf(examination.runs, 'fixed run')
  const end = `${withStatedText(answer.assumed.service)}${STOPPED[stopped]}`
  if (runs === 0 && examination.runs > 0) return `${fixed}${end}`
  const all =
    examination.runs === 0 ? countOf(runs, 'run') : `${fixed}, then ${countOf(runs, 'run')}`
  return `${all}${end}${detail && `; ${detail}`}`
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
    first === undefined ? 'a fixed run' : `${numeral(runs)} of ${countOf(result.runs, 'run')}`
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
  endedPlan === undefined ? [] : [`${lead}${planLine(reference, sparsePlan(endedPlan))}`]

/** That note on one screen: its reason, also with its run, or also with its command. */
export const endedLines = (
  input: FuzzReportInput,
  style: Style,
  shown: 'reason' | 'run' | 'command',
): readonly string[] => {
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
    ...(cutOff === 0 ? [] : [`${countOf(cutOff, 'fixed run')} reached the limit of events`]),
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
  const { coverage, cutOff } = result
  const ended = endedText(result)
  // The counts below leave out the sweep, which decides most answers on an operation.
  if (result.examination.sweep !== undefined)
    return [runsText(result), ...incompleteTexts(result), ...(ended === undefined ? [] : [ended])]
  const { neverLanded } = coverage
  const { untested } = result.answer
  return [
    runsText(result),
    ...searchTexts(searchToShow(result)),
    ...(cutOff === 0 ? [] : [`stopped at the limit of events: ${countOf(cutOff, 'run')}`]),
    strikesText(result),
    ...(neverLanded.length === 0
      ? []
      : [`never took effect in a random run: ${neverLanded.join(', ')}`]),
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
    ...(plan === undefined ? [] : [`    ${planLine(input.reference, sparsePlan(plan))}`]),
  ])

/** The input for the conclusion of a campaign. */
export const concluded = (result: AnsweredCampaign): ConclusionInput => {
  const { algorithm, guarantee } = result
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
  const { result, stories } = input
  const { algorithm, answer, runs, seed, nondeterminism } = result
  const { paint } = style
  const [top] = answer.findings
  const covered = answer.broken.length > 0 ? [] : coveredRows(result).map((row) => row.join(': '))
  const legend = signLegend(answer.findings.map(signOfFound), style, {
    about: aboutOf(answer.findings),
  })
  return pageOf([
    paint.strong(`${algorithm.name}, ${countOf(runs, 'run')} from seed ${seed}`),
    ...conditionLines(answer.assumed, style),
    ...(nondeterminism.length === 0
      ? []
      : statement(
          'failed',
          'the same plan gives different runs, so these results are not reliable; the reason is below',
          style,
        )),
    ...profileLines(algorithm, result.examination.profile, style),
    ...allFoundText(input, style),
    ...(legend.length === 0 ? [] : ['', ...indented(0, listed(legend), style, paint.dim)]),
    ...failureTexts(input, style),
    '',
    ...(top === undefined
      ? []
      : [
          paint.strong(`how ${top.guarantee} is violated`),
          '',
          storyText(
            { ...highlightsOf(stories.get(top) as Story, top.guarantee), isBrief: false },
            style,
          ),
        ]),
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
      ? [outcome.findings.length === 0 ? 'nothing was violated' : 'its limits are accepted']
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

/** The violations of several locks that decide the exit code, each with the command that shows its story. */
export const fuzzFound = (
  results: readonly AnsweredCampaign[],
  referenceOf: (algorithm: AnyAlgorithm) => string,
  style: Style,
): string => {
  const lines = results.flatMap(({ algorithm, answer }) => {
    const main = answer.findings.find(({ decides }) => decides)
    if (main === undefined) return []
    return [
      `${signed(signOfFound(main), style)} ${style.paint.strong(algorithm.name)} ${main.guarantee}`,
      ...(isAnswered(main)
        ? indented(4, `${kindText(algorithm, main.ending)}: ${answerText(algorithm, main)}`, style)
        : []),
      ...indented(4, main.counterexample.sentence, style),
      ...showLines(main, referenceOf(algorithm)),
    ]
  })
  return lines.length === 0
    ? ''
    : pageOf(['', style.paint.dim('a counterexample of each:'), ...lines])
}
