/** The functions for sequences (manual, functions-sequence). */

import { MODE } from '../../../services/sql/named-locks.ts'
import type { Value } from '../../../services/sql/values.ts'
import type { Execution } from '../../../services/sql/waits.ts'
import type { Running } from './backend.ts'
import { checkWritable } from './blocks.ts'
import { raise } from './errors.ts'
import { lockTable, namedAs, nameIn, tableNamed } from './storage/catalog.ts'
import type { Named } from './storage/catalog.ts'
import { namedByOid } from './storage/oids.ts'
import { currentNumber, nextNumber, setPosition } from './storage/sequences.ts'
import { quotedName } from './syntax/keywords.ts'
import type { Overload } from './values/overloads.ts'
import type { Datum, Type } from './values/types.ts'

const sequenceAt = (running: Running, oid: number): Named => {
  const named =
    namedByOid(running, oid) ?? raise('XX000', `could not open relation with OID ${oid}`)
  return named.kind === 'S' ? named : raise('42809', `cannot open relation "${named.name}"`)
}

/** A function whose first argument names a sequence. It waits for a transaction that alters or drops it. */
const ofSequence = (
  others: readonly Type[],
  use: (running: Running, sequence: Named, ...values: never[]) => Datum,
): Overload => ({
  takes: ['regclass', ...others],
  gives: 'int8',
  *execute(running: Running, oid: number, ...values: never[]) {
    yield* lockTable(running, sequenceAt(running, oid), MODE.rowExclusive)
    return use(running, sequenceAt(running, oid), ...values)
  },
})

const notYet = (what: string): never => raise('55000', `${what} is not yet defined in this session`)

const nextval = (running: Running, { id }: Named): Datum => {
  checkWritable(running, 'nextval()')
  return nextNumber(running, id)
}

const currval = (running: Running, { id, name }: Named): Datum =>
  currentNumber(running, id) ?? notYet(`currval of sequence "${name}"`)

function* lastval(running: Running): Execution<Datum> {
  const id = running.backend.lastSequence ?? notYet('lastval')
  const number = currentNumber(running, id) ?? notYet('lastval')
  yield* lockTable(running, namedAs(running, id) as Named, MODE.rowExclusive)
  return number
}

const setval = (running: Running, { id }: Named, last: Value, isCalled = 1): Datum => {
  checkWritable(running, 'setval()')
  setPosition(running, id, { last: BigInt(last), isCalled: isCalled === 1 })
  return last
}

const serialSequence = (running: Running, table: string, column: string): Datum => {
  const { name, columns } = tableNamed(running, nameIn(table))
  const { sequence } =
    columns.find((each) => each.name === column) ??
    raise('42703', `column "${column}" of relation "${name}" does not exist`)
  const named = sequence === undefined ? undefined : namedAs(running, sequence)
  return named === undefined ? null : `${quotedName(named.schema)}.${quotedName(named.name)}`
}

export const SEQUENCE_FUNCTIONS: Readonly<Record<string, readonly Overload[]>> = {
  nextval: [ofSequence([], nextval)],
  currval: [ofSequence([], currval)],
  lastval: [{ takes: [], gives: 'int8', execute: lastval }],
  setval: [ofSequence(['int8'], setval), ofSequence(['int8', 'bool'], setval)],
  pg_get_serial_sequence: [{ takes: ['text', 'text'], gives: 'text', ask: serialSequence }],
}
