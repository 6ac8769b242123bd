/** Everything that the page of one run shows, as plain data: for reports on disk and for the playground. */

import { algorithms } from '#algorithms'
import { withAnswer } from '../../explain/answer/run-answer.ts'
import type { WithAnswer } from '../../explain/answer/run-answer.ts'
import { isPathReference } from '../../engine/plan/reference.ts'
import { commandLine } from '../../engine/plan/repeat.ts'
import { sparsePlan } from '../../engine/plan/sparse.ts'
import { decides } from '../../engine/run/outcome.ts'
import { mermaidOf } from '../../explain/story/mermaid.ts'
import { printableJson } from '../../engine/plan/printable.ts'
import { drawPicture } from '../../explain/story/picture/picture.ts'
import type { Picture, PictureInput } from '../../explain/story/picture/picture.ts'
import { storyOf } from '../../explain/story/story.ts'
import type { Story } from '../../explain/story/story.ts'
import { testOf } from '../../explain/story/test-source.ts'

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

/** The page of a run. */
export const runPageOf = (run: PictureInput, { repeat, closest }: RunPageOptions = {}): RunPage => {
  const input = withAnswer(run)
  const plan = sparsePlan(input.plan)
  const story = storyOf(input)
  const guarantee = guaranteeFor(input)
  const picture = drawPicture(input, story)
  const withPlan = commandLine(['run', plan.algorithm, '--plan', printableJson(plan)])
  const options = picture.advice?.options
  // Other commands, such as `replay`, do not take these options.
  const changeable = repeat?.startsWith(`${commandLine(['run'])} `) === true ? repeat : withPlan
  return {
    picture,
    copies: [
      { name: 'Command', text: repeat ?? withPlan },
      { name: 'Plan', text: `${printableJson(plan, 2)}\n` },
      ...(guarantee === undefined ? [] : [{ name: 'Test', text: testOf(input.plan, guarantee) }]),
      { name: 'Mermaid diagram', text: mermaidOf(story, input.answer.findings[0]?.guarantee) },
    ],
    ...(closest === undefined ? {} : { closest }),
    ...(options === undefined ? {} : { advised: `${changeable} ${options}` }),
  }
}
