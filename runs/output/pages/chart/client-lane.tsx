/** The lane of a client: what it believes, solid while it is true and hatched once it is false, and what faults do to it. */

import { beliefParts } from '../../../explain/story/picture/belief-parts.ts'
import type { BeliefPart } from '../../../explain/story/picture/belief-parts.ts'
import type { Disturbance } from '../../../explain/story/picture/disturbances.ts'
import { beliefTexts, disturbanceText } from '../../../explain/story/picture/lane-texts.ts'
import type { Span } from '../../../explain/story/picture/span.ts'
import { lengthText } from '../words.ts'
import { barOf, colourOf, endX, fits, hatchOf, textColourOf, visible, widthOf } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import { Bands } from './bands.tsx'
import type { Lane } from './layout.ts'

/** The widest room of a bar in which no sign is drawn. */
const roomOf = (drawing: Drawing, part: BeliefPart, obstacles: readonly number[]): Span => {
  const edges = [
    Math.max(part.fromMs, drawing.view.fromMs),
    ...obstacles.filter((atMs) => atMs > part.fromMs && atMs < part.toMs),
    Math.min(part.toMs, drawing.view.toMs),
  ].sort((one, other) => one - other)
  const rooms = edges.slice(1).map((toMs, index) => ({ fromMs: edges[index] as number, toMs }))
  if (part.isTrue) return rooms[0] ?? part
  const pixelsOf = (room: Span): number => barOf(drawing, room).width
  return rooms.reduce(
    (best, room) => (pixelsOf(room) > pixelsOf(best) ? room : best),
    rooms[0] ?? part,
  )
}

interface OfLane {
  readonly drawing: Drawing
  readonly lane: Lane
}

const BeliefBar = ({
  drawing,
  lane,
  part,
  pauses,
}: OfLane & {
  readonly part: BeliefPart
  readonly pauses: readonly Disturbance[]
}) => {
  const { name: client, top, height } = lane
  const colour = colourOf(drawing, client)
  const bar = barOf(drawing, part)
  const overlaps = drawing.picture.overlaps.filter(({ clients }) => clients.includes(client))
  const edges = [...pauses, ...(part.isTrue ? [] : overlaps)].flatMap(({ fromMs, toMs }) => [
    fromMs,
    toMs,
  ])
  const space = roomOf(drawing, part, edges)
  const room = barOf(drawing, space)
  const pause = pauses.find(({ fromMs }) => fromMs > part.fromMs && fromMs < part.toMs)
  const paused = pause === undefined ? '' : disturbanceText(pause, lengthText)
  const pauseX = pause === undefined ? 0 : drawing.scale.x(pause.fromMs)
  const isPauseNamed = pause !== undefined && fits(paused, bar.x + bar.width - pauseX - 16)
  // Beside the sign of a pause, and behind its name.
  const indent = pauses.some(({ toMs }) => toMs === space.fromMs)
    ? 18
    : isPauseNamed && pause.fromMs === space.fromMs
      ? widthOf(paused) + 32
      : 10
  const sign = !part.isTrue && pauses.some(({ toMs }) => toMs === space.toMs) ? 14 : 0
  const text = beliefTexts(part).find((one) => fits(one, room.width - indent - sign))
  const style = part.isTrue ? { fill: textColourOf(drawing, client) } : {}
  const textClass = part.isTrue ? 'in' : 'in chip'
  const middle = top + height / 2 + 5
  return (
    <>
      {part.isTrue ? (
        <rect {...bar} y={top} height={height} fill={colour} />
      ) : (
        <>
          <rect {...bar} y={top} height={height} class="void" />
          <rect
            {...bar}
            y={top}
            height={height}
            fill={`url(#${hatchOf(drawing, client)})`}
            stroke={colour}
            class="false"
          />
        </>
      )}
      {text !== undefined && (
        <text x={room.x + indent} y={middle} class={textClass} style={style}>
          {text}
        </text>
      )}
      {isPauseNamed && (
        <text x={pauseX + 18} y={middle} class={textClass} style={style}>
          {paused}
        </text>
      )}
    </>
  )
}

/** The time in which a client asks for the lock and does not get it. A short wait has no room for its text. */
const Waits = ({ drawing, lane }: OfLane) => {
  const y = lane.top + lane.height / 2
  const own = drawing.picture.waits.filter(({ client }) => client === lane.name)
  return (
    <>
      {visible(drawing, own).map((wait) => {
        const { x, width } = barOf(drawing, wait)
        const text =
          wait.toMs >= drawing.picture.endMs
            ? 'waits until the run ends'
            : `waits for ${lengthText(wait.toMs - wait.fromMs)}`
        const isDisturbed = drawing.picture.disturbances.some(
          ({ node, fromMs, toMs }) =>
            node === lane.name && fromMs < wait.toMs && toMs > wait.fromMs,
        )
        return (
          <>
            <line
              x1={x}
              x2={x + width}
              y1={y}
              y2={y}
              class="waiting"
              stroke={colourOf(drawing, lane.name)}
            />
            {fits(text, width) && !isDisturbed && (
              <text x={x + width / 2} y={y - 8} text-anchor="middle" class="soft">
                {text}
              </text>
            )}
          </>
        )
      })}
    </>
  )
}

export const ClientLane = ({ drawing, lane }: OfLane) => {
  const { left } = drawing.layout
  const { name: client, top, height } = lane
  const middle = top + height / 2
  const own = drawing.picture.disturbances.filter(({ node }) => node === client)
  const pauses = own.filter(({ kind }) => kind === 'paused' || kind === 'suspended')
  const beliefs = visible(
    drawing,
    drawing.picture.beliefs.filter((belief) => belief.client === client),
  )
  return (
    <>
      <line x1={left} x2={endX(drawing)} y1={middle} y2={middle} class="life" />
      <Waits drawing={drawing} lane={lane} />
      <Bands drawing={drawing} lane={lane} />
      {beliefs.flatMap(beliefParts).map((part) => (
        <BeliefBar drawing={drawing} lane={lane} part={part} pauses={pauses} />
      ))}
    </>
  )
}
