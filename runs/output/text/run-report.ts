/** The full report on one run: the setup, its story, the verdicts with their proofs, measurements, and the command that repeats it. */

import { countOf, numeral, withNumerals } from '#checkers'
import type { OrphanPhantom } from '#checkers'
import { faults } from '#sim'
import type { WithAnswer } from '../../explain/answer/run-answer.ts'
import { FORGETS_UNKNOWN, forgetsUnknownIn } from '../../engine/endings/job-endings.ts'
import { faultWords } from '../../engine/plan/fault-words.ts'
import { jobFaultWords } from '../../engine/plan/job-words.ts'
import { KIND_WORDS } from '../../engine/plan/run-kinds.ts'
import { withStatedText } from '../../engine/plan/service-options.ts'
import { withShortTimes } from '../../engine/plan/time-words.ts'
import { isClaimed } from '../../engine/run/outcome.ts'
import type { RunSetup } from '../../engine/run/setup.ts'
import { lockFactsOf } from '../../explain/answer/lock-facts.ts'
import { failureIn } from '../../explain/story/failure.ts'
import { scenarios } from '../../plans/scenarios/index.ts'
import type { TableCell } from '../../plans/table/table-row.ts'
import type { PictureInput } from '../../explain/story/picture/picture.ts'
import { storyStyleOf } from '../../explain/story/story-styles.ts'
import type { Story } from '../../explain/story/story.ts'
import { statement } from '../verdict-signs.ts'
import { conditionLines, fixLines } from './answer-text.ts'
import { conclusion } from './conclusion.ts'
import { counterexampleLines } from './counterexample-text.ts'
import { verdictRowLines, verdictRows } from './main-verdicts.ts'
import { storyText } from './story-text.ts'
import { indented, pageOf, printable } from './style.ts'
import type { Style } from './style.ts'
import { cellOfRunLines } from './table-row-text.ts'
import { proofs, verdictTable } from './verdict-lines.ts'
import { isOutsideAssumptions } from '../../engine/endings/endings.ts'
import { brokenAssumptions } from '../../engine/run/assumptions.ts'

/** The input for a report: a run, or a saved trace. */
export interface RunReportInput extends WithAnswer<PictureInput> {
  readonly story: Story
  readonly measures: OrphanPhantom
  readonly why: 'finished' | 'horizon' | 'event-budget'
  /** The command that repeats the run. */
  readonly repeat: string
  /** The folder of the documentation, e.g. `docs/`. */
  readonly docs: string
  /** Whether it is a saved trace, which is shown without its lock. */
  readonly isSaved?: boolean
  /** The description of the published sequence that the plan came from, if any. */
  readonly sequence?: string | undefined
  /** The cell of the table of locks whose plan it is, if any. */
  readonly cell?: TableCell | undefined
}

const castText = ({ lock, nodes: { clients, servers: groups }, fencing }: RunSetup): string => {
  const servers = groups.map(({ service, nodes }) =>
    nodes.length === 1 ? service : `${nodes.length} × ${service}`,
  )
  const checks = {
    off: 'a store that checks no tokens',
    writes: 'a store that checks the tokens of writes',
    all: 'a store that checks all tokens',
    compare: 'a store that compares and sets',
  }
  return [
    countOf(clients.length, lock.kind === 'protocol' ? 'coordinator' : 'client'),
    ...servers,
    ...(lock.kind === 'lock' ? [checks[fencing]] : []),
  ].join(', ')
}

/** What comes before all else if the invariant is the likely mistake. */
export const doubtLines = ({ verdicts }: RunReportInput, style: Style): readonly string[] =>
  forgetsUnknownIn(verdicts) ? statement('unsure', FORGETS_UNKNOWN, style) : []

/** The lock, its setup and its faults. */
const runTitle = (input: RunReportInput, style: Style): string => {
  const { plan, setup, landed, sequence } = input
  const {
    cutOff,
    assumed: { service, processes = [], work = [] },
  } = input.answer
  const { paint } = style
  const scenario = scenarios.find(({ name }) => name === plan.scenario)
  const under = [
    ...(plan.scenario === undefined ? [] : [` under ${plan.scenario}`]),
    ...(plan.sequence === undefined ? [] : [`, sequence ${plan.sequence}`]),
  ].join('')
  const faultLines = plan.faults.map((fault, index) => {
    const text = KIND_WORDS[setup.lock.kind].namesRequests
      ? jobFaultWords(faultWords(fault), fault, index, input.events)
      : withNumerals(`${fault.kind}: ${faults[fault.kind].text(fault)}`)
    return landed.includes(index) ? text : `${text} (never took effect)`
  })
  const faultTexts = faultLines.length === 0 ? ['no faults'] : faultLines
  const notes = [
    castText(setup),
    ...(Object.keys(service).length === 0 ? [] : [`servers${withStatedText(service)}`]),
    ...processes,
    ...[work].flat(),
    ...(scenario === undefined ? [] : [scenario.summary]),
    ...(sequence === undefined ? [] : [sequence]),
    ...(scenario === undefined ? faultTexts : []),
  ]
  return pageOf([
    ...doubtLines(input, style),
    paint.strong(
      printable(
        `${setup.lock.name}${under}, seed ${plan.seed}${cutOff === undefined ? '' : `, ${cutOff}`}`,
      ),
    ),
    ...conditionLines(input.answer.assumed, style),
    ...notes.flatMap((note) => indented(2, note, style, paint.dim)),
  ])
}

