/** A part of the time axis that is selected by dragging the mouse across the chart, to zoom to it. */

import { useState } from 'preact/hooks'
import type { Drawing } from '../chart/drawing.ts'
import { isOfNode } from '../chart/layout.ts'
import { followPointer } from '../chart/pointer.ts'
import type { TimeWindow } from './gestures.ts'

/** A click so close to a lane means it. */
const LANE_MARGIN = 6

/** Shorter drags are clicks. */
const PIXELS_MIN = 6

/** The area that can be dragged across, and the selection. */
export const Selection = ({
  drawing,
  onSelect,
  onAdd,
}: {
  readonly drawing: Drawing
  readonly onSelect: (window: TimeWindow) => void
  /** A double click on the lane of a node adds a fault there. */
  readonly onAdd?: ((node: string, atMs: number) => void) | undefined
}) => {
  const [selected, setSelected] = useState<readonly [from: number, to: number] | undefined>()
  const { left, right, bottom } = drawing.layout
  const begin = (down: PointerEvent): void => {
    // A finger scrolls the page.
    if (down.pointerType !== 'mouse') return
    const inside = (x: number): number => Math.min(right, Math.max(left, x))
    followPointer(down, {
      moved: (x, startX) => setSelected([inside(startX), inside(x)]),
      released(x, startX) {
        setSelected(undefined)
        const from = inside(Math.min(x, startX))
        const to = inside(Math.max(x, startX))
        if (to - from < PIXELS_MIN) return
        onSelect({ fromMs: drawing.scale.timeAt(from), toMs: drawing.scale.timeAt(to) })
      },
    })
  }
  const add = (event: MouseEvent): void => {
    const svg = (event.currentTarget as SVGElement).ownerSVGElement
    if (svg === null || onAdd === undefined) return
    const { left: x, top: y } = svg.getBoundingClientRect()
    const lane = drawing.layout.lanes
      .filter(isOfNode)
      .find(
        ({ top, height }) =>
          event.clientY - y >= top - LANE_MARGIN && event.clientY - y <= top + height + LANE_MARGIN,
      )
    if (lane !== undefined) onAdd(lane.name, drawing.scale.timeAt(event.clientX - x))
  }
  const [from, to] = selected ?? [0, 0]
  return (
    <>
      <rect
        x={left}
        y={0}
        width={right - left}
        height={bottom + 30}
        class="selectable"
        onPointerDown={begin}
        onDblClick={add}
      />
      {selected !== undefined && (
        <rect
          x={Math.min(from, to)}
          y={0}
          width={Math.abs(to - from)}
          height={bottom + 12}
          class="selection"
        />
      )}
    </>
  )
}
