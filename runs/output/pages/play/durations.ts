/** The durations that a slider offers: each is a few percent longer than the one before, and easy to read. */

const between = (from: number, to: number, step: number): readonly number[] =>
  Array.from({ length: Math.round((to - from) / step) }, (_, index) => from + index * step)

/** Steps of one decade, in thousandths. */
const DECADE = [
  ...between(1_000, 2_000, 100),
  ...between(2_000, 5_000, 250),
  ...between(5_000, 10_000, 500),
]

/** From 100 ms to 1,000 s. */
export const DURATIONS: readonly number[] = [
  ...[100, 1_000, 10_000, 100_000].flatMap((unit) => DECADE.map((step) => (step * unit) / 1_000)),
  1_000_000,
]

/** The position of the nearest duration on the slider. */
export const nearestDuration = (ms: number): number =>
  DURATIONS.reduce(
    (best, duration, index) =>
      Math.abs(duration - ms) < Math.abs((DURATIONS[best] as number) - ms) ? index : best,
    0,
  )
