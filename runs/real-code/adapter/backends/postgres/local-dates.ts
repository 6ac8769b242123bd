/** Leases in a column of the type `timestamp`, which keeps a local time and drops its offset. */

import { timeZoneNamed } from '#sim'
import type { TraceEvent } from '#sim'
import { EPOCH_MS } from '../../../node/node-process.ts'

/** A zone in which the code may write its dates. */
export interface LocalZone {
  readonly name: string
  /** How far it is ahead of UTC during a run. */
  readonly offsetMs: number
}

/** A `Date` as `pg` sends it: in the zone of its process, with the offset even if that is 0. */
const SENT_DATE = /(\d{4}-\d\d-\d\dT[\d:.]+)([+-]\d\d:\d\d)/g
/** `SET TIME ZONE`, `AT TIME ZONE`, or the setting of a connection. */
const NAMED_ZONE = /time ?zone(?: to| interval)?[\s\\"':=,]+([\w/:+-]+)/gi

/** By a name such as `Europe/Berlin`, or an offset such as `-05:00`. */
const zonesNamed = (name: string): readonly LocalZone[] => {
  const isOffset = /^[+-]\d\d:\d\d$/.test(name)
  const offsetMs = isOffset
    ? 0 - Date.parse(`1970-01-01T00:00${name}`)
    : timeZoneNamed(name)?.(EPOCH_MS)
  return offsetMs ? [{ name: isOffset ? `UTC${name}` : name, offsetMs }] : []
}

/** What the requests of a run show about time zones. */
export class LocalDates {
  /** All but UTC. That of the process is first. */
  readonly zones: LocalZone[]
  /** What a `timestamp` column keeps of each `Date` that was sent. */
  readonly sent = new Set<number>()

  constructor(processZone = 'UTC') {
    this.zones = [...zonesNamed(processZone)]
  }

  see(event: TraceEvent): void {
    if (event.kind !== 'request-sent') return
    const text = JSON.stringify(event.body)
    for (const [, name = ''] of text.matchAll(NAMED_ZONE)) this.zones.push(...zonesNamed(name))
    for (const [, local, offset = ''] of text.matchAll(SENT_DATE)) {
      this.sent.add(Date.parse(`${local}Z`))
      this.zones.push(...zonesNamed(offset))
    }
  }
}

/** For a column with local times. Without a zone, they are those of a process that happens to run in UTC. */
export const localTimeWarning = (column: string, zone: LocalZone | undefined): string =>
  zone === undefined
    ? `${column} has the type timestamp, which drops the time zone of a Date: the lease is wrong by hours for a process that does not run in UTC. Use timestamptz`
    : `${column} has the type timestamp, and gets the local time of ${zone.name}: the lease is wrong by hours for a process or session in another zone, and when summer time changes. Use timestamptz`

/** The repair if that lets a second client in at once. */
export const localTimeHint = (column: string, { name }: LocalZone): string =>
  `change ${column} to timestamptz. As a timestamp it keeps the local time of ${name} without the offset, so a new lease looks expired`
