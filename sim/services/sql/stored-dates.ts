/** Reads the date in a column, for those who must know when a lease ends. */

import { quantiseDown } from '../../kernel/index.ts'
import type { Value } from './values.ts'

export const DAY_MS = 86_400_000

/** The days from 1970 to the first of a month, which is counted from January of the year 0. */
export const daysUntil = (months: number): number => {
  // Years begin in March here, so that a leap day is their last.
  const year = Math.floor((months - 2) / 12)
  const leapDays = Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400)
  return year * 365 + leapDays + Math.floor((153 * (months - 2 - year * 12) + 2) / 5) - 719_468
}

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
