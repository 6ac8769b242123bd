/** The data of the servers during a run, which a trace does not have. They are recorded only for a run that is shown. */

import { dataText } from '#sim'
import type { Server } from '#sim'
import { given } from '../../../engine/plan/defaults.ts'
import { maskedData } from '../../../engine/run/masked-events.ts'
import type { StateEntry } from './sequence-data.ts'

/** What one input has changed on a server. */
export interface ServerChange {
  /** The number of events before it. */
  readonly after: number
  readonly atMs: number
  readonly node: string
  /** The kind of the input, or `start`. */
  readonly cause: string
  readonly entries: readonly Omit<StateEntry, 'lane'>[]
}

const VALUE_MAX = 400

/** Collects the changes. `inspect` is for the options of a run. */
export const serverChangeRecorder = (
  eventCount: () => number,
  mask: (text: string) => string = (text) => text,
) => {
  const changes: ServerChange[] = []
  const known = new Map<Server, ReadonlyMap<string, { key: string; expiresAtMs: number }>>()
  const texts = new WeakMap<object, string>()
  // A secret must be masked before it is quoted or cut.
  const textOf = (value: unknown): string => {
    const text = mask(typeof value === 'string' ? value : dataText(maskedData(value, mask)))
    return text.length > VALUE_MAX ? `${text.slice(0, VALUE_MAX - 1)}…` : text
  }
  /** The rows of SQL are never changed in place, and there may be thousands. */
  const rowText = (columns: object): string => {
    const text = texts.get(columns) ?? textOf(columns)
    texts.set(columns, text)
    return text
  }
  const inspect = (server: Server, cause: string, atMs: number): void => {
    const before = known.get(server)
    const now = new Map<string, { key: string; expiresAtMs: number }>()
    const entries: Omit<StateEntry, 'lane'>[] = []
    for (const content of server.contents()) {
      const { value, owner, waiters = [], expiresAtMs = Infinity } = content
      const isRow = server.service.name === 'sql' && typeof value === 'object' && value !== null
      const [name, text] = [mask(content.name), isRow ? rowText(value) : textOf(value)]
      const [key, old] = [`${text} ${owner} ${waiters.join()}`, before?.get(name)]
      // A clock that drifts rounds the same expiry differently from time to time.
      const isSame = old?.key === key && !(Math.abs(old.expiresAtMs - expiresAtMs) >= 1)
      now.set(name, isSame ? old : { key, expiresAtMs })
      if (isSame) continue
      entries.push({
        name,
        value: text,
        ...given({ owner: owner === 'tables' ? undefined : owner }),
        ...(Number.isFinite(expiresAtMs) && { expiresAtMs }),
        ...(waiters.length > 0 && { waiters: [...new Set(waiters)] }),
      })
    }
    for (const name of before?.keys() ?? []) if (!now.has(name)) entries.push({ name })
    known.set(server, now)
    if (entries.length > 0)
      changes.push({ after: eventCount(), atMs, node: server.node.name, cause, entries })
  }
  return { inspect, changes: (): readonly ServerChange[] => withoutBulk(changes) }
}

/** So many entries of a server that never change are listed. */
const UNCHANGED_MAX = 20

/** A schema may fill tables with thousands of rows that the run does not touch. */
const withoutBulk = (changes: readonly ServerChange[]): readonly ServerChange[] => {
  const counts = new Map<string, number>()
  for (const { node, entries } of changes)
    for (const { name } of entries)
      counts.set(`${node} ${name}`, (counts.get(`${node} ${name}`) ?? 0) + 1)
  return changes.map((change) => {
    const unchanged = change.entries.filter(
      ({ name }) => counts.get(`${change.node} ${name}`) === 1,
    )
    const omitted = new Set(unchanged.slice(UNCHANGED_MAX))
    if (omitted.size === 0) return change
    const rest = { name: `… and ${omitted.size} more`, value: 'which do not change' }
    return { ...change, entries: [...change.entries.filter((one) => !omitted.has(one)), rest] }
  })
}
