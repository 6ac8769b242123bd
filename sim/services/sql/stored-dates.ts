/** Reads the date in a column, for those who must know when a lease ends. */

import { quantiseDown } from '../../kernel/index.ts'
import { daysUntil, DAY_MS } from '../../wire/sql/text/values/times.ts'
import type { Value } from './values.ts'

/** Seconds or ms since 1970. */
const COUNT = /^(?:\d{10}|\d{13})(?:\.\d+)?$/
const ISO = /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d):([\d.]+)(?:Z|([+-])(\d\d):?(\d\d)?)?$/
const JSON_SCALAR = /"((?:[^"\\]|\\.)*)"|[\d.]+/g

const dateOfText = (text: string): number | undefined => {
  if (COUNT.test(text)) return Number(text)
  const parts = ISO.exec(text)
  if (parts === null) return undefined
  const at = (group: number): number => Number(parts[group] ?? 0)
  const days = daysUntil(at(1) * 12 + at(2) - 1) + at(3) - 1
  const offset = (at(8) * 60 + at(9)) * (parts[7] === '-' ? -1 : 1)
  return days * DAY_MS + (at(4) * 60 + at(5) - offset) * 60_000 + at(6) * 1_000
}

/** A number as it is, a date that is written as text, or the latest date in a JSON object. */
export const storedDate = (value: Value | undefined): number | undefined => {
  if (typeof value !== 'string') return value
  if (!value.startsWith('{')) return dateOfText(value)
  const dates = [...value.matchAll(JSON_SCALAR)].flatMap(
    ([all, text = all]) => dateOfText(text) ?? [],
  )
  return dates.length === 0 ? undefined : Math.max(...dates)
}

/** More than the error of a double near today's date. */
const ROUNDING_MS = 0.002

/** The same in ms, without the microseconds by which the server's clock is finer than simulated time. NaN if there is none. */
export const storedDateMs = (value: Value | undefined, unitMs: number): number =>
  quantiseDown(Number(storedDate(value)) * unitMs + ROUNDING_MS)
