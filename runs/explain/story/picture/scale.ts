/** Folded time: each gap between two moments gets room by the logarithm of its length, so that longer stays longer and nothing is empty. */

/** A moment that needs a place on the axis. */
export interface Anchor {
  readonly atMs: number
  /** Whether a sign is drawn there. Two signs keep a distance. */
  readonly hasSign: boolean
}

/** Maps true time to places on the axis, in pixels or columns, and back. */
export interface Scale {
  x(atMs: number): number
  timeAt(x: number): number
  /** The moments, in order. Between two of them the scale is linear. */
  readonly times: readonly number[]
}

/** The visible time and the room for it. */
export interface Window {
  readonly fromMs: number
  readonly toMs: number
  readonly left: number
  readonly right: number
}

/** Gaps are compared with this length: in a short window, ms matter. */
const UNIT_MS = { long: 20, short: 0.5 } as const

/** Below this length a window shows single messages. */
export const SHORT_WINDOW_MS = 200

/** Signs that are nearer than this keep a distance. */
const NEAR_MS = 100

/** The smallest distances on the axis. */
interface Distances {
  /** Between two signs that are near each other. */
  readonly sign: number
  /** Between any two moments. */
  readonly gap: number
}

const PIXELS: Distances = { sign: 30, gap: 2 }

/** At most this part of the width is given to distances between signs. */
const FLOORS_MAX = 0.4

/** The position of the last entry that is not greater; -1 if there is none. */
const lastUpTo = (sorted: readonly number[], value: number): number => {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((sorted[middle] as number) <= value) low = middle + 1
    else high = middle
  }
  return low - 1
}

const between = (from: readonly number[], to: readonly number[], value: number): number => {
  const index = Math.min(Math.max(lastUpTo(from, value), 0), from.length - 2)
  const [start, end] = [from[index] as number, from[index + 1] as number]
  const [first, last] = [to[index] as number, to[index + 1] as number]
  const part = end > start ? (value - start) / (end - start) : 0
  return first + Math.min(1, Math.max(0, part)) * (last - first)
}

/** The scale of a window with these moments. */
export const foldedScale = (
  anchors: readonly Anchor[],
  { fromMs, toMs, left, right }: Window,
  distances = PIXELS,
): Scale => {
  const signs = new Map<number, boolean>([
    [fromMs, false],
    [toMs, false],
  ])
  for (const { atMs, hasSign } of anchors) {
    if (atMs > fromMs && atMs < toMs) signs.set(atMs, hasSign || signs.get(atMs) === true)
  }
  const times = [...signs.keys()].sort((one, other) => one - other)
  if (times.length < 2) times.push((times[0] ?? 0) + 1)
  const width = right - left
  const unitMs = toMs - fromMs > SHORT_WINDOW_MS ? UNIT_MS.long : UNIT_MS.short
  const gaps = times.slice(1).map((time, index) => {
    const before = times[index] as number
    const areNear =
      time - before < NEAR_MS && signs.get(time) === true && signs.get(before) === true
    return {
      floor: areNear ? Math.min(distances.sign, width / 26) : distances.gap,
      // oxlint-disable-next-line eslint/no-restricted-properties -- places on a page, not results of a run
      weight: Math.log10(1 + (time - before) / unitMs),
    }
  })
  const floors = gaps.reduce((sum, { floor }) => sum + floor, 0)
  const shrink = Math.min(1, (FLOORS_MAX * width) / floors)
  const weights = gaps.reduce((sum, { weight }) => sum + weight, 0) || 1
  const room = width - floors * shrink
  const places = [left]
  for (const { floor, weight } of gaps) {
    places.push((places.at(-1) as number) + floor * shrink + (weight / weights) * room)
  }
  return {
    x: (atMs) => between(times, places, atMs),
    timeAt: (x) => between(places, times, x),
    times,
  }
}
