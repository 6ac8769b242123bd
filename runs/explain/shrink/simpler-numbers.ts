/** Simpler numbers: the default first, then whole numbers before fractions, few digits before many, small before large. */

/** How simple a number is, the most important criterion first. Two numbers compare as these lists do. */
export type NumberRank = readonly [number, number, number, number]

/** With this many digits a number is round enough: 15,000 is not harder to read than 10,000. */
const DIGITS_ROUND = 2

/** Mantissa and exponent of a positive number in decimal notation. */
const written = (magnitude: number): { readonly digits: number; readonly exponent: number } => {
  const [mantissa = '', exponent = ''] = magnitude.toExponential().split('e')
  return { digits: mantissa.replace('.', '').length, exponent: Number(exponent) }
}

/** The rank of a number that has a simplest value: its default, or 0. */
export const rankOfNumber = (value: number, simplest = 0): NumberRank => {
  if (value === simplest) return [0, 0, 0, 0]
  // All fractions have the same rank: between two of them there is always a third, so an order could be endless.
  if (!Number.isInteger(value)) return [1, 1, 0, 0]
  const magnitude = Math.abs(value)
  return [1, 0, Math.max(written(magnitude).digits, DIGITS_ROUND), magnitude]
}

/** Compares two lists, number by number. */
export const isLess = (one: readonly number[], other: readonly number[]): boolean => {
  for (let index = 0; index < one.length; index++) {
    const difference = (one[index] as number) - (other[index] ?? Number.NEGATIVE_INFINITY)
    if (difference !== 0) return difference < 0
  }
  return false
}

const unitOf = (magnitude: number, digits: number): number =>
  Math.max(1, 10 ** (written(magnitude).exponent - digits + 1))

const floorTo = (magnitude: number, digits: number): number => {
  const unit = unitOf(magnitude, digits)
  return Math.floor(magnitude / unit) * unit
}

const ceilTo = (magnitude: number, digits: number): number => {
  const unit = unitOf(magnitude, digits)
  return Math.ceil(magnitude / unit) * unit
}

/** The next smaller number with no more digits than this one. */
const below = (magnitude: number): number => {
  const { digits, exponent } = written(magnitude)
  // One less than 1,000, in two digits, is 990.
  const wanted =
    Math.max(digits, DIGITS_ROUND) +
    (exponent > 0 && digits === 1 && 10 ** exponent === magnitude ? 1 : 0)
  return magnitude - Math.max(1, 10 ** (exponent - wanted + 1))
}

/** The largest power of ten that is tried. */
const POWERS_MAX = 9

/** The limits for simpler numbers. */
export interface Ladder {
  /** Its default, if it has one. */
  readonly simplest?: number
  /** The smallest number that is allowed. */
  readonly least?: number
}

/** Simpler numbers with the same sign, the largest steps first. There are finitely many, and each has a smaller rank. */
export const simplerNumbers = (
  value: number,
  { simplest, least = 0 }: Ladder = {},
): readonly number[] => {
  const magnitude = Math.abs(value)
  const sign = value < 0 ? -1 : 1
  const found = new Set<number>()
  if (magnitude > 0) {
    found.add(least)
    for (let power = 0; power <= POWERS_MAX && 10 ** power < magnitude; power++) {
      found.add(10 ** power)
    }
    const { digits } = written(magnitude)
    for (const wanted of [1, 2, digits - 1]) {
      if (wanted < 1) continue
      found.add(floorTo(magnitude, wanted))
      found.add(ceilTo(magnitude, wanted))
    }
    found.add(floorTo(magnitude / 2, DIGITS_ROUND))
    found.add(floorTo((magnitude * 3) / 4, DIGITS_ROUND))
    found.add(below(magnitude))
  }
  const rank = rankOfNumber(value, simplest)
  const ladder = [...found]
    .filter((one) => one >= least && Number.isSafeInteger(one))
    .map((one) => (one === 0 ? 0 : sign * one))
  return [...(simplest === undefined ? [] : [simplest]), ...ladder].filter(
    (one, index, all) => all.indexOf(one) === index && isLess(rankOfNumber(one, simplest), rank),
  )
}

/** Round numbers above this one, the nearest first: 1, 2 or 5 followed by zeros. */
export const rounderAbove = (value: number, count: number): readonly number[] => {
  const found: number[] = []
  for (let power = 1; found.length < count && power < Number.MAX_SAFE_INTEGER; power *= 10) {
    for (const digit of [1, 2, 5]) if (digit * power > value) found.push(digit * power)
  }
  return found.slice(0, count)
}

/** The whole number with the most zeros in the middle half between two numbers; undefined if there is none. */
export const roundestBetween = (one: number, other: number): number | undefined => {
  const middle = (one + other) / 2
  const reach = Math.abs(other - one) / 4
  for (let unit = 10 ** POWERS_MAX; unit >= 1; unit /= 10) {
    const nearest = Math.round(middle / unit) * unit
    if (Math.abs(nearest - middle) <= reach) return nearest
  }
  return undefined
}
