/** Red frames in the band of the lock, where the servers had granted it to two holds at once. */

import { doubleGrantsIn } from '../../../explain/story/picture/granted-twice.ts'
import { barOf, visible, widthOf } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import type { Lane } from './layout.ts'

/** On a narrow page, the names of the lanes take this much of the gaps between them. */
const NAME_PIXELS = 110

const TEXT = 'granted twice'

/** The frames. The first one has its name below it. */
export const DoubleGrants = ({
  drawing,
  lane,
}: {
  readonly drawing: Drawing
  readonly lane: Lane
}) => {
  const { left, right, isNarrow } = drawing.layout
  const bars = visible(drawing, doubleGrantsIn(drawing.picture)).map((one) => barOf(drawing, one))
  const [first] = bars
  if (first === undefined) return null
  const half = widthOf(TEXT) / 2 + 7
  const least = (isNarrow ? NAME_PIXELS : left) + half
  return (
    <>
      {bars.map(({ x, width }) => (
        <rect
          x={x}
          y={lane.top - 2}
          width={Math.max(width, 2)}
          height={lane.height + 4}
          class="frame"
        />
      ))}
      <text
        x={Math.min(right - half, Math.max(least, first.x + first.width / 2))}
        y={lane.top + lane.height + 17}
        text-anchor="middle"
        class="in alarm"
      >
        {TEXT}
      </text>
    </>
  )
}
