/** The messages of failed matchers: the result, its story, and how to repeat it. Text of 80 columns, without colours. */

import type { AnyAlgorithm } from '#algorithms'
import { isOperation } from '#algorithms'
import { countOf, numeral } from '#checkers'
import type { GuaranteeName, Verdict } from '#checkers'
import { assumedOf, isAnswered } from '../../explain/answer/answer.ts'
import type { AnsweredFinding, Finding } from '../../explain/answer/answer.ts'
import { isDefect } from '../../engine/endings/endings.ts'
import type { FoundDifference } from '../../commands/diff/diff-tasks.ts'
import type { DiffResult } from '../../commands/diff/diff-versions.ts'
import type {
  FuzzRequest,
  FuzzResult,
  ViolatedGuarantee,
} from '../../commands/fuzz/fuzz-request.ts'
import type { LockError } from '../../commands/fuzz/sum.ts'
import { repeatPlan } from '../../user-code/load/defined-at.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { whyWorse } from '../../output/diff-report.ts'
import { isInWorkflow, withoutCommands } from '../../output/ci/workflow-commands.ts'
import {
  answerText,
  conditionLines,
  fixLines,
  INSTALLED_DOCS,
} from '../../output/text/answer-text.ts'
import { evidenceLines } from '../../output/text/evidence-text.ts'
import { storyText } from '../../output/text/story-text.ts'
import { plainStyle, printable } from '../../output/text/style.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { highlightsOf } from '../../explain/story/highlights.ts'
import { printableLines } from '../../engine/plan/printable.ts'
import type { Counterexample } from '../../explain/shrink/counterexample.ts'
import type { ShownRun } from './shown-run.ts'
import { FORGETS_UNKNOWN } from '../../engine/endings/job-endings.ts'
import { wrap } from '../../engine/plan/wrap.ts'
import { wordsFor } from '../../engine/workloads/index.ts'

/** The test runner puts "Error: " before the first line. */
const HEAD_COLUMNS = plainStyle.columns - 7

const heading = (text: string): string => wrap(text, HEAD_COLUMNS).join('\n')

const paragraph = (text: string): string => wrap(text, plainStyle.columns).join('\n')

const bullet = (text: string): string =>
  wrap(text, plainStyle.columns - 2)
    .map((line, index) => `${index === 0 ? '- ' : '  '}${line}`)
    .join('\n')

/** The test runner prints messages as they are. */
const forLog = (text: string): string => (isInWorkflow() ? withoutCommands(text) : text)

/** Paragraphs separated by empty lines. */
const page = (...parts: readonly string[]): string =>
  forLog(
    parts
      .map((part) => part.trimEnd())
      .filter((part) => part !== '')
      .join('\n\n'),
  )

/** The events that explain a verdict, further paragraphs, and how to see the run again. */
const shownText = ({ story, html, repeat }: ShownRun, ...between: readonly string[]): string =>
  page(
    story === undefined ? '' : storyText(highlightsOf(story), plainStyle),
    ...between,
    html === undefined ? '' : `html: ${html}`,
    `again: ${repeat}`,
  )

const neededText = ({ necessary, minimal }: Counterexample): string => {
  const [only] = necessary
  if (only === undefined) return 'No fault is needed.'
  const head =
    necessary.length === 1 ? 'Fault:' : `Faults${minimal ? '' : ' (perhaps not all are needed)'}:`
  const lines = necessary.map(({ fault, without }) => bullet(`${fault}; without it: ${without}`))
  return [head, ...lines].join('\n')
}

/** The conditions of the runs. */
const triedText = ({ faults, seed }: FuzzRequest): string => {
  const under =
    faults === undefined
      ? 'faults of every kind'
      : faults.length === 0
        ? 'no faults'
        : faults.join(', ')
  return `under ${under}, from seed ${seed}`
}

const coverageText = ({ coverage: { landed, runs, contended } }: FuzzResult): string => {
  const kinds = Object.entries(landed).flatMap(([kind, { planned, landed: tookEffect }]) =>
    planned === 0 ? [] : [`${kind} ${numeral(tookEffect)} of ${numeral(planned)}`],
  )
  return [
    `Clients competed in ${numeral(contended)} of ${countOf(runs, 'run')}.`,
    ...(kinds.length === 0 ? [] : [`Faults that took effect: ${kinds.join(', ')}.`]),
  ].join(' ')
}

/** Whether it is a defect or a limit, and its repair. */
const repairText = (algorithm: AnyAlgorithm, found: AnsweredFinding): string => {
  const { name } = found.ending
  const ofLock = isDefect(name) ? 'A defect of this lock' : 'A limit of such locks'
  const kind = isOperation(algorithm) ? `The failure \`${name}\`` : ofLock
  const said = paragraph(printable(`${kind}: ${answerText(algorithm, found)}.`))
  return [
    said,
    ...evidenceLines(found.evidence, plainStyle),
    ...fixLines(found.repair, INSTALLED_DOCS, plainStyle),
  ].join('\n')
}

/** The smallest run that violates a guarantee: its cause, its events, its faults, and how to repeat it. */
const counterexampleText = (algorithm: AnyAlgorithm, found: Finding & ShownRun) => {
  const { counterexample } = found
  const repair = isAnswered(found) ? repairText(algorithm, found) : ''
  return page(
    conditionLines(assumedOf(algorithm), plainStyle).join('\n'),
    found.ending?.forgetsUnknown === true ? paragraph(`Note: ${FORGETS_UNKNOWN}.`) : '',
    paragraph(printable(counterexample.sentence)),
    shownText(found, neededText(counterexample), repair),
  )
}

