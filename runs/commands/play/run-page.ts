/** Everything that the page of one run shows, as plain data: for reports on disk and for the playground. */

import { algorithms } from '#algorithms'
import { withAnswer } from '../../explain/answer/run-answer.ts'
import type { WithAnswer } from '../../explain/answer/run-answer.ts'
import { isPathReference } from '../../engine/plan/reference.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import { decides } from '../../engine/run/outcome.ts'
import { withPeerNames } from '../../engine/plan/peer-names.ts'
import { failureIn } from '../../explain/story/failure.ts'
import { mermaidText } from '../../explain/story/mermaid.ts'
import type { SequenceDiagram } from '../../explain/story/sequence/sequence-data.ts'
import { sequenceOf } from '../../explain/story/sequence/sequence.ts'
import { printable, printableJson } from '../../engine/plan/printable.ts'
import { drawPicture } from '../../explain/story/picture/picture.ts'
import type { Picture, PictureInput } from '../../explain/story/picture/picture.ts'
import { storyOf } from '../../explain/story/story.ts'
import type { Story } from '../../explain/story/story.ts'
import { testOf } from '../../explain/story/test-source.ts'
import type { Failure } from '../../explain/story/failure.ts'
import { isDefect } from '../../engine/endings/endings.ts'

/** A text that readers can copy. */
export interface CopyText {
  readonly name: string
  readonly text: string
}

/** The closest run that did not fail. */
export interface ClosestRun {
  readonly picture: Picture
  /** What is different in its plan, in words. */
  readonly difference: string
  /** When the two runs first differ. */
  readonly firstDifferenceMs?: number
}

/** The data of the page. */
export interface RunPage {
  readonly picture: Picture
  /** The steps of the run, with state and source. The data of the servers and the source come from `htmlReport` and `playRun`. */
  readonly sequence: SequenceDiagram
  /** For a defect: what its requests show. */
  readonly cause?: string
  readonly copies: readonly CopyText[]
  readonly closest?: ClosestRun
  /** The command that runs it again with the options of the advice. */
  readonly advised?: string
  /** The page of the campaign that found the run, in the same folder. */
  readonly index?: string
}

/** What the page shows besides the run. */
export interface RunPageOptions {
  /** The command that repeats the run, if it is not the one with the whole plan. */
  readonly repeat?: string | undefined
  readonly closest?: ClosestRun | undefined
}

/** The guarantee for a test of this run: the violated one, or one that held. None for a lock that a test could not find. */
const guaranteeFor = (input: WithAnswer<PictureInput>): string | undefined => {
  const { plan, setup, verdicts, asked } = input
  const isKnown =
    isPathReference(plan.algorithm) || algorithms.some(({ name }) => name === plan.algorithm)
  if (!isKnown) return undefined
  const held = verdicts.find(
    ({ guarantee, verdict }) => verdict === 'held' && decides(setup.lock, guarantee, asked),
  )
  return (input.answer.findings[0] ?? held)?.guarantee
}

/** The picture of a run. With its lock, similar plans are run to find its cause and its repair. */
export const pictureOf = (run: PictureInput, story?: Story): Picture =>
  drawPicture(withAnswer(run), story)

/** The texts of a picture with the numbers of the model, and the headline that says whether the run is within its assumptions. */
const inPeerTerms = (picture: Picture, failure: Failure | undefined): Picture => {
  const { headline, moments, verdicts } = picture
  const isOutside = failure?.ending !== undefined && !isDefect(failure.ending.name)
  const text = failure?.headline.slice(0, -1) ?? headline.text
  const detail = failure?.remarks.join(' ').slice(0, -1) || headline.detail
  return {
    ...picture,
    headline: {
      ...headline,
      text: printable(withPeerNames(text)),
      ...(detail && { detail: withPeerNames(detail) }),
    },
    moments: moments.map((one) => ({ ...one, text: withPeerNames(one.text) })),
    verdicts: verdicts.map((one) => ({
      ...one,
      isDocumented: one.isDocumented && !(isOutside && one.verdict === 'violated'),
      evidence: withPeerNames(one.evidence),
      proof: one.proof.map(withPeerNames),
    })),
  }
}

/** The page of a run. */
export const runPageOf = (run: PictureInput, { repeat, closest }: RunPageOptions = {}): RunPage => {
  const input = withAnswer(run)
  const plan = sparsePlan(input.plan)
  const story = storyOf(input)
  const guarantee = guaranteeFor(input)
  const failure = failureIn(input, story)
  const drawn = drawPicture(input, story)
  const picture = input.setup.lock.peers ? inPeerTerms(drawn, failure) : drawn
  const sequence = sequenceOf(input, story, failure)
  const cause =
    failure?.repair?.cause ??
    (failure?.harm === undefined ? undefined : failure.ending?.breach?.text)
  const withPlan = commandLine(['run', plan.algorithm, '--plan', printableJson(plan)])
  const options = picture.advice?.options
  // Other commands, such as `replay`, do not take these options.
  const changeable = repeat?.startsWith(`${commandLine(['run'])} `) === true ? repeat : withPlan
  return {
    picture,
    sequence,
    ...(cause === undefined ? {} : { cause: printable(cause) }),
    copies: [
      { name: 'Command', text: repeat ?? withPlan },
      { name: 'Plan', text: `${printableJson(plan, 2)}\n` },
      ...(guarantee === undefined ? [] : [{ name: 'Test', text: testOf(input.plan, guarantee) }]),
      { name: 'Mermaid diagram', text: mermaidText(sequence) },
    ],
    ...(closest === undefined ? {} : { closest }),
    ...(options === undefined ? {} : { advised: `${changeable} ${options}` }),
  }
}
