/** What a reader has chosen on the page of a run, and its form in the address. */

import type { Picture } from '../../../explain/story/picture/picture.ts'
import type { SequenceDiagram } from '../../../explain/story/sequence/sequence-data.ts'

/** The choices of a reader. */
export interface Choices {
  readonly fromMs: number
  readonly toMs: number
  readonly clocks: boolean
  /** Whether the closest run that did not fail is shown as well. */
  readonly compare: boolean
  /** The chosen step of the diagram; undefined for the one at which it opens. */
  readonly step: number | undefined
}

/** What is shown at first: the whole run, also if it becomes longer because its plan changes. */
export const wholeRun = (): Choices => ({
  fromMs: 0,
  toMs: Infinity,
  clocks: false,
  compare: false,
  step: undefined,
})

/** The shortest window. */
const WINDOW_MIN_MS = 0.5

const limited = (value: number, min: number, max: number): number =>
  Math.min(max, Math.max(min, value))

/** The choices with another window, inside of the run. */
export const zoomed = (choices: Choices, fromMs: number, toMs: number, endMs: number): Choices => {
  const min = Math.min(WINDOW_MIN_MS, endMs)
  const from = limited(fromMs, 0, endMs - min)
  return { ...choices, fromMs: from, toMs: limited(toMs, from + min, endMs) }
}

/** The choices with a window that is so many times as long, around a moment. The moment keeps its place if it is in view. */
export const zoomedAt = (
  choices: Choices,
  atMs: number,
  factor: number,
  endMs: number,
): Choices => {
  const [fromMs, toMs] = [choices.fromMs, Math.min(choices.toMs, endMs)]
  const share = atMs >= fromMs && atMs <= toMs ? (atMs - fromMs) / (toMs - fromMs || 1) : 0.5
  const lengthMs = (toMs - fromMs) * factor
  const startMs = limited(atMs - share * lengthMs, 0, Math.max(0, endMs - lengthMs))
  return zoomed(choices, startMs, startMs + lengthMs, endMs)
}

/** A run with more grants opens at the part that explains it. */
const GRANTS_MAX = 40
/** That part, as a share of the run, must be shorter than this; otherwise nothing is gained. */
const PART_MAX = 0.6

/** What is shown if the address names no window: of a long run that went wrong, the part from the first to the last sentence about it. */
const firstWindow = ({ grants, moments, endMs }: Picture): Choices => {
  const times = moments.filter(({ isKey }) => isKey).map(({ atMs }) => atMs)
  const [first = 0, last = endMs] = [times[0], times.at(-1)]
  const isPart = moments.some(({ isClash }) => isClash) && last - first < PART_MAX * endMs
  if (grants.length <= GRANTS_MAX || !isPart) return wholeRun()
  const margin = (last - first) / 10
  return zoomed(wholeRun(), first - margin, last + margin, endMs)
}

const FLAGS = ['clocks', 'compare'] as const

const numberIn = (parameters: URLSearchParams, name: string): number | undefined => {
  const text = parameters.get(name)
  const value = Number(text)
  return text === null || text === '' || !Number.isFinite(value) ? undefined : value
}

/** The choices in an address such as `#step=4&from=10999&to=11005`; `event=4` names a step by its sentence. Whatever makes no sense for this run is ignored. */
export const choicesIn = (
  hash: string,
  picture: Picture,
  { steps, stepOfRow }: SequenceDiagram,
): Choices => {
  const parameters = new URLSearchParams(hash.replace(/^#/, ''))
  const event = numberIn(parameters, 'event')
  const from = numberIn(parameters, 'from')
  const to = numberIn(parameters, 'to')
  const named = numberIn(parameters, 'step')
  const index = named === undefined ? (stepOfRow[(event ?? 0) - 1] ?? -1) : named - 1
  const opened = (named ?? event) === undefined ? firstWindow(picture) : wholeRun()
  return {
    ...(from === undefined && to === undefined
      ? opened
      : zoomed(wholeRun(), from ?? 0, to ?? picture.endMs, picture.endMs)),
    ...Object.fromEntries(FLAGS.map((name) => [name, parameters.has(name)])),
    step: Number.isInteger(index) && index in steps ? index : undefined,
  }
}

/** The address of these choices. */
export const hashOf = (choices: Choices, { endMs }: Picture): string => {
  const { fromMs, toMs, step } = choices
  const parts = [
    ...(step === undefined ? [] : [`step=${step + 1}`]),
    ...(fromMs > 0 || toMs < endMs ? [`from=${+fromMs.toFixed(3)}`, `to=${+toMs.toFixed(3)}`] : []),
    ...FLAGS.filter((name) => choices[name]),
  ]
  return parts.length === 0 ? '' : `#${parts.join('&')}`
}
