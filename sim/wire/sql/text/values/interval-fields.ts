/** Intervals with fields, such as `interval '90' minute`. The last field is the unit of a bare number, and what is below it is dropped. */

import { INTERVAL_FIELDS } from '../syntax/type-names.ts'
import { UNITS } from './time-input.ts'
import type { Unit } from './time-input.ts'
import { intervalOf, spanOf } from './times.ts'

export const lastField = (mask = 0): Unit =>
  (['second', 'minute', 'hour', 'day', 'month', 'year'] as const).find(
    (unit) => (mask & INTERVAL_FIELDS[unit]) !== 0,
  ) ?? 'second'

/** The text of a literal, with a unit after a number at its end. */
export const withLastField = (text: string, mask?: number): string =>
  text.replace(/(?:^|\s)[+-]?[\d.]+\s*$/, `$& ${lastField(mask)}`)

export const truncatedTo = (unit: Unit, interval: string): string => {
  const [[months, days, ms], [stepMonths, , stepMs]] = [spanOf(interval), UNITS[unit][1]]
  if (stepMonths > 0) return intervalOf([months - (months % stepMonths), 0, 0])
  if (unit === 'microsecond') return interval
  return intervalOf([months, days, stepMs === 0 ? 0 : ms - (ms % stepMs)])
}
