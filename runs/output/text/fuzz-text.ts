/** The full report of a campaign on one lock, and the closing lines that it shares with the brief one. */

import { countOf } from '#checkers'
import type { AnsweredCampaign } from '../../commands/fuzz/fuzz-outcome.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { aboutOf, signLegend, statement } from '../verdict-signs.ts'
import { conditionLines } from './answer-text.ts'
import { conclusion } from './conclusion.ts'
import type { ConclusionInput } from './conclusion.ts'
import { profileLines } from './profile-text.ts'
import { indented, pageOf } from './style.ts'
import type { Style } from './style.ts'
import { coveredRows } from './operation-text.ts'
import { listed } from '../../engine/plan/wrap.ts'
import { markLines, verdictRowLines } from './main-verdicts.ts'
import { explorationLines } from './exploration-text.ts'
import type { FuzzReportInput } from './fuzz-report-input.ts'
import { allFoundText, signOfFound } from './fuzz-findings.ts'
import { verdictRowsOfCampaign } from './fuzz-verdicts.ts'
import { coverageTexts } from './fuzz-coverage.ts'
import { endedCommands, failureTexts } from './fuzz-errors.ts'

/** The input for the conclusion of a campaign. */
export const concluded = (result: AnsweredCampaign): ConclusionInput => {
  const { algorithm, asked: guarantee } = result
  const accepted = result.accepts.filter((name) =>
    result.answer.findings.some(({ ending }) => ending?.name === name),
  )
  return { name: algorithm.name, outcome: result.answer, many: true, guarantee, accepted }
}

/** The command that repeats the campaign. It contains the number of runs, even if a time limit ended the campaign. */
export const againLine = ({ result, reference, options, until }: FuzzReportInput): string =>
  commandLine([
    'fuzz',
    reference,
    '--runs',
    // A campaign that was interrupted may have none, which the option does not accept.
    String(Math.max(1, result.runs)),
    '--seed',
    String(result.seed),
    // If a systematic run ended it, the one random run must not be made.
    ...(result.runs === 0 && result.stopped === 'found' ? ['--until', until ?? 'defect'] : []),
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
  const verdicts = verdictRowsOfCampaign(input)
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
    ...verdictRowLines(verdicts, style),
    ...markLines(verdicts, style),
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
