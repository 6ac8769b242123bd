/** Grey bands behind the lane of a client while it is paused, down or partitioned. */

import type { Disturbance } from '../../../explain/story/picture/disturbances.ts'
import { barOf, fits, visible } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import type { Lane } from './layout.ts'

const CLASSES: Readonly<Partial<Record<Disturbance['kind'], string>>> = {
  paused: 'paused',
  suspended: 'paused',
  crashed: 'down',
  cut: 'cut',
}

export const Bands = ({ drawing, lane }: { readonly drawing: Drawing; readonly lane: Lane }) => {
  const own = drawing.picture.disturbances.filter(
    ({ node, kind }) => node === lane.name && CLASSES[kind] !== undefined,
  )
  return (
    <>
      {visible(drawing, own).map((one) => {
        const bar = barOf(drawing, one)
        const text = one.stopped ?? 'crashed'
        return (
          <>
            <rect
              {...bar}
              y={lane.top - 8}
              height={lane.height + 16}
              rx={6}
              class={CLASSES[one.kind]}
            />
            {one.kind === 'crashed' && fits(text, bar.width) && (
              <text x={bar.x + 10} y={lane.top + lane.height / 2 + 5} class="in on-down">
                {text}
              </text>
            )}
          </>
        )
      })}
    </>
  )
}
