/** A mark on the lane of a client where it gets SIGTERM. */

import { laneOf, visible } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import { Diamond } from './signs.tsx'

/** The marks. Their text is above the lane, because the client may go on working. */
export const Signals = ({ drawing }: { readonly drawing: Drawing }) => {
  const signals = drawing.picture.disturbances.filter(({ kind }) => kind === 'signal')
  return (
    <>
      {visible(drawing, signals).map(({ node, fromMs }) => {
        const lane = laneOf(drawing, node)
        if (lane === undefined || lane.kind === 'server') return null
        const x = drawing.scale.x(fromMs)
        return (
          <>
            <Diamond x={x} y={lane.top} height={16} />
            <text x={x + 6} y={lane.top - 11} class="small halo">
              SIGTERM
            </text>
          </>
        )
      })}
    </>
  )
}
