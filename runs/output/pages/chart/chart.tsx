/** The picture of a run: the true holder of the lock, below it what each client believes, and at the bottom the data. */

import type { ComponentChildren } from 'preact'
import { pageSentence } from '../words.ts'
import { AXIS_HEIGHT, Axis } from './axis.tsx'
import { ClientLane } from './client-lane.tsx'
import { DataLane, Writes } from './data-lane.tsx'
import { DoubleGrants } from './double-grants.tsx'
import { colourOf, COLOURS } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import { InvariantLane, JobLane, KeyLane } from './job-lanes.tsx'
import { LaneName } from './lane-name.tsx'
import type { Lane } from './layout.ts'
import { Ground, LockBand } from './lock-band.tsx'
import { Overlaps, OverlapTexts } from './overlaps.tsx'
import { OwnClock } from './own-clock.tsx'
import { ParticipantLane } from './participant-lane.tsx'
import { Pauses } from './pauses.tsx'
import { ServerLane } from './server-lane.tsx'
import { DueMarks } from './due-marks.tsx'
import { Signals } from './signals.tsx'

const Hatch = ({ id, colour }: { readonly id: string; readonly colour: string }) => (
  <pattern id={id} width={8} height={8} patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
    <rect width={2.5} height={8} style={{ fill: colour }} />
  </pattern>
)

const Patterns = ({ drawing }: { readonly drawing: Drawing }) => (
  <defs>
    {drawing.picture.setup.nodes.clients.slice(0, COLOURS).map((client, index) => (
      <Hatch id={`${drawing.id}-${index}`} colour={colourOf(drawing, client)} />
    ))}
    <pattern id={`${drawing.id}-cut`} width={6} height={6} patternUnits="userSpaceOnUse">
      <circle cx={2} cy={2} r={1} class="dot" />
    </pattern>
  </defs>
)

const LANES: Readonly<
  Record<Lane['kind'], (props: { readonly drawing: Drawing; readonly lane: Lane }) => unknown>
> = {
  lock: LockBand,
  server: ServerLane,
  client: ClientLane,
  participant: ParticipantLane,
  data: DataLane,
  key: KeyLane,
  invariant: InvariantLane,
}

const LaneBody = ({ drawing, lane }: { readonly drawing: Drawing; readonly lane: Lane }) => {
  const isCommit = drawing.picture.about === 'commit'
  const own = drawing.picture.operation && lane.kind === 'client' ? JobLane : LANES[lane.kind]
  const Body = (isCommit ? ParticipantLane : own) as typeof ClientLane
  return <Body drawing={drawing} lane={lane} />
}

/** The height of a chart. */
export const heightOf = ({ layout }: Drawing): number => layout.bottom + AXIS_HEIGHT

/** A vertical line through all lanes. */
export interface Mark {
  readonly atMs: number
  readonly text?: string
}

/** The chart. `children` are drawn on top. */
export const Chart = ({
  drawing,
  width,
  marks = [],
  children,
}: {
  readonly drawing: Drawing
  readonly width: number
  readonly marks?: readonly Mark[]
  readonly children?: ComponentChildren
}) => {
  const { layout, picture, scale } = drawing
  const height = heightOf(drawing)
  const [lock] = layout.lanes.filter(({ kind }) => kind === 'lock')
  const data = layout.lanes.find(({ kind }) => kind === 'data')
  return (
    <svg
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      class="chart"
      // A pattern of another chart is not drawn if that chart is hidden.
      style={{ '--cut': `url(#${drawing.id}-cut)` }}
      role="img"
      aria-label={pageSentence(picture.headline.text)}
    >
      <Patterns drawing={drawing} />
      {lock && <Ground drawing={drawing} lane={lock} />}
      {layout.lanes.map((lane) => (
        <>
          <LaneBody drawing={drawing} lane={lane} />
          <LaneName drawing={drawing} lane={lane} />
        </>
      ))}
      <Overlaps drawing={drawing} />
      {lock && <DoubleGrants drawing={drawing} lane={lock} />}
      <Pauses drawing={drawing} />
      <DueMarks drawing={drawing} />
      <Signals drawing={drawing} />
      {data && <Writes drawing={drawing} lane={data} />}
      <OverlapTexts drawing={drawing} />
      {layout.lanes.map((lane) => (
        <OwnClock drawing={drawing} lane={lane} />
      ))}
      <Axis drawing={drawing} width={width} />
      {marks.map(({ atMs, text }) => (
        <>
          <line
            x1={scale.x(atMs)}
            x2={scale.x(atMs)}
            y1={0}
            y2={layout.bottom + 12}
            class="cursor"
          />
          {text !== undefined && (
            <text
              x={scale.x(atMs) + (layout.isNarrow ? 6 : 0)}
              y={layout.isNarrow ? 16 : -3}
              class="soft halo"
              text-anchor={layout.isNarrow ? 'start' : 'middle'}
            >
              {text}
            </text>
          )}
        </>
      ))}
      {children}
    </svg>
  )
}
