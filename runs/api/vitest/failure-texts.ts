/** The messages of failed matchers: the result, its story, and how to repeat it. Text of 80 columns, without colours. */

import type { AnyAlgorithm } from '#algorithms'
import { countOf, membersOf, numeral } from '#checkers'
import type { AskedGuarantee, GuaranteeName, Verdict } from '#checkers'
import type { FoundDifference } from '../../commands/diff/diff-tasks.ts'
import type { DiffResult } from '../../commands/diff/diff-versions.ts'
import type {
  FuzzRequest,
  FuzzResult,
  ViolatedGuarantee,
} from '../../commands/fuzz/fuzz-request.ts'
import { answered } from '../../commands/fuzz/fuzz-outcome.ts'
import { faultsWithoutEffect } from '../../commands/fuzz/whole-coverage.ts'
import type { LockError } from '../../commands/fuzz/sum.ts'
import { repeatPlan } from '../../user-code/load/defined-at.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { asRegression } from '../../explain/story/worsened.ts'
import { isScripted } from '../../engine/plan/work.ts'
import { judgementOf, whyWorse } from '../../output/diff-report.ts'
import { isInWorkflow, withoutCommands } from '../../output/ci/workflow-commands.ts'
import { INSTALLED_DOCS } from '../../output/text/answer-text.ts'
import { commandAfter, plainStyle, printable } from '../../output/text/style.ts'
import type { RunResult } from '../../engine/run/run-plan.ts'
import { highlightsOf } from '../../explain/story/highlights.ts'
import { printableLines } from '../../engine/plan/printable.ts'
import { wrap } from '../../engine/plan/wrap.ts'
import { wordsFor } from '../../engine/workloads/index.ts'
import type { ShownFailure } from '../../output/text/counterexample-text.ts'
import {
  counterexampleLines,
  highlightLines,
  noteLines,
} from '../../output/text/counterexample-text.ts'
import { oftenText } from '../../output/text/fuzz-findings.ts'
import type { ShownRun } from './shown-run.ts'

/** The test runner puts "Error: " before the first line. */
const HEAD_COLUMNS = plainStyle.columns - 7

const heading = (text: string): string => wrap(text, HEAD_COLUMNS).join('\n')

const paragraph = (text: string): string => wrap(text, plainStyle.columns).join('\n')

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

/** A counterexample in the layout of the commands, with how it was found. */
const counterexampleText = (failure: ShownFailure, found: string): string => {
  const layout = {
    docs: INSTALLED_DOCS,
    notes: noteLines(found, plainStyle),
    headColumns: HEAD_COLUMNS,
  }
  return page(
    counterexampleLines(failure, layout, plainStyle).join('\n').replaceAll(/\n\n+/g, '\n\n'),
  )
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

/** A guarantee was violated that should hold. */
export const brokenText = (
  request: FuzzRequest,
  result: FuzzResult,
  found: ViolatedGuarantee,
  failure: ShownFailure,
): string =>
  counterexampleText(
    failure,
    `${found.guarantee} was violated ${oftenText(result, found)}, ${triedText(request)}`,
  )

/** A guarantee held that should be violated. */
export const unbrokenText = (
  guarantee: AskedGuarantee,
  request: FuzzRequest,
  result: FuzzResult,
): string => {
  const { algorithm, runs, coverage } = result
  const held = Math.min(...membersOf(guarantee).map((one) => coverage.verdicts[one]?.held ?? 0))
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
  const missed = request.faults === undefined ? [] : coverage.neverLanded
  const without = faultsWithoutEffect(answered(result))
  const neverLanded = missed.filter((kind) => without.includes(kind))
  const systematic = missed.filter((kind) => !without.includes(kind))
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
    systematic.length === 0
      ? ''
      : paragraph(`Took effect only in systematic runs: ${systematic.join(', ')}.`),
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
export const worseText = (worse: FoundDifference, failure: ShownFailure): string => {
  const { similar, worsened } = worse
  if (worsened !== undefined) return counterexampleText(asRegression(failure, worsened), worsened)
  const often = isScripted(worse.counterexample.plan)
    ? 'a systematic run'
    : similar.runs === 1
      ? 'a random run'
      : `${numeral(similar.violated)} of ${countOf(similar.runs, 'similar run')}`
  return counterexampleText(failure, `it occurred in ${often}, and with the old version in none`)
}

/** The new version of a lock has lost its tokens, or has a worse profile. */
export const worseWithoutRunText = (result: DiffResult): string =>
  page(
    heading(
      `${printable(result.versions.after.name)} ${judgementOf(result, [])} the old version: ${whyWorse(result, [])}.`,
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
export const runText = (
  result: RunResult<string>,
  { guarantee, verdict, evidence }: Verdict<string>,
  { story, failure, html, command }: ShownRun,
): string => {
  const name = printable(result.algorithm.name)
  const found = {
    held: `${name} held ${guarantee} in this run`,
    violated: `${name} violated ${guarantee} in this run`,
    untested: `${guarantee} of ${name} is untested in this run`,
    inconclusive: `this run ended too early to say whether ${name} holds ${guarantee}`,
    'not offered': `${name} does not offer ${guarantee}`,
  }[verdict]
  const said = `${found}: ${printable(evidence)}`
  if (failure !== undefined) return counterexampleText({ ...failure, html, command }, said)
  return page(
    heading(`${said}.`),
    story === undefined
      ? ''
      : highlightLines(story, highlightsOf({ ...story, clashes: [] }), plainStyle).join('\n'),
    [
      ...commandAfter('html:', html, plainStyle),
      ...commandAfter('show:', command, plainStyle),
    ].join('\n'),
  )
}
