/** A mark on the lane of a client where its clock reaches a due time. */

import { laneOf, visible } from './drawing.ts'
import type { Drawing } from './drawing.ts'

/** The marks: a dashed line through the lane, with a word above it. */
export const DueMarks = ({ drawing }: { readonly drawing: Drawing }) => {
  const { dues = [], setup } = drawing.picture
  // Marks at the same instant hide one another only on the same lane.
  const shown = setup.nodes.clients.flatMap((client) =>
    visible(
      drawing,
      dues.filter(({ node }) => node === client),
    ),
  )
  return (
    <>
      {shown.map(({ node, fromMs }) => {
        const lane = laneOf(drawing, node)
        if (lane === undefined) return null
        const x = drawing.scale.x(fromMs)
        return (
          <>
            <line class="due" x1={x} x2={x} y1={lane.top - 20} y2={lane.top + 28} />
            <text x={x + 4} y={lane.top - 11} class="small halo">
              due
            </text>
          </>
        )
      })}
    </>
  )
}
