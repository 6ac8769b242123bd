/** The lanes of an operation: who had each key, the jobs of each client with their requests, and the invariant. */

import { briefRequest } from '../../../engine/plan/job-words.ts'
import { spanTexts } from '../../../explain/story/picture/job-spans.ts'
import type { JobSpan } from '../../../explain/story/picture/job-spans.ts'
import type { Moment } from '../../../explain/story/picture/picture.ts'
import { Bands } from './bands.tsx'
import { barOf, colourOf, endX, fits, textColourOf, visible } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import { hasOwnTime, LABEL_HEIGHT, labelLinesOf } from './layout.ts'
import type { Lane } from './layout.ts'
import { Burst, Diamond } from './signs.tsx'

interface OfLane {
  readonly drawing: Drawing
  readonly lane: Lane
}

const Life = ({ drawing, lane: { top, height } }: OfLane) => (
  <path d={`M${drawing.layout.left},${top + height / 2}H${endX(drawing)}`} class="life" />
)

const Bars = ({
  drawing,
  lane,
  spans = [],
}: OfLane & { readonly spans: readonly JobSpan[] | undefined }) => (
  <>
    {visible(
      drawing,
      spans.filter((one) => one.lane === lane.name),
    ).map((span) => {
      const { client, fromMs, toMs } = span
      const bar = barOf(drawing, span)
      // The sign of a pause would cover the text.
      const pause = drawing.picture.disturbances.find(
        (one) =>
          one.node === lane.name &&
          one.kind === 'paused' &&
          one.fromMs >= fromMs &&
          one.toMs <= toMs,
      )
      const room = barOf(drawing, pause ?? span)
      const indent = pause ? 16 : 6
      return (
        <>
          <rect
            {...bar}
            y={lane.top}
            height={lane.height}
            rx={3}
            fill={colourOf(drawing, client)}
          />
          <text
            x={room.x + indent}
            y={lane.top + lane.height / 2 + 5}
            class="in"
            style={{ fill: textColourOf(drawing, client) }}
          >
            {spanTexts(span).find((text) => fits(text, room.width + 12 - 2 * indent))}
          </text>
        </>
      )
    })}
  </>
)

/** Of the font of requests, whose letters all have one width. */
const LETTER_PIXELS = 6.7
const LABEL_MAX = 46
/** More marks than this would only be a grey area. */
const REQUESTS_MAX = 300

interface Label {
  readonly text: string
  readonly x: number
  readonly right: number
  readonly line: number
}

/** Gives each request a free place below its mark, as long as there is one. Those that explain the run come first. */
const labelsOf = ({ scale, layout, picture }: Drawing, requests: readonly Moment[]) => {
  const labels = new Map<Moment, Label>()
  const lines = Array.from({ length: labelLinesOf(picture) }, (_, line) => line)
  // From the right, so that the line to a text seldom crosses another text.
  for (const one of requests.toReversed().sort((a, b) => Number(b.isKey) - Number(a.isKey))) {
    const text = briefRequest(one.request ?? '', one.isKey ? LABEL_MAX : LABEL_MAX / 2)
    const width = text.length * LETTER_PIXELS + 8
    const x = Math.min(scale.x(one.atMs), layout.right - width)
    const line = lines.find((free) =>
      [...labels.values()].every(
        (other) => other.line !== free || other.right < x || other.x > x + width,
      ),
    )
    if (line !== undefined) labels.set(one, { text, x, right: x + width, line })
  }
  return labels
}

const Requests = ({ drawing, lane }: OfLane) => {
  const { picture, view, scale } = drawing
  const requests = picture.moments
    .filter(
      ({ request, node, atMs }) =>
        request !== undefined && node === lane.name && atMs >= view.fromMs && atMs <= view.toMs,
    )
    .filter(({ isKey }, index) => isKey || index < REQUESTS_MAX)
  const labels = labelsOf(drawing, requests)
  const bottom = lane.top + lane.height
  const below = bottom + 6 + (view.clocks || hasOwnTime(picture, lane.name) ? LABEL_HEIGHT : 0)
  const yOf = (label: Label | undefined): number =>
    label ? below + (label.line + 1) * LABEL_HEIGHT : bottom
  return (
    <>
      {requests.map((one) => (
        <>
          <path d={`M${scale.x(one.atMs)},${bottom}V${yOf(labels.get(one))}`} class="leader" />
          <circle cx={scale.x(one.atMs)} cy={bottom} r={3} class="instant halo">
            <title>{one.text}</title>
          </circle>
        </>
      ))}
      {[...labels].map(([{ isKey }, label]) => (
        <text x={label.x + 3} y={yOf(label)} class={isKey ? 'request halo' : 'request halo fine'}>
          {label.text}
        </text>
      ))}
    </>
  )
}

export const JobLane = (own: OfLane) => (
  <>
    <Life {...own} />
    <Bands {...own} />
    <Bars {...own} spans={own.drawing.picture.operation?.jobs} />
    <Requests {...own} />
  </>
)

export const KeyLane = (own: OfLane) => (
  <>
    <Life {...own} />
    <Bars {...own} spans={own.drawing.picture.operation?.keys} />
  </>
)

export const InvariantLane = ({ drawing, lane }: OfLane) => {
  const { picture, scale, view, layout } = drawing
  const checked = picture.operation?.checked
  const { atMs = picture.endMs, why } = checked ?? {}
  const [x, y] = [scale.x(atMs), lane.top + lane.height / 2]
  const text = why === undefined ? (checked ? 'holds' : 'not called') : `fails: ${why}`
  return (
    <>
      <Life drawing={drawing} lane={lane} />
      {atMs <= view.toMs && (
        <>
          {why === undefined ? <Diamond x={x} y={y} height={16} /> : <Burst x={x} y={y} />}
          <text
            x={x - 24}
            y={y + 5}
            text-anchor="end"
            class={why === undefined ? 'in chip' : 'in chip alarm'}
          >
            {briefRequest(text, Math.max(12, Math.floor((x - 24 - layout.left) / 8)))}
          </text>
        </>
      )}
    </>
  )
}
