/** Red frames around the beliefs of clients that all believe at once that they hold the lock. */

import { barOf, fits, laneOf, visible, widthOf } from './drawing.ts'
import type { Bar, Drawing } from './drawing.ts'
import type { Lane } from './layout.ts'

const NUMBERS = ['two', 'three', 'four']

/** The frame of an overlap, from its first lane to its last. */
interface Frame extends Bar {
  readonly first: Lane
  readonly last: Lane
  readonly text: string
}

const framesOf = (drawing: Drawing): readonly Frame[] =>
  visible(drawing, drawing.picture.overlaps).flatMap((overlap) => {
    // With many clients, some have no lane.
    const lanes = overlap.clients
      .flatMap((client) => laneOf(drawing, client) ?? [])
      .sort((one, other) => one.top - other.top)
    const [first] = lanes
    const last = lanes.at(-1)
    if (first === undefined || last === undefined) return []
    const count = overlap.clients.length
    const text = `${NUMBERS[count - 2] ?? count} at once`
    return [{ ...barOf(drawing, overlap), first, last, text }]
  })

export const Overlaps = ({ drawing }: { readonly drawing: Drawing }) => (
  <>
    {framesOf(drawing).map(({ x, width, first, last }) => {
      const gapTop = first.top + first.height
      return (
        <>
          <rect
            x={x}
            y={gapTop}
            width={width}
            height={Math.max(0, last.top - gapTop)}
            class="clash"
          />
          <rect
            x={x}
            y={first.top - 2}
            width={Math.max(width, 2)}
            height={last.top + last.height - first.top + 4}
            class="frame"
          />
        </>
      )
    })}
  </>
)

/** The baseline of a text in the gap below the first lane of a frame; undefined if the gap is too low. */
const baselineOf = ({ layout }: Drawing, { first, last }: Frame): number | undefined => {
  const gapTop = first.top + first.height
  const gap = (layout.lanes[layout.lanes.indexOf(first) + 1]?.top ?? gapTop) - gapTop
  if (first === last || gap <= 20) return undefined
  // Below the times of a clock, and above the name of the next lane.
  if (layout.isNarrow) return gapTop + gap - 27
  return gap < 30 ? gapTop + gap - 7 : gapTop + gap / 2 + 5
}

/** The distance of a text from its frame. */
const MARGIN = 7

/** The middle of the text of a frame that is too narrow for it: beside the frame, on the side with fewer arrows and frames. */
const beside = (drawing: Drawing, frame: Frame, all: readonly Frame[]): number => {
  const { picture, scale, layout } = drawing
  // Some fonts are wider than estimated.
  const half = widthOf(frame.text) / 2 + 7
  const obstacles = [
    ...all.flatMap(({ x, width }) => [x, x + width]),
    ...picture.operations.flatMap(({ kind, client, sentMs }) =>
      kind !== 'read' && (laneOf(drawing, client)?.top ?? Infinity) <= frame.first.top
        ? [scale.x(sentMs)]
        : [],
    ),
  ]
  const crossed = (middle: number): number =>
    obstacles.filter((x) => Math.abs(x - middle) < half + MARGIN / 2).length
  const [before, behind] = [frame.x - MARGIN - half, frame.x + frame.width + MARGIN + half].map(
    (middle) => Math.min(layout.right - half, Math.max(layout.left + half, middle)),
  ) as [number, number]
  return crossed(behind) < crossed(before) ? behind : before
}

/** The texts of the frames, above the arrows. If no frame has room for its text, the widest one has it at its side. */
export const OverlapTexts = ({ drawing }: { readonly drawing: Drawing }) => {
  const all = framesOf(drawing)
  const frames = all.filter((frame) => baselineOf(drawing, frame) !== undefined)
  // On a narrow page an arrow often passes behind it.
  const insideCss = drawing.layout.isNarrow ? 'in alarm halo' : 'in alarm'
  const inside = frames
    .filter(({ text, width }) => fits(text, width))
    .map((frame) => ({ frame, x: frame.x + frame.width / 2, css: insideCss }))
  const [widest] = frames.toSorted((one, other) => other.width - one.width)
  const texts =
    inside.length > 0 || widest === undefined
      ? inside
      : [{ frame: widest, x: beside(drawing, widest, all), css: 'in alarm halo' }]
  return (
    <>
      {texts.map(({ frame, x, css }) => (
        <text x={x} y={baselineOf(drawing, frame)} text-anchor="middle" class={css}>
          {frame.text}
        </text>
      ))}
    </>
  )
}
