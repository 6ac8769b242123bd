/** Handles on the faults of a run that can be changed: the first one moves the fault, the second one changes its length. */

import type { Disturbance } from '../../../explain/story/picture/disturbances.ts'
import { laneOf } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import { followPointer } from './pointer.ts'

/** Which end of a fault is dragged. */
export type FaultEdge = 'start' | 'end'

/** A drag of one end of a fault to a time. */
export interface FaultDrag {
  /** Its index in the plan. */
  readonly fault: number
  readonly edge: FaultEdge
  /** Where that end was when the drag began. */
  readonly fromMs: number
  readonly toMs: number
  /** Whether the pointer was let go. */
  readonly isOver: boolean
}

const RADIUS = 15

const edgesOf = ({
  fromMs,
  toMs,
  isOver,
}: Disturbance): readonly (readonly [FaultEdge, number])[] => [
  ['start', fromMs],
  ...(isOver && toMs > fromMs ? [['end', toMs] as const] : []),
]

/** The handles. They follow the pointer on the scale that the chart had when the drag began. */
export const FaultHandles = ({
  drawing,
  onDrag,
  onRemove,
}: {
  readonly drawing: Drawing
  readonly onDrag: (drag: FaultDrag) => void
  /** A double click removes the fault. */
  readonly onRemove?: ((fault: number) => void) | undefined
}) => {
  const { scale, picture } = drawing
  const begin = (down: PointerEvent, fault: number, edge: FaultEdge, fromMs: number): void => {
    down.preventDefault()
    down.stopPropagation()
    let hasMoved = false
    const report = (x: number, startX: number, isOver: boolean): void => {
      const toMs = Math.max(0, fromMs + scale.timeAt(x) - scale.timeAt(startX))
      onDrag({ fault, edge, fromMs, toMs, isOver })
    }
    followPointer(down, {
      moved(x, startX) {
        hasMoved = true
        report(x, startX, false)
      },
      // A click changes nothing.
      released: (x, startX) => hasMoved && report(x, startX, true),
    })
  }
  return (
    <>
      {picture.disturbances.map((one) => {
        const lane = laneOf(drawing, one.node)
        const { fault } = one
        if (lane === undefined || fault === undefined) return null
        return edgesOf(one).map(([edge, atMs]) => (
          <circle
            key={`${fault} ${edge} ${one.node}`}
            cx={scale.x(atMs)}
            cy={one.kind === 'signal' ? lane.top : lane.top + lane.height / 2}
            r={RADIUS}
            class="handle"
            data-fault={fault}
            data-edge={edge}
            onPointerDown={(event) => begin(event, fault, edge, atMs)}
            onDblClick={() => onRemove?.(fault)}
          />
        ))
      })}
    </>
  )
}
