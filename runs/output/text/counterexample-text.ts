/** The one layout of a counterexample: the violated guarantee, the cause, the steps, the code, the fix, and the command that replays it. */

import { omitted } from '../../engine/plan/defaults.ts'
import { isMiss } from '../../engine/endings/endings.ts'
import { FORGETS_UNKNOWN } from '../../engine/endings/job-endings.ts'
import type { Explanation } from '../../explain/answer/answer.ts'
import type { Failure } from '../../explain/story/failure.ts'
import { highlightsOf } from '../../explain/story/highlights.ts'
import { stepsOf } from '../../explain/story/steps.ts'
import { storyStyleOf } from '../../explain/story/story-styles.ts'
import type { Story } from '../../explain/story/story.ts'
import type { CodeEdit } from '../../user-code/load/edits.ts'
import { signOf, statement } from '../verdict-signs.ts'
import type { Sign } from '../verdict-signs.ts'
import { conditionLines, fixLines } from './answer-text.ts'
import { editLines, frameLines } from './frame-text.ts'
import { stepLines } from './steps-text.ts'
import { storyText } from './story-text.ts'
import { commandAfter, indented, labelled } from './style.ts'
import type { Style } from './style.ts'

/** A failure with what a command knows about it. */
export interface ShownFailure extends Failure {
  /** The command that replays it. */
  readonly command?: string | undefined
  /** The path of its page. */
  readonly html?: string | undefined
  /** The changed lines that ran in it. */
  readonly edits?: readonly CodeEdit[]
  /** The built-in model from which its lock was copied, if that has the same defect. */
  readonly original?: string | undefined
}

export interface FailureLayout {
  /** The folder of the documentation, e.g. `docs/`. */
  readonly docs: string
  /** Its sign, if not that of a violation which fails the command. */
  readonly sign?: Sign
  /** Lines below the headline, such as how the command has found it. */
  readonly notes?: readonly string[]
  /** The width of the headline, if something else begins its line. */
  readonly headColumns?: number
  /** How many steps to show at most, besides those that the headline needs. */
  readonly rows?: number
  /** Whether `--full` of this command shows all events. */
  readonly hasFull?: boolean
  /** Lines that take the place of the steps. */
  readonly steps?: readonly string[] | undefined
}

/** The sign of a failure. `decides` is whether it decides the exit code. */
export const signOfFailure = ({ guarantee, ending }: Explanation, decides = true): Sign => {
  if (isMiss(ending?.name)) return decides ? 'stuck' : 'stuckAside'
  return signOf({ guarantee, verdict: 'violated' }, decides)
}

/** The headline, and the sentences that say what kind of failure it is. */
export const headlineText = ({ headline, remarks, original }: ShownFailure): string =>
  [
    headline,
    ...remarks,
    ...(original === undefined ? [] : [`The built-in ${original} has it too.`]),
  ].join(' ')

const releasesIn = ({ rows }: Story): number =>
  rows.filter(({ kind }) => kind === 'releasing').length

/** Some rows of a story: the table of an operation's requests, or else one sentence each. */
export const highlightLines = (
  all: Story,
  highlights: Story,
  style: Style,
  {
    sign,
    hasFull,
    furtherSteps,
  }: Pick<FailureLayout, 'sign' | 'hasFull'> & Partial<Pick<Failure, 'furtherSteps'>> = {},
): readonly string[] => {
  if (all.about === 'operation') return storyText(highlights, style).trimEnd().split('\n')
  const leftOut = all.rows.length - highlights.rows.length
  const releasesLeftOut =
    highlights.clashes.length === 0 && releasesIn(highlights) === 0 ? releasesIn(all) : 0
  const steps = stepsOf(highlights, furtherSteps)
  return stepLines({ steps, sign, leftOut, releasesLeftOut, hasFull }, style)
}

/** The steps of a failure: the evidence of a defect, or else the rows that explain the violation. */
export const failureStepLines = (
  failure: Failure,
  style: Style,
  {
    rows = storyStyleOf(failure.story.setup).briefRows,
    hasFull = false,
  }: Pick<FailureLayout, 'rows' | 'hasFull'> = {},
): readonly string[] => {
  const { story, guarantee, named, furtherSteps, evidence, harm, repair } = failure
  const sign = signOfFailure(failure)
  return evidence === undefined
    ? highlightLines(story, highlightsOf(story, guarantee, rows, named), style, {
        sign,
        hasFull,
        furtherSteps,
      })
    : stepLines(
        {
          steps: evidence,
          sign,
          harm,
          file: repair?.frames?.at(-1)?.path,
          namesPeers: story.setup.lock.peers !== undefined,
        },
        style,
      )
}

export const causeLines = ({ repair }: Failure, style: Style): readonly string[] =>
  repair?.cause === undefined ? [] : labelled('cause:', repair.cause, style)

const closingLines = (failure: ShownFailure, docs: string, style: Style): readonly string[] => [
  ...fixLines(failure.repair, docs, style),
  ...commandAfter('html:', failure.html, style),
  ...commandAfter('show:', failure.command, style),
]

const openingLines = (
  failure: ShownFailure,
  layout: FailureLayout,
  style: Style,
): readonly string[] => [
  ...(failure.ending?.forgetsUnknown === true ? statement('unsure', FORGETS_UNKNOWN, style) : []),
  ...statement(layout.sign ?? signOfFailure(failure), headlineText(failure), {
    ...style,
    columns: layout.headColumns ?? style.columns,
  }),
  ...(layout.notes ?? []),
]

export const counterexampleLines = (
  failure: ShownFailure,
  layout: FailureLayout,
  style: Style,
): readonly string[] => {
  const { repair, edits = [] } = failure
  return [
    ...openingLines(failure, layout, style),
    ...conditionLines(failure, style),
    ...causeLines(failure, style),
    '',
    ...(layout.steps ?? failureStepLines(failure, style, layout)),
    '',
    ...frameLines(repair?.frames ?? [], style, { hasContext: edits.length === 0 }),
    ...editLines(edits, style),
    ...closingLines(failure, layout.docs, style),
  ]
}

/** A further counterexample of the same report. It may follow from the first one, so its command shows the rest. */
export const furtherLines = (
  failure: ShownFailure,
  layout: FailureLayout,
  style: Style,
): readonly string[] => {
  const { frames = [], cause, triedIn } = failure.repair ?? {}
  // The hint of a rule is for a lock that breaks only that rule.
  const isSure = (cause ?? triedIn ?? failure.original) !== undefined
  return [
    ...openingLines(failure, layout, style),
    // Without its steps, nothing else says which faults it takes.
    ...(failure.needs ? labelled('when:', failure.needs, style) : []),
    ...causeLines(failure, style),
    ...frames
      .slice(-1)
      .flatMap(({ path, firstLine }) => commandAfter('code:', `${path}:${firstLine}`, style)),
    ...closingLines(isSure ? failure : omitted(failure, 'repair'), layout.docs, style),
  ]
}

/** A note below a headline. */
export const noteLines = (text: string, style: Style): readonly string[] =>
  indented(2, text, style, style.paint.dim)

/** The numbers of steps to try, from the usual one down to the least that still explains something. */
export const rowCounts = (
  { setup }: Story,
  most = storyStyleOf(setup).briefRows,
): readonly number[] =>
  Array.from(
    { length: Math.max(1, most - storyStyleOf(setup).fewestRows + 1) },
    (_, less) => most - less,
  )