/** A guarantee was violated that should hold. */
export const brokenText = (
  request: FuzzRequest,
  { algorithm, runs }: FuzzResult,
  found: ViolatedGuarantee & ShownRun,
): string => {
  const often =
    found.runs === 0
      ? `a fixed run ${triedText(request)}`
      : `${numeral(found.runs)} of ${countOf(runs, 'run')} ${triedText(request)}, first in run ${numeral(found.firstAtRun)}`
  return page(
    heading(
      `${printable(algorithm.name)} violates ${found.guarantee} in ${often}. Counterexample:`,
    ),
    counterexampleText(algorithm, found),
  )
}

/** A guarantee held that should be violated. */
export const unbrokenText = (
  guarantee: GuaranteeName,
  request: FuzzRequest,
  result: FuzzResult,
): string => {
  const { algorithm, runs, coverage } = result
  const held = coverage.verdicts[guarantee]?.held ?? 0
  return page(
    heading(
      `${printable(algorithm.name)} was expected to violate ${guarantee}, but held it in ${numeral(held)} of ${countOf(runs, 'run')} ${triedText(request)}.`,
    ),
    paragraph(
      `${coverageText(result)} That is evidence, not proof: more runs or other faults may violate it.`,
    ),
  )
}

/** No run tested the guarantee, so there is no result. */
export const untestedText = (
  guarantee: GuaranteeName,
  request: FuzzRequest,
  result: FuzzResult,
  first: RunResult,
): string => {
  const { algorithm, runs, coverage } = result
  const { held = 0, 'not offered': notOffered = 0 } = coverage.verdicts[guarantee] ?? {}
  const evidence = first.verdicts.find((verdict) => verdict.guarantee === guarantee)?.evidence
  const neverLanded = request.faults === undefined ? [] : coverage.neverLanded
  return page(
    heading(
      `${guarantee} of ${printable(algorithm.name)} is untested in ${countOf(runs, 'run')} ${triedText(request)}: it neither held nor was violated.`,
    ),
    held > 0 || evidence === undefined
      ? ''
      : paragraph(`The checker says: ${printable(evidence)}.`),
    neverLanded.length === 0
      ? ''
      : paragraph(
          `Never took effect: ${neverLanded.join(', ')}. Perhaps they cannot affect this ${wordsFor(algorithm).noun}.`,
        ),
    paragraph(coverageText(result)),
    paragraph(
      notOffered < runs
        ? 'To test it, use more runs, other faults (under: […]) or other parameters.'
        : 'The lock does not offer this guarantee. Choose another one, or declare it in `gives`.',
    ),
  )
}

/** The lock's own code failed in a run of this plan. Runs are counted from 1. */
export const errorText = (
  algorithm: AnyAlgorithm,
  plan: Plan,
  { run: number, seed, message }: LockError,
): string =>
  page(
    [
      `${printable(algorithm.name)} failed in run ${numeral(number)}, with seed ${seed}:`,
      printableLines(message),
      `again: ${repeatPlan({ plan, algorithm })}`,
    ].join('\n'),
  )

/** The new version of a lock has a defect or a limit that the old one does not have, or violates a guarantee that it holds. */
export const worseText = (
  { versions: { after } }: DiffResult,
  worse: FoundDifference & ShownRun,
): string => {
  const { guarantee, similar, byName, ending } = worse
  const often = isScripted(worse.counterexample.plan)
    ? 'a fixed run'
    : similar.runs === 1
      ? 'a random run'
      : `${numeral(similar.violated)} of ${countOf(similar.runs, 'similar run')}`
  const what = byName ? `violates ${guarantee} (${ending?.name})` : `violates ${guarantee}`
  return page(
    heading(
      `${printable(after.name)} ${what} in ${often}, the old version in none. Counterexample:`,
    ),
    counterexampleText(after, worse),
  )
}

/** The new version of a lock has lost its tokens, or has a worse profile. */
export const worseWithoutRunText = (result: DiffResult): string =>
  page(
    heading(
      `${printable(result.versions.after.name)} is worse than the old version: ${whyWorse(result, [])}.`,
    ),
  )

/** The new version is not worse, although that was expected, or it cannot be said. */
export const noWorseText = (
  { versions: { after }, runs }: DiffResult,
  whyInconclusive: readonly string[],
): string =>
  page(
    heading(
      whyInconclusive.length === 0
        ? `${printable(after.name)} was expected to be worse than the old version, but is not in ${countOf(runs, 'run')}. That is evidence, not proof: more runs may find a difference.`
        : `${countOf(runs, 'run')} of ${printable(after.name)} and its old version are inconclusive: ${whyInconclusive.join('; ')}. Use more runs, or other faults (under: […]).`,
    ),
  )

/** The result of one run is not as expected. */
export const runText = (lock: string, verdict: Verdict<string>, shown: ShownRun): string => {
  const { guarantee, verdict: word, evidence } = verdict
  const name = printable(lock)
  const found = {
    held: `${name} held ${guarantee} in this run`,
    violated: `${name} violated ${guarantee} in this run`,
    untested: `${guarantee} of ${name} is untested in this run`,
    inconclusive: `this run ended too early to say whether ${name} holds ${guarantee}`,
    'not offered': `${name} does not offer ${guarantee}`,
  }[word]
  return page(heading(`${found}: ${printable(evidence)}.`), shownText(shown))
}
