/** The data have the colour of the client that wrote last. A stale write that the store accepts gets a red star, one that it refuses hits a wall. */

import { counterOf } from '../../../explain/story/picture/operations.ts'
import type { Operation } from '../../../explain/story/picture/operations.ts'
import { numeral } from '../words.ts'
import { colourOf, fits, laneOf, shortfallOf, textColourOf } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import type { Lane } from './layout.ts'
import { Burst } from './signs.tsx'

interface OfLane {
  readonly drawing: Drawing
  readonly lane: Lane
}

/** More operations than this are not drawn one by one. */
const ARROWS_MAX = 150

const isVisible = ({ view }: Drawing, { atMs }: Operation): boolean =>
  atMs >= view.fromMs && atMs <= view.toMs

/** The data between two writes. */
export const DataLane = ({ drawing, lane }: OfLane) => {
  const { picture, view, scale, layout } = drawing
  const writes = picture.operations.filter(({ kind }) => kind === 'written')
  const { start } = counterOf(picture.operations)
  const shortfall = shortfallOf(picture)
  return (
    <>
      <rect
        x={layout.left}
        y={lane.top}
        width={layout.right - layout.left}
        height={lane.height}
        class="free"
      />
      {[undefined, ...writes].map((write, index) => {
        const next = writes[index]
        const x = scale.x(Math.max(write?.atMs ?? view.fromMs, view.fromMs))
        const end = next === undefined ? layout.right : scale.x(Math.min(next.atMs, view.toMs))
        const width = end - x
        if (width < 0.5 || (write?.atMs ?? 0) > view.toMs) return null
        const value = numeral(write?.value ?? start)
        const isLast = index === writes.length
        const texts = [...(isLast && shortfall !== undefined ? [shortfall] : []), value]
        const indent = write?.overwrites === undefined ? 12 : 22
        const text = texts.find((one) => fits(one, width - indent + 8))
        return (
          <>
            {write !== undefined && (
              <rect
                x={x}
                y={lane.top}
                width={width}
                height={lane.height}
                fill={colourOf(drawing, write.client)}
              />
            )}
            {text !== undefined && write?.what === undefined && (
              <text
                x={x + indent}
                y={lane.top + 21}
                class="in"
                style={write === undefined ? {} : { fill: textColourOf(drawing, write.client) }}
              >
                {text}
              </text>
            )}
          </>
        )
      })}
    </>
  )
}

/** An operation that reaches the data. Its harm is shown even if there is no room for the lane of its client. */
const Arrow = ({ drawing, lane, operation }: OfLane & { readonly operation: Operation }) => {
  const from = laneOf(drawing, operation.client)
  const { scale } = drawing
  const x = scale.x(operation.atMs)
  const isHarm = operation.overwrites !== undefined
  const colour = colourOf(drawing, operation.client)
  const end = lane.top - (isHarm ? 12 : 8)
  return (
    <>
      {from !== undefined && (
        <path
          d={`M${scale.x(operation.sentMs).toFixed(1)},${from.top + from.height} L${x.toFixed(1)},${end}`}
          class={isHarm ? 'write harm' : 'write'}
          stroke={isHarm ? undefined : colour}
        />
      )}
      {operation.kind === 'refused' ? (
        <>
          <path d={`M${x - 18},${lane.top - 6} h36`} class="wall" />
          <text x={x + 24} y={lane.top - 4} class="in halo">
            refused
          </text>
        </>
      ) : isHarm ? (
        <Burst x={x} y={lane.top + 2} />
      ) : (
        <path d={`M${x - 5},${lane.top - 8} h10 l-5,8z`} fill={colour} />
      )}
    </>
  )
}

/** Harm first: it must never be left out. */
const isWorse = (one: Operation, other: Operation): number =>
  Number(other.overwrites !== undefined) - Number(one.overwrites !== undefined)

/** The writes, as arrows from the clients to the data. */
export const Writes = ({ drawing, lane }: OfLane) => {
  const shown = drawing.picture.operations
    .filter((operation) => operation.kind !== 'read' && isVisible(drawing, operation))
    .sort(isWorse)
    .slice(0, ARROWS_MAX)
  return (
    <>
      {shown.toReversed().map((operation) => (
        <Arrow drawing={drawing} lane={lane} operation={operation} />
      ))}
    </>
  )
}
