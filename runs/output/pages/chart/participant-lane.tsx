/** The lane of a participant in a commit protocol: hatched while it is in doubt, and its decisions. */

import { barOf, colourOf, endX, fits, hatchOf, textColourOf, visible } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import { Bands } from './bands.tsx'
import type { Lane } from './layout.ts'
import { Burst } from './signs.tsx'

/** The lane of a participant, or of a coordinator. */
export const ParticipantLane = ({
  drawing,
  lane,
}: {
  readonly drawing: Drawing
  readonly lane: Lane
}) => {
  const { picture, layout, scale } = drawing
  const { name, top, height } = lane
  const middle = top + height / 2
  return (
    <>
      <line x1={layout.left} x2={endX(drawing)} y1={middle} y2={middle} class="life" />
      <Bands drawing={drawing} lane={lane} />
      {visible(
        drawing,
        picture.doubts.filter(({ node }) => node === name),
      ).map((doubt) => {
        const bar = barOf(drawing, doubt)
        return (
          <>
            <rect {...bar} y={top} height={height} class="void" />
            <rect
              {...bar}
              y={top}
              height={height}
              fill={`url(#${hatchOf(drawing, doubt.client)})`}
              stroke={colourOf(drawing, doubt.client)}
              class="false"
            />
            {fits('in doubt', bar.width) && (
              <text x={bar.x + 10} y={middle + 5} class="in chip">
                in doubt
              </text>
            )}
          </>
        )
      })}
      {picture.decisions
        .filter(
          ({ node, atMs }) =>
            node === name && atMs >= drawing.view.fromMs && atMs <= drawing.view.toMs,
        )
        .map(({ atMs, client, decision, isContrary }) => {
          const x = scale.x(atMs)
          const isCommit = decision === 'commit'
          const text = isCommit ? 'commits' : 'aborts'
          return (
            <>
              <rect
                x={x}
                y={top}
                width={text.length * 7.2 + 16}
                height={height}
                rx={3}
                class="decision"
                fill={isCommit ? colourOf(drawing, client) : 'var(--page)'}
                stroke={colourOf(drawing, client)}
              />
              <text
                x={x + 8}
                y={middle + 5}
                class="in"
                style={isCommit ? { fill: textColourOf(drawing, client) } : {}}
              >
                {text}
              </text>
              {isContrary && <Burst x={x} y={top} />}
            </>
          )
        })}
    </>
  )
}