const END_TEXT = {
  finished: 'ended',
  horizon: 'stopped at its time limit (a client was still waiting)',
  'event-budget': 'stopped at its limit of events',
} as const

/** Measurements besides the guarantees. */
const measured = (input: RunReportInput, style: Style): string => {
  const { setup, measures, endedAtMs, why, hash } = input
  const { orphanMs, phantomMs } = measures
  const intervals = [
    `phantom ${numeral(phantomMs)} ms (a client believed it had the lock, but the servers had not granted it)`,
    `orphan ${numeral(orphanMs)} ms (the lock was granted, but no client believed it had it)`,
  ]
  return pageOf(
    [
      ...(setup.lock.kind === 'lock' ? intervals : []),
      `the run ${END_TEXT[why]} at ${numeral(endedAtMs)} ms, hash ${hash}`,
    ].flatMap((line) => indented(0, line, style, style.paint.dim)),
  )
}

/** Says that fencing has worked, and why the exit code may still be 1. */
export const fencingLines = (
  { answer, setup: { lock } }: RunReportInput,
  style: Style,
): readonly string[] => {
  if (answer.isSavedByFencing !== true) return []
  const [broken] = answer.broken.map(({ guarantee }) => guarantee)
  const why =
    broken !== undefined && isClaimed(lock, broken)
      ? `${lock.name} documents that it never has two holders`
      : 'you asked for a single holder'
  const exit = broken === undefined ? '' : ` The exit code is 1 only because ${why}.`
  return statement('good', `Fencing kept the data safe.${exit}`, style)
}

/** The last clause of the evidence of a checker says why it has no verdict. */
const reasonIn = (evidence: string): string => withShortTimes(evidence.replace(/^.*[;:] /, ''))

export const verdictRowsOfRun = (input: RunReportInput) => {
  const { setup, algorithm, verdicts, answer, asked, plan, landed, remarks = [] } = input
  const ending = answer.findings[0]?.ending?.name
  return verdictRows({
    hasEndedEarly: remarks.some(({ kind }) => kind === 'ended-early'),
    lock: algorithm === undefined ? setup.lock : lockFactsOf(algorithm),
    verdicts: verdicts.map(({ guarantee, verdict, evidence, measures }) => ({
      guarantee,
      verdict,
      why: guarantee === 'invariant' && verdict === 'violated' ? evidence : reasonIn(evidence),
      isLimited: answer.isSavedByFencing === true,
      isOutsideAssumptions: verdict === 'violated' && isOutsideAssumptions(ending),
      dueWork: guarantee !== 'once' ? undefined : measures['twice'] === 0 ? 'missed' : 'twice',
      brokenAssumptions: brokenAssumptions(algorithm ?? {}, { plan, landed, ending }),
    })),
    broken: answer.broken,
    asked,
    fencing: setup.fencing,
  })
}

/** The whole report. */
export const runReport = (input: RunReportInput, style: Style): string => {
  const { setup, verdicts, asked, answer, story, repeat } = input
  const { lock: algorithm } = setup
  const { hasClaims = false, isProof = false } = storyStyleOf(setup)
  const { broken, undocumented, defective, findings } = answer
  const failure = findings[0]?.evidence && failureIn(input, story)
  const fix = pageOf([
    ...cellOfRunLines(input.cell, style),
    ...(failure ? [] : fixLines(findings[0]?.repair, input.docs, style)),
  ])
  const marked = (broken.length > 0 ? broken : undocumented).map(({ guarantee }) => guarantee)
  const proof = isProof ? '' : proofs({ algorithm, verdicts, asked, defective }, style)
  return [
    runTitle(input, style),
    pageOf(verdictRowLines(verdictRowsOfRun(input), style)),
    storyText(story, style, marked),
    verdictTable({ algorithm, verdicts, asked, defective, hasClaims }, style),
    ...(answer.inputs ?? []).map((text) => pageOf(statement('aside', text, style))),
    ...answer.warnings.map((text) => pageOf(statement('unsure', text, style))),
    ...(proof === '' ? [] : [proof]),
    ...(failure ? [pageOf(counterexampleLines(failure, input, style))] : []),
    measured(input, style),
    `${pageOf(fencingLines(input, style))}${conclusion({ name: algorithm.name, outcome: answer }, style)}${fix}${style.paint.dim('again:')} ${repeat}\n`,
  ].join('\n')
}
