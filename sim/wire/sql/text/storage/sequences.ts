/** Sequences: a rollback never takes a number back, but a crash can (src/backend/commands/sequence.c). */

import { keep } from '../../../../services/sql/history.ts'
import { tableOf } from '../../../../services/sql/memory.ts'
import type { Version } from '../../../../services/sql/memory.ts'
import type { Value } from '../../../../services/sql/values.ts'
import { isMarkedUnlogged, logWithoutCommit, SEQUENCES } from '../../../../services/sql/wal.ts'
import { backendIn } from '../backend.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { valueIn } from '../values/types.ts'
import { entryOf, namedAs, putEntry } from './catalog.ts'
import type { Named } from './catalog.ts'

/** The numbers are decimal texts, because the catalog is JSON and they have 64 bits. */
interface SequenceOptions {
  readonly start: string
  readonly increment: string
  readonly min: string
  readonly max: string
  readonly cache: string
  readonly cycle: boolean
}

/** The entry of a sequence in the catalog. */
export interface SequenceDefinition extends Named, SequenceOptions {}

/** SEQ_LOG_VALS: one record of the log covers this many further numbers. */
const LOGGED_AHEAD = 32n

interface Position {
  readonly last: bigint
  /** Whether `last` was given out. If not, it is the next number. */
  readonly isCalled: boolean
}

/** What a session remembers of a sequence: its latest number, and the last one that it has reserved (CACHE). */
export interface Reservation {
  readonly current: bigint
  readonly last: bigint
}

interface Sequence extends SequenceDefinition {
  /** Differs for a new sequence with the name of an old one. */
  readonly key: string
}

const keyOf = (running: Running, id: string): string => `${id} ${entryOf(running, id)?.row}`

const sequenceOf = (running: Running, id: string): Sequence => {
  const named = namedAs(running, id) as SequenceDefinition
  const owner = named.owner === undefined ? undefined : namedAs(running, named.owner)
  return { isUnlogged: owner?.isUnlogged === true, ...named, key: keyOf(running, id) }
}

const positionOf = ({ state }: Running, { key, start }: Sequence): Position => {
  const row = state.wal.sequences.get(key)?.position ?? tableOf(state, SEQUENCES).committed.get(key)
  return { last: BigInt(row?.columns['last'] ?? start), isCalled: row?.columns['isCalled'] === 1 }
}

const rowFor = ({ request }: Running, sequence: Sequence, position: Position): Version => ({
  columns: {
    last: String(position.last),
    isCalled: Number(position.isCalled),
    isUnlogged: Number(sequence.isUnlogged === true),
  },
  origin: request.origin,
  row: 0,
})

/** Logs the position at which a sequence continues after a crash, and on a replica. It does not wait for the disk. */
const logPosition = (running: Running, sequence: Sequence, position: Position): void => {
  const { state, session } = running
  const { key } = sequence
  const table = tableOf(state, SEQUENCES)
  const version = rowFor(running, sequence, position)
  state.wal.sequences.delete(key)
  if (isMarkedUnlogged(state, version)) keep(table, key, version)
  else {
    logWithoutCommit(state, table, key, version)
    session.hasLogged = true
  }
}

const least = (one: bigint, other: bigint): bigint => (one < other ? one : other)

/** Takes the next numbers of a sequence for one session: as many as its CACHE. */
const reserve = (running: Running, sequence: Sequence): Reservation => {
  const { sequences } = running.state.wal
  const { key, name, min, max, cache, cycle } = sequence
  const step = BigInt(sequence.increment)
  const [first, end, bound] = step > 0n ? [min, max, 'maximum'] : [max, min, 'minimum']
  const countAfter = (number: bigint): bigint => (BigInt(end) - number) / step
  const before = positionOf(running, sequence)
  let current = before.last
  if (before.isCalled) {
    if (countAfter(current) > 0n) current += step
    else if (cycle) current = BigInt(first)
    else raise('2200H', `nextval: reached ${bound} value of sequence "${name}" (${end})`)
  }
  const last = current + step * least(BigInt(cache) - 1n, countAfter(current))
  let ahead = (sequences.get(key)?.ahead ?? 0) - Number(cache)
  if (ahead < 0) {
    const count = least(LOGGED_AHEAD, countAfter(last))
    logPosition(running, sequence, { last: last + step * count, isCalled: true })
    ahead = Number(count)
  }
  sequences.set(key, { position: rowFor(running, sequence, { last, isCalled: true }), ahead })
  return { current, last }
}

const asValue = (number: bigint): Value => valueIn('int8', String(number))

/** nextval(). */
export const nextNumber = (running: Running, id: string): Value => {
  const { backend } = running
  const sequence = sequenceOf(running, id)
  const own = backend.reservations.get(sequence.key)
  const next =
    own === undefined || own.current === own.last
      ? reserve(running, sequence)
      : { current: own.current + BigInt(sequence.increment), last: own.last }
  backend.reservations.set(sequence.key, next)
  backend.lastSequence = id
  return asValue(next.current)
}

/** currval(); undefined if the session has not used the sequence. */
export const currentNumber = (running: Running, id: string): Value | undefined => {
  const own = running.backend.reservations.get(keyOf(running, id))
  return own && asValue(own.current)
}

/** setval(). Other sessions keep the numbers that they have reserved. */
export const setPosition = (running: Running, id: string, position: Position): void => {
  const { reservations } = running.backend
  const sequence = sequenceOf(running, id)
  const { key, name, min, max } = sequence
  const { last, isCalled } = position
  if (last < BigInt(min) || last > BigInt(max)) {
    raise('22003', `setval: value ${last} is out of bounds for sequence "${name}" (${min}..${max})`)
  }
  logPosition(running, sequence, position)
  const current = isCalled ? last : reservations.get(key)?.current
  if (current !== undefined) reservations.set(key, { current, last: current })
}

/**
 * Gives the sequence `id` other options or another name. It continues where it was, or at `restart`. It gets new storage, so a rollback
 * restores the former position, and all sessions lose the numbers that they have reserved.
 */
export const redefineSequence = (
  running: Running,
  id: string,
  definition: SequenceDefinition,
  restart?: string,
): void => {
  const former = sequenceOf(running, id)
  const position =
    restart === undefined ? positionOf(running, former) : { last: BigInt(restart), isCalled: false }
  const { min, max } = definition
  const mistake = `RESTART value (${position.last}) cannot be`
  if (position.last < BigInt(min)) raise('22023', `${mistake} less than MINVALUE (${min})`)
  if (position.last > BigInt(max)) raise('22023', `${mistake} greater than MAXVALUE (${max})`)
  if (definition.id !== id) putEntry(running, id, undefined, false)
  putEntry(running, definition.id, definition, true)
  const sequence = sequenceOf(running, definition.id)
  logPosition(running, sequence, position)
  for (const backend of [...running.state.sessions.values()].map(backendIn)) {
    const current = backend?.reservations.get(former.key)?.current
    if (current !== undefined) backend?.reservations.set(sequence.key, { current, last: current })
  }
}
