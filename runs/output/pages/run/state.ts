/** What a reader has chosen on the page of a run, and its form in the address. */

import type { Picture } from '../../../explain/story/picture/picture.ts'

/** The choices of a reader. */
export interface Choices {
  readonly fromMs: number
  readonly toMs: number
  readonly messages: boolean
  readonly clocks: boolean
  /** Whether the closest run that did not fail is shown as well. */
  readonly compare: boolean
  /** The chosen event, by its index in `moments`. */
  readonly event: number | undefined
}

/** What is shown at first: the whole run, also if it becomes longer because its plan changes. */
export const wholeRun = (): Choices => ({
  fromMs: 0,
  toMs: Infinity,
  messages: false,
  clocks: false,
  compare: false,
  event: undefined,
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

const FLAGS = ['messages', 'clocks', 'compare'] as const

const numberIn = (parameters: URLSearchParams, name: string): number | undefined => {
  const text = parameters.get(name)
  const value = Number(text)
  return text === null || text === '' || !Number.isFinite(value) ? undefined : value
}

/** The choices in an address such as `#event=4&from=10999&to=11005`. Whatever makes no sense for this run is ignored. */
export const choicesIn = (hash: string, picture: Picture): Choices => {
  const parameters = new URLSearchParams(hash.replace(/^#/, ''))
  const event = numberIn(parameters, 'event')
  const from = numberIn(parameters, 'from')
  const to = numberIn(parameters, 'to')
  const index = event === undefined ? -1 : event - 1
  const opened = event === undefined ? firstWindow(picture) : wholeRun()
  return {
    ...(from === undefined && to === undefined
      ? opened
      : zoomed(wholeRun(), from ?? 0, to ?? picture.endMs, picture.endMs)),
    ...Object.fromEntries(FLAGS.map((name) => [name, parameters.has(name)])),
    event: Number.isInteger(index) && index in picture.moments ? index : undefined,
  }
}

/** The address of these choices. */
export const hashOf = (choices: Choices, { endMs }: Picture): string => {
  const { fromMs, toMs, event } = choices
  const parts = [
    ...(event === undefined ? [] : [`event=${event + 1}`]),
    ...(fromMs > 0 || toMs < endMs ? [`from=${+fromMs.toFixed(3)}`, `to=${+toMs.toFixed(3)}`] : []),
    ...FLAGS.filter((name) => choices[name]),
  ]
  return parts.length === 0 ? '' : `#${parts.join('&')}`
}
