/** What every part of a chart needs: the picture, its lanes and its scale. */

import { counterOf } from '../../../explain/story/picture/operations.ts'
import { foldedScale } from '../../../explain/story/picture/scale.ts'
import type { Anchor, Scale } from '../../../explain/story/picture/scale.ts'
import type { Picture } from '../../../explain/story/picture/picture.ts'
import type { Span } from '../../../explain/story/picture/span.ts'
import { numeral } from '../words.ts'
import type { ChartView, Lane, Layout } from './layout.ts'
import { layoutOf } from './layout.ts'

/** A chart that is being drawn. */
export interface Drawing {
  readonly picture: Picture
  readonly view: ChartView
  readonly layout: Layout
  readonly scale: Scale
  /** Distinguishes the patterns of several charts on one page. */
  readonly id: string
}

/** Room after the end of the run, which shows what the data came to. */
const TAIL = { wide: 0.09, narrow: 0.1 } as const
const TAIL_PIXELS_MIN = 78

/** What the data came to, if increments were lost: `1, not 2`. */
export const shortfallOf = ({ operations }: Picture): string | undefined => {
  const { value, what } = operations.findLast(({ kind }) => kind === 'written') ?? {}
  const { expected } = counterOf(operations)
  return value === undefined || what !== undefined || value >= expected
    ? undefined
    : `${numeral(value)}, not ${numeral(expected)}`
}

/** The room that this text needs besides its own: for the star before it, and a margin. */
const SHORTFALL_PIXELS = 31

/** The moments of a run that its scale gives room to. */
const anchorsOf = ({
  beliefs,
  grants,
  disturbances,
  operations,
  doubts,
  decisions,
  operation,
  moments,
  setup,
}: Picture): readonly Anchor[] => [
  ...[...beliefs, ...doubts].flatMap(({ fromMs, toMs }) => [
    { atMs: fromMs, hasSign: true },
    { atMs: toMs, hasSign: false },
  ]),
  ...[...grants, ...(operation?.keys ?? [])].flatMap(({ fromMs, toMs }) => [
    { atMs: fromMs, hasSign: false },
    { atMs: toMs, hasSign: true },
  ]),
  ...disturbances.flatMap(({ fromMs, toMs }) => [
    { atMs: fromMs, hasSign: true },
    { atMs: toMs, hasSign: true },
  ]),
  ...operations.map(({ atMs, kind }) => ({ atMs, hasSign: kind !== 'read' })),
  ...decisions.map(({ atMs }) => ({ atMs, hasSign: true })),
  ...(operation
    ? moments
        .filter(({ node }) => setup.nodes.clients.includes(node))
        .map(({ atMs, isKey, request }) => ({ atMs, hasSign: isKey || request !== undefined }))
    : []),
]

export interface DrawingInput {
  readonly picture: Picture
  readonly view: ChartView
  readonly width: number
  readonly id: string
  /** Other runs on the same scale. */
  readonly beside?: readonly Picture[]
  /** A scale to keep, while something is being dragged. */
  readonly scale?: Scale | undefined
}

/** Prepares a chart. */
export const drawingOf = ({
  picture,
  view,
  width,
  id,
  beside = [],
  scale,
}: DrawingInput): Drawing => {
  const layout = layoutOf(picture, view, width)
  const { left, right, isNarrow } = layout
  const endMs = Math.max(picture.endMs, ...beside.map((one) => one.endMs))
  const share = (right - left) * (isNarrow ? TAIL.narrow : TAIL.wide)
  const shortfall = shortfallOf(picture)
  const needed = shortfall === undefined ? 0 : widthOf(shortfall) + SHORTFALL_PIXELS
  const tail = view.toMs < endMs ? 0 : Math.max(share, needed, isNarrow ? 0 : TAIL_PIXELS_MIN)
  return {
    picture,
    view,
    layout,
    id,
    scale:
      scale ??
      foldedScale([picture, ...beside].flatMap(anchorsOf), {
        fromMs: view.fromMs,
        toMs: view.toMs,
        left,
        right: right - tail,
      }),
  }
}

/** The lane of a node, if it has one. */
export const laneOf = ({ layout }: Drawing, name: string): Lane | undefined =>
  layout.lanes.find((lane) => lane.name === name)

/** The pixels of a period. */
export interface Bar {
  readonly x: number
  readonly width: number
}

/** The pixels of a period. */
export const barOf = ({ scale }: Drawing, { fromMs, toMs }: Span): Bar => {
  const x = scale.x(fromMs)
  return { x, width: Math.max(0, scale.x(toMs) - x) }
}

/** Where the run ends. Only the lane of the data goes on, to show the result. */
export const endX = ({ scale, view, picture }: Drawing): number =>
  scale.x(Math.min(view.toMs, picture.endMs))

/** Narrower periods are drawn only where nothing else is. */
const PIXELS_MIN = 0.75

/** The periods that can be seen, without those that would be drawn over one another. */
export const visible = <One extends Span>(
  drawing: Drawing,
  spans: readonly One[],
): readonly One[] => {
  const { view, scale } = drawing
  let filledUpTo = -Infinity
  return spans.filter((span) => {
    if (span.toMs < view.fromMs || span.fromMs > view.toMs) return false
    const { x, width } = barOf(drawing, span)
    if (width < PIXELS_MIN && x < filledUpTo + PIXELS_MIN) return false
    filledUpTo = Math.max(filledUpTo, scale.x(span.toMs))
    return true
  })
}

/** The colour of a client, and of text on it, as properties of the style sheet. */
export const colourOf = ({ picture }: Drawing, client: string): string =>
  `var(--client-${(Math.max(0, picture.setup.nodes.clients.indexOf(client)) % COLOURS) + 1})`

/** The colour of text on the colour of a client. */
export const textColourOf = (drawing: Drawing, client: string): string =>
  colourOf(drawing, client).replace('--client', '--on-client')

/** After so many clients the colours repeat. */
export const COLOURS = 6

/** The pattern in the colour of a client, for what it believes wrongly. */
export const hatchOf = ({ picture, id }: Drawing, client: string): string =>
  `${id}-${Math.max(0, picture.setup.nodes.clients.indexOf(client)) % COLOURS}`

const NARROW_LETTERS = /[fijlrt\s.,]/g

/** The pixels that a text takes, by the widths of letters in common fonts. */
export const widthOf = (text: string): number => {
  const narrow = text.match(NARROW_LETTERS)?.length ?? 0
  return (text.length - narrow) * 8.4 + narrow * 4.5
}

/** Whether a text fits into so many pixels, with room around it. */
export const fits = (text: string, width: number): boolean => widthOf(text) + 16 < width
