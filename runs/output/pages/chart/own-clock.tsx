/** What the wall clock of a node shows, below its lane: bold where it differs from true time. */

import type { Picture } from '../../../explain/story/picture/picture.ts'
import type { Drawing } from './drawing.ts'
import { hasOwnTime, isOfNode } from './layout.ts'
import type { Lane } from './layout.ts'

const MILLION = 1_000_000

/** The wall clock of a node at a true time. */
export const wallClockAt = (
  { plan, disturbances }: Picture,
  node: string,
  atMs: number,
): number => {
  const { offsetMs = 0, driftPpm = 0 } = plan.clocks?.[node] ?? {}
  let wallMs = offsetMs
  let drift = driftPpm
  let sinceMs = 0
  for (const one of disturbances) {
    if (one.node !== node || one.kind !== 'clock' || one.fromMs > atMs) continue
    wallMs += (one.fromMs - sinceMs) * (1 + drift / MILLION) + (one.byMs ?? 0)
    drift = one.driftPpm ?? drift
    sinceMs = one.fromMs
  }
  return wallMs + (atMs - sinceMs) * (1 + drift / MILLION)
}

const text = (ms: number): string => String(+(ms / 1_000).toFixed(Math.abs(ms) >= 1_000 ? 1 : 2))

export const OwnClock = ({ drawing, lane }: { readonly drawing: Drawing; readonly lane: Lane }) => {
  const { picture, view, scale, layout } = drawing
  if (!isOfNode(lane)) return null
  if (!view.clocks && !hasOwnTime(picture, lane.name)) return null
  const y = lane.top + lane.height + (lane.kind === 'client' ? 21 : 11)
  let edge = layout.left - 10
  return (
    <>
      {!layout.isNarrow && (
        <text x={layout.left - 14} y={y} class="own" text-anchor="end">
          own clock, s
        </text>
      )}
      {scale.times.map((atMs) => {
        const x = scale.x(atMs)
        const wallMs = wallClockAt(picture, lane.name, atMs)
        const shown = text(wallMs)
        if (x < edge + 10) return null
        edge = x + shown.length * 6
        const isOff = Math.abs(wallMs - atMs) >= 50
        return (
          <text x={x} y={y} class={isOff ? 'own off halo' : 'own halo'} text-anchor="middle">
            {shown}
          </text>
        )
      })}
    </>
  )
}
