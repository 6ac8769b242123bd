/** The ways to name a time zone (manual, datatype-datetime 8.5.3, datetime-posix-timezone-specs). */

import { instantIn, timeZoneNamed } from '../../../../kernel/index.ts'
import type { TimeZone } from '../../../../kernel/index.ts'
import { unknownToModel } from '../errors.ts'

/** Common abbreviations by their hours (src/timezone/tznames/Default). Left out are those that mean something else in some zones. */
const ABBREVIATIONS = new Map(
  Object.entries({
    'z zulu utc ut gmt wet': 0,
    'cet met': 1,
    'cest eet': 2,
    eest: 3,
    jst: 9,
    aest: 10,
    edt: -4,
    est: -5,
    mdt: -6,
    'mst pdt': -7,
  }).flatMap(([names, hours]) => names.split(' ').map((name) => [name, hours] as const)),
)

/** `+05:30` in ms. */
export const offsetIn = (text: string): number => {
  const [hours = 0, minutes = 0, seconds = 0] = text.replace(/^[+-]/, '').split(':').map(Number)
  return ((hours * 60 + minutes) * 60 + seconds) * (text.startsWith('-') ? -1_000 : 1_000)
}

type Zone = TimeZone & { readonly abbreviation?: string }

const POSIX = /^(<[^>]*>|[a-z]*)([+-]?\d\d?(?::[0-5]\d){0,2})$/i

/** The runtime also knows short names that the tz database lacks: its `BST` is Bangladesh. */
const IN_TZ_DATABASE = /^(?:.{4,}|utc|gmt|[cemw]et|[emh]st)$/i

/** The zone of a session. In the form of POSIX, such as `UTC+3`, positive offsets are west of Greenwich. */
export const sessionZone = (name: string): Zone => {
  const [, abbreviation = '', offset] = POSIX.exec(name) ?? []
  if (offset !== undefined) return Object.assign(() => 0 - offsetIn(offset), { abbreviation })
  return (
    (IN_TZ_DATABASE.test(name) ? timeZoneNamed(name) : undefined) ??
    unknownToModel(`the time zone ${name}`)
  )
}

/** The zone in a literal or an argument, where `CET` is an abbreviation without summer time. */
export const writtenZone = (name: string, ofSession: Zone | undefined): TimeZone => {
  // Since PostgreSQL 18, even `UTC` means the zone of a session in `UTC+3`.
  if (ofSession?.abbreviation === name.toUpperCase()) return ofSession
  const hours = ABBREVIATIONS.get(name.toLowerCase())
  return hours === undefined ? sessionZone(name) : () => hours * 3_600_000
}

export const toLocal = (zone: TimeZone, utcMs: number): number => utcMs + zone(utcMs)

export const fromLocal = (zone: TimeZone, localMs: number): number =>
  instantIn(zone, localMs, 'later')
