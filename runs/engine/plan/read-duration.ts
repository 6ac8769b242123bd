/** Durations as users type them. */

const UNITS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  min: 60_000,
  h: 3_600_000,
}

/** What is expected where the unit may be left out. */
export const DURATION_OR_MS = 'a time such as 500ms, 30s or 5m, or a number of ms'

/** The ms of a duration with its unit, such as `500ms`, `1.5s`, `5m` or `2h`; undefined for other text. */
export const msOfDuration = (text: string): number | undefined => {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)(ms|s|m|min|h)$/.exec(text) ?? []
  // 1.1 × 1,000 is not 1,100 in binary.
  return number === undefined ? undefined : Number((Number(number) * (UNITS[unit] ?? 1)).toFixed(6))
}
