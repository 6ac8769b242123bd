/** The picture of a run for a page without scripts: drawn in two widths, of which the style sheet shows one. */

import type { Picture } from '../../../explain/story/picture/picture.ts'
import { Chart } from '../chart/chart.tsx'
import { drawingOf } from '../chart/drawing.ts'

const WIDTHS = { wide: 1_000, narrow: 356 } as const

/** Both charts. `id` is unique on the page. */
export const FixedPicture = ({
  picture,
  id,
}: {
  readonly picture: Picture
  readonly id: string
}) => {
  const view = { fromMs: 0, toMs: picture.endMs, clocks: false }
  return (
    <div class="fixed-picture">
      {Object.entries(WIDTHS).map(([name, width]) => (
        <div class={name}>
          <Chart drawing={drawingOf({ picture, view, width, id: `${id}-${name}` })} width={width} />
        </div>
      ))}
    </div>
  )
}
