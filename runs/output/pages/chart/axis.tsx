/** The axis: the moments with their times, and a tick for every second, which crowd where time is folded. */

import { momentText } from '../words.ts'
import type { Drawing } from './drawing.ts'

const STEPS_MS = [0.5, 1, 5, 10, 100, 1_000, 5_000, 10_000, 60_000, 600_000, 3_600_000]
const TICKS_MAX = 60

/** Times that are nearer than this to the last label show the distance from it. */
const NEAR_MS = 50

/** Regular ticks; none if the run is longer than any step allows. */
const ticksOf = ({ fromMs, toMs }: Drawing['view']): readonly number[] => {
  const step = STEPS_MS.find((one) => (toMs - fromMs) / one <= TICKS_MAX)
  if (step === undefined) return []
  const first = Math.ceil(fromMs / step)
  return Array.from({ length: TICKS_MAX + 1 }, (_, index) => (first + index) * step).filter(
    (atMs) => atMs <= toMs,
  )
}

interface Label {
  readonly x: number
  readonly tickX: number
  readonly text: string
  readonly isFine: boolean
}

/** As many labels as there is room for. */
const labelsOf = ({ scale, layout }: Drawing, width: number): readonly Label[] => {
  const labels: Label[] = []
  let edge = -Infinity
  let baseMs: number | undefined
  for (const atMs of scale.times) {
    const isFar = baseMs === undefined || (!layout.isShort && atMs - baseMs >= NEAR_MS)
    const text = isFar
      ? atMs === 0
        ? '0'
        : momentText(atMs, layout.isShort)
      : `+${+(atMs - (baseMs ?? 0)).toFixed(1)} ms`
    const half = text.length * 3.4
    const x = Math.min(
      Math.max(scale.x(atMs), layout.left + (layout.isNarrow ? half : 0)),
      width - half,
    )
    if (x - half < edge + 6) continue
    if (isFar) baseMs = atMs
    labels.push({ x, tickX: scale.x(atMs), text, isFine: !isFar })
    edge = x + half
  }
  return labels
}

/** The height of the axis. */
export const AXIS_HEIGHT = 34

/** The axis, below the last lane. */
export const Axis = ({ drawing, width }: { readonly drawing: Drawing; readonly width: number }) => {
  const { scale, layout, view } = drawing
  const top = layout.bottom + 3
  return (
    <>
      {ticksOf(view).map((atMs) => (
        <line x1={scale.x(atMs)} x2={scale.x(atMs)} y1={top} y2={top + 5} class="minor" />
      ))}
      {labelsOf(drawing, width).map(({ x, tickX, text, isFine }) => (
        <>
          <line x1={tickX} x2={tickX} y1={top} y2={top + 9} class="major" />
          <text x={x} y={top + 23} class={isFine ? 'tick fine' : 'tick'} text-anchor="middle">
            {text}
          </text>
        </>
      ))}
    </>
  )
}
