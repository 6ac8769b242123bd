/** The band at the top: to whom the servers had granted the lock, and how much of the lease was left. */

import type { Grant } from '../../../explain/story/picture/holds.ts'
import { pageSentence, titleOf } from '../words.ts'
import { barOf, colourOf, endX, fits, textColourOf, visible, widthOf } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import type { Lane } from './layout.ts'

/** The part of the lease that is left at a time: 1 right after a renewal. */
const leftAt = ({ leases }: Grant, atMs: number): number => {
  const lease = leases.findLast((one) => one.atMs <= atMs)
  if (lease === undefined || !Number.isFinite(lease.untilMs)) return 1
  const length = lease.untilMs - lease.atMs
  return length <= 0 ? 0 : Math.min(1, Math.max(0, (lease.untilMs - atMs) / length))
}

/** The outline of what is left. It bends at every moment, because time is folded there, and jumps up at a renewal. */
const gaugePath = (
  { scale, view }: Drawing,
  grant: Grant,
  { top, height }: { readonly top: number; readonly height: number },
): string => {
  const fromMs = Math.max(grant.fromMs, view.fromMs)
  const toMs = Math.min(grant.toMs, view.toMs)
  const within = (atMs: number): boolean => atMs > fromMs && atMs < toMs
  const renewals = grant.leases.map(({ atMs }) => atMs).filter(within)
  const times = [...new Set([fromMs, ...scale.times.filter(within), ...renewals, toMs])].sort(
    (one, other) => one - other,
  )
  const points = times.flatMap((atMs) => {
    const x = scale.x(atMs).toFixed(1)
    const y = (left: number): string => `${x},${(top + height * (1 - left)).toFixed(1)}`
    const justBefore = renewals.includes(atMs) ? [y(leftAt(grant, atMs - 1 / 8))] : []
    return [...justBefore, y(leftAt(grant, atMs))]
  })
  const bottom = (top + height).toFixed(1)
  return `M${points.join(' L')} V${bottom} H${scale.x(fromMs).toFixed(1)}Z`
}

/** A grant that the servers lost before its lease had ended: what is left of the lease, until they grant the lock again. */
const Lost = ({ drawing, grant, lane, others }: GrantProps) => {
  const next = others.find(({ fromMs }) => fromMs >= grant.toMs)
  const untilMs = Math.min(
    grant.leases.at(-1)?.untilMs ?? grant.toMs,
    next?.fromMs ?? drawing.picture.endMs,
  )
  const { x, width } = barOf(drawing, { fromMs: grant.toMs, toMs: untilMs })
  if (width < 3) return null
  const text = pageSentence(`grant to ${grant.client} lost`)
  return (
    <>
      <rect
        x={x + 1}
        y={lane.top + 1}
        width={width - 2}
        height={lane.height - 2}
        stroke={colourOf(drawing, grant.client)}
        class="lost-grant"
      />
      {fits(text, width) && (
        <text x={x + 10} y={lane.top + lane.height / 2 + 5} class="soft">
          {text}
        </text>
      )}
    </>
  )
}

interface GrantProps {
  readonly drawing: Drawing
  readonly grant: Grant
  readonly lane: Lane
  /** All visible grants, in the order in which they began. */
  readonly others: readonly Grant[]
}

/** The name of a client, or at least its number: with many clients, colours repeat. */
const nameFor = (
  client: string,
  width: number,
): { readonly text: string; readonly indent: number } | undefined => {
  const name = titleOf(client)
  if (fits(name, width)) return { text: name, indent: 8 }
  const number = /\d+$/.exec(client)?.[0] ?? ''
  const indent = (width - widthOf(number)) / 2
  return number !== '' && indent > 1 ? { text: number, indent } : undefined
}

/** A grant. Two at once share the height of the band. */
const GrantBar = ({ drawing, grant, lane, others }: GrantProps) => {
  const bar = barOf(drawing, grant)
  const twin = others.find(
    (one) => one !== grant && one.fromMs < grant.toMs && grant.fromMs < one.toMs,
  )
  const height = twin === undefined ? lane.height : lane.height / 2
  const top = lane.top + (twin !== undefined && twin.fromMs < grant.fromMs ? height : 0)
  const colour = colourOf(drawing, grant.client)
  const name = nameFor(grant.client, bar.width)
  const isLost = grant.cause === 'lost' || grant.cause === 'session-ended'
  return (
    <>
      <rect {...bar} y={top} height={height} fill={colour} class="spent" />
      <path d={gaugePath(drawing, grant, { top, height })} fill={colour} />
      {isLost && <Lost drawing={drawing} grant={grant} lane={lane} others={others} />}
      {name !== undefined && (
        <text
          x={bar.x + name.indent}
          y={top + height - (height < 24 ? 5 : 8)}
          class="in"
          style={{ fill: textColourOf(drawing, grant.client) }}
        >
          {name.text}
        </text>
      )}
    </>
  )
}

/** The colour of the holder, as the background of all lanes below the band. */
export const Ground = ({ drawing, lane }: { readonly drawing: Drawing; readonly lane: Lane }) => {
  const top = lane.top + lane.height
  const { bottom, isNarrow } = drawing.layout
  return (
    <>
      {visible(drawing, drawing.picture.grants).map((grant) => (
        <rect
          {...barOf(drawing, grant)}
          y={top}
          height={Math.max(0, bottom - 32 - top - (isNarrow ? 0 : 10))}
          fill={colourOf(drawing, grant.client)}
          class="ground"
        />
      ))}
    </>
  )
}

export const LockBand = ({ drawing, lane }: { readonly drawing: Drawing; readonly lane: Lane }) => {
  const { left } = drawing.layout
  const { verdicts } = drawing.picture
  const isUnknown = verdicts.some(
    ({ guarantee, verdict }) => guarantee === 'exclusion/service' && verdict === 'not offered',
  )
  const grants = visible(drawing, drawing.picture.grants)
  return (
    <>
      <rect x={left} y={lane.top} width={endX(drawing) - left} height={lane.height} class="free" />
      {isUnknown && (
        <text x={left + 10} y={lane.top + lane.height / 2 + 5} class="soft">
          No server shows which client has the lock
        </text>
      )}
      {grants.map((grant) => (
        <GrantBar drawing={drawing} grant={grant} lane={lane} others={grants} />
      ))}
    </>
  )
}
