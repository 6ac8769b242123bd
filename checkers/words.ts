/** Formats numbers and counts for proofs and evidence: `1,003 ms`, `2 holds`. */

/** A number with thousands separators and at most three decimals: `16,003.125`. */
export const numeral = (value: number): string => {
  // Fast path: most numbers are small integers, and every run prints a dozen of them.
  if (Number.isInteger(value) && value > -1000 && value < 1000) return String(value)
  if (!Number.isFinite(value)) return String(value)
  const thousandths = Math.round(Math.abs(value) * 1000)
  const sign = value < 0 && thousandths > 0 ? '-' : ''
  return `${sign}${grouped(Math.floor(thousandths / 1000))}${fraction(thousandths % 1000)}`
}

const grouped = (whole: number): string => {
  let text = String(whole)
  for (let at = text.length - 3; at > 0; at -= 3) text = `${text.slice(0, at)},${text.slice(at)}`
  return text
}

const fraction = (thousandths: number): string =>
  thousandths === 0 ? '' : `.${String(thousandths).padStart(3, '0').replace(/0+$/, '')}`

/** Groups the digits of the numbers in a text, except in names such as `client-1000`, in the code of an error, and if they are grouped. */
export const withNumerals = (text: string): string =>
  text.replace(
    /(?<![\w.]|\w-|\brefuse[sd] [^,;]* with )(?!(?<=\d,)\d{3}\b)\d+(?:\.\d+)?\b/g,
    (digits) => numeral(Number(digits)),
  )

/** A time or duration: `1,003 ms`. */
export const inMs = (ms: number): string => `${numeral(ms)} ms`

/** A count with its noun: `1 hold`, `2 holds`. */
export const countOf = (count: number, noun: string, plural = `${noun}s`): string =>
  `${numeral(count)} ${count === 1 ? noun : plural}`

/** A duration, rounded for readers: `29 s`, `2.2 h`. */
export const roughly = (ms: number): string => {
  if (ms < 1_000) return `${Math.round(ms)} ms`
  if (ms < 120_000) return `${Math.round(ms / 1_000)} s`
  return ms < 3_600_000 ? `${Math.round(ms / 60_000)} min` : `${(ms / 3_600_000).toFixed(1)} h`
}

/** A long wait, rounded to whole seconds, minutes, hours or days. */
export const waitWords = (ms: number): string => {
  const units = [
    ['day', 86_400_000],
    ['hour', 3_600_000],
    ['minute', 60_000],
  ] as const
  const [unit, size] = units.find(([, one]) => ms >= 2 * one) ?? []
  return unit ? countOf(Math.round(ms / size), unit) : `${Math.round(ms / 1_000)} s`
}
