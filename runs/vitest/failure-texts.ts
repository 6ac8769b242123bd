/** The messages of failed matchers: the result, its story, and how to repeat it. Text of 80 columns, without colours. */

import { env } from 'node:process'
import type { AnyAlgorithm } from '#algorithms'
import { countOf, numeral } from '#checkers'
import type { GuaranteeName, Verdict } from '#checkers'
import { isDefect } from '../endings/endings.ts'
import type { FoundDifference } from '../diff/diff-jobs.ts'
import type { DiffResult } from '../diff/diff-versions.ts'
import type { FuzzRequest, FuzzResult, ViolatedGuarantee } from '../campaign/fuzz-request.ts'
import { sourceOf } from '../campaign/campaign-options.ts'
import { planOfRun } from '../explore/campaign.ts'
import type { Explained } from '../explore/smallest.ts'
import type { LockError } from '../explore/sum.ts'
import { fileNamesOf } from '../files/counterexample-file.ts'
import { writeHtmlReport } from '../html-report.ts'
import { parsePlan } from '../plan/plan.ts'
import type { Plan } from '../plan/plan.ts'
import { whyWorse } from '../report/diff-report.ts'
import { isInWorkflow, withoutCommands } from '../report/ci/workflow-commands.ts'
import { answerText, fixLines, isAnswered } from '../report/text/answer-text.ts'
import type { AnsweredViolation } from '../report/text/answer-text.ts'
import { storyText } from '../report/text/story-text.ts'
import { plainStyle, printable, wrap } from '../report/text/style.ts'
import { run } from '../run/run-plan.ts'
import type { RunResult } from '../run/run-plan.ts'
import { runForEvents } from '../story/rerun.ts'
import { highlightsOf } from '../story/highlights.ts'
import { printableLines } from '../plan/printable.ts'
import { storyOf } from '../story/story.ts'
import { INSTALLED_DOCS, repeatPlan } from '../format-run.ts'
import type { Counterexample } from '../shrink/counterexample.ts'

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

const again = (result: RunResult<string>): string => `again: ${repeatPlan(result)}`

/** The events that explain one verdict. Empty if the plan does not repeat the run. */
const explained = (result: RunResult<string>, verdict: Verdict<string>): string => {
  const events = runForEvents(result)
  if (events === undefined) return ''
  const story = storyOf({ ...result, events, verdicts: [verdict] })
  return storyText(highlightsOf(story), plainStyle)
}

const neededText = ({ necessary, minimal }: Counterexample): string => {
  const [only] = necessary
  if (only === undefined) return 'No fault is needed.'
  const head =
    necessary.length === 1 ? 'Fault:' : `Faults${minimal ? '' : ' (perhaps not all are needed)'}:`
  const lines = necessary.map(({ fault, without }) => bullet(`${fault}; without it: ${without}`))
  return [head, ...lines].join('\n')
}

/** The folder for pages, so that CI can keep them. */
const FOLDER = 'LOCKSIM_HTML'

/** So many digits of the hash distinguish the runs of one lock. */
const HASH_DIGITS = 8

/** Writes the run as a page if the user wants that, and says where it is. */
const pageLine = (result: RunResult<string>, guarantee: string): string => {
  const folder = env[FOLDER]
  const events = folder === undefined || folder === '' ? undefined : runForEvents(result)
  if (folder === undefined || events === undefined) return ''
  const { lock, guarantee: about } = fileNamesOf({ algorithm: result.algorithm.name, guarantee })
  const name = [lock, about, result.hash.slice(0, HASH_DIGITS)].join('.')
  try {
    return `html: ${writeHtmlReport(folder, name, result, { events, guarantee })}`
  } catch (error) {
    // The message is about the lock, so this must not replace it.
    return `html: ${error instanceof Error ? error.message : String(error)}`
  }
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

/** Whether it is a mistake or a limit, and its repair. */
const repairText = (algorithm: AnyAlgorithm, found: AnsweredViolation): string => {
  const kind = isDefect(found.ending.name) ? 'A mistake of this lock' : 'A limit of its kind'
  const said = paragraph(printable(`${kind}: ${answerText(algorithm, found)}.`))
  return [said, ...fixLines(found.repair, INSTALLED_DOCS, plainStyle)].join('\n')
}

/** The smallest run that violates a guarantee: its cause, its events, its faults, and how to repeat it. */
const counterexampleText = (
  algorithm: AnyAlgorithm,
  found: Explained & { readonly guarantee: string },
): string => {
  const { guarantee, counterexample } = found
  const smallest = run(parsePlan(counterexample.plan), { algorithm })
  const verdict = smallest.verdicts.find((one) => one.guarantee === guarantee)
  return page(
    paragraph(printable(counterexample.sentence)),
    verdict === undefined ? '' : explained(smallest, verdict),
    neededText(counterexample),
    isAnswered(found) ? repairText(algorithm, found) : '',
    pageLine(smallest, guarantee),
    again(smallest),
  )
}

/** A guarantee was violated that should hold. */
export const brokenText = (
  request: FuzzRequest,
  { algorithm, runs }: FuzzResult,
  found: ViolatedGuarantee,
): string => {
  const often =
    found.runs === 0
      ? `a probe ${triedText(request)}`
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
): string => {
  const { algorithm, runs, coverage } = result
  const { held = 0, 'not offered': notOffered = 0 } = coverage.verdicts[guarantee] ?? {}
  const first = run(planOfRun(algorithm, sourceOf(request), 0), { algorithm })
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
          `Never took effect: ${neverLanded.join(', ')}. Perhaps they cannot affect this lock.`,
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
export const worseText = ({ versions: { after } }: DiffResult, worse: FoundDifference): string => {
  const { guarantee, similar, byName, ending } = worse
  const what = byName ? `violates ${guarantee} (${ending?.name})` : `violates ${guarantee}`
  return page(
    heading(
      `${printable(after.name)} ${what} in ${numeral(similar.violated)} of ${countOf(similar.runs, 'similar run')}, the old version in none. Counterexample:`,
    ),
    counterexampleText(after, worse),
  )
}

/** The new version of a lock has lost the protection of its tokens. */
export const lostTokensText = (result: DiffResult): string =>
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
export const runText = (result: RunResult<string>, verdict: Verdict<string>): string => {
  const { guarantee, verdict: word, evidence } = verdict
  const name = printable(result.algorithm.name)
  const found = {
    held: `${name} held ${guarantee} in this run`,
    violated: `${name} violated ${guarantee} in this run`,
    untested: `${guarantee} of ${name} is untested in this run`,
    inconclusive: `this run ended too early to say whether ${name} holds ${guarantee}`,
    'not offered': `${name} does not offer ${guarantee}`,
  }[word]
  return page(
    heading(`${found}: ${printable(evidence)}.`),
    explained(result, verdict),
    pageLine(result, guarantee),
    again(result),
  )
}
