/** ❚❚ and ▶ where a client is paused and where it resumes. */

import { laneOf, visible } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import { Disc } from './signs.tsx'

/** The signs, above everything else. */
export const Pauses = ({ drawing }: { readonly drawing: Drawing }) => {
  const { picture, view, scale } = drawing
  const pauses = picture.disturbances.filter(
    ({ kind }) => kind === 'paused' || kind === 'suspended',
  )
  return (
    <>
      {visible(drawing, pauses).map(({ node, fromMs, toMs, isOver }) => {
        const lane = laneOf(drawing, node)
        if (lane === undefined || lane.kind === 'server') return null
        const y = lane.top + lane.height / 2
        return (
          <>
            {fromMs >= view.fromMs && <Disc x={scale.x(fromMs)} y={y} sign="pause" />}
            {isOver && toMs <= view.toMs && <Disc x={scale.x(toMs)} y={y} sign="resume" />}
          </>
        )
      })}
    </>
  )
}
