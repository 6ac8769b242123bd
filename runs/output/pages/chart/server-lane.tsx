/** The lane of a server: to whom it has granted the lock, and what faults do to it. */

import type { Disturbance } from '../../../explain/story/picture/disturbances.ts'
import { disturbanceText, isInstant } from '../../../explain/story/picture/lane-texts.ts'
import { lengthText } from '../words.ts'
import { barOf, colourOf, endX, fits, visible } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import type { Lane } from './layout.ts'
import { Diamond } from './signs.tsx'

interface OfLane {
  readonly drawing: Drawing
  readonly lane: Lane
}

const BANDS = {
  crashed: { css: 'down', textClass: 'small on-down' },
  cut: { css: 'cut', textClass: 'small halo' },
  disk: { css: 'paused', textClass: 'small' },
  lag: { css: 'paused', textClass: 'small' },
  paused: { css: 'paused', textClass: 'small' },
  refusing: { css: 'paused', textClass: 'small' },
  stall: { css: 'paused', textClass: 'small' },
  suspended: { css: 'paused', textClass: 'small' },
} as const

const Effect = ({ drawing, lane, one }: OfLane & { readonly one: Disturbance }) => {
  const { x, width } = barOf(drawing, one)
  const middle = lane.top + lane.height / 2
  const text = disturbanceText(one, lengthText)
  if (isInstant(one.kind)) {
    return (
      <>
        <Diamond x={x} y={middle} height={lane.height + 6} />
        <text x={x + 12} y={middle + 4} class="small halo">
          {text}
        </text>
      </>
    )
  }
  const { css, textClass } = BANDS[one.kind]
  return (
    <>
      <rect x={x} y={lane.top} width={Math.max(1.5, width)} height={lane.height} class={css} />
      {fits(text, width) && (
        <text x={x + 8} y={middle + 4} class={textClass}>
          {text}
        </text>
      )}
    </>
  )
}

export const ServerLane = ({ drawing, lane }: OfLane) => {
  const { picture, layout } = drawing
  const { name, top, height } = lane
  const middle = top + height / 2
  return (
    <>
      <line x1={layout.left} x2={endX(drawing)} y1={middle} y2={middle} class="life" />
      {visible(
        drawing,
        picture.votes.filter(({ server }) => server === name),
      ).map((vote) => (
        <rect
          {...barOf(drawing, vote)}
          y={top + 2}
          height={height - 4}
          fill={colourOf(drawing, vote.client)}
        />
      ))}
      {visible(
        drawing,
        picture.disturbances.filter(({ node }) => node === name),
      ).map((one) => (
        <Effect drawing={drawing} lane={lane} one={one} />
      ))}
    </>
  )
}
