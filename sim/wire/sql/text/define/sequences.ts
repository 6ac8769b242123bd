/** CREATE SEQUENCE and ALTER SEQUENCE (`init_params` in src/backend/commands/sequence.c). */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { namedAs, tableNamed } from '../storage/catalog.ts'
import type { Column, Named } from '../storage/catalog.ts'
import { redefineSequence } from '../storage/sequences.ts'
import type { SequenceDefinition } from '../storage/sequences.ts'
import { option } from '../syntax/clauses.ts'
import type { Definitions, Option, OptionValue } from '../syntax/definition-tree.ts'
import { namedType } from '../syntax/type-names.ts'
import { valueIn } from '../values/types.ts'
import { altered, beginDefining, create } from './entries.ts'
import { columnOf, freeName, inSchema, isFree, nameFrom, namesOf, newName } from './names.ts'

interface Typed extends SequenceDefinition {
  readonly type: string
}

type Given = ReadonlyMap<string, OptionValue | undefined>

const RANGES = new Map([
  ['int2', { label: 'smallint', end: 1n << 15n }],
  ['int4', { label: 'integer', end: 1n << 31n }],
  ['int8', { label: 'bigint', end: 1n << 63n }],
])

const invalid = (text: string): never => raise('22023', text)

const rangeOf = (type: string, of = 'sequence') => {
  const { label, end } =
    RANGES.get(type) ?? invalid(`${of} type must be smallint, integer, or bigint`)
  return { label, min: -end, max: end - 1n }
}

export const givenIn = (options: readonly Option[] = []): Given => {
  const given = new Map(options.map(({ DefElem }) => [DefElem.defname, DefElem.arg]))
  return given.size < options.length ? raise('42601', 'conflicting or redundant options') : given
}

const numberIn = (value: OptionValue | undefined): string | undefined =>
  value && String(valueIn('int8', value.Float?.fval ?? String(value.Integer?.ival ?? 0)))

const checked = (sequence: Typed): Typed => {
  const { type, increment, min, max, start, cache } = sequence
  const range = rangeOf(type)
  if (increment === '0') invalid('INCREMENT must not be zero')
  for (const [name, bound] of Object.entries({ MAXVALUE: max, MINVALUE: min })) {
    if (BigInt(bound) < range.min || BigInt(bound) > range.max)
      invalid(`${name} (${bound}) is out of range for sequence data type ${range.label}`)
  }
  if (BigInt(min) >= BigInt(max)) invalid(`MINVALUE (${min}) must be less than MAXVALUE (${max})`)
  if (BigInt(start) < BigInt(min))
    invalid(`START value (${start}) cannot be less than MINVALUE (${min})`)
  if (BigInt(start) > BigInt(max))
    invalid(`START value (${start}) cannot be greater than MAXVALUE (${max})`)
  return BigInt(cache) > 0n ? sequence : invalid(`CACHE (${cache}) must be greater than zero`)
}

const ownerIn = (running: Running, given: Given): Pick<Named, 'owner' | 'uses'> => {
  if (!given.has('owned_by')) return {}
  const parts = namesOf(given.get('owned_by')?.List?.items)
  const column = parts.pop() as string
  if (parts.length === 0)
    return column === 'none'
      ? { owner: undefined, uses: [] }
      : raise('42601', 'invalid OWNED BY option')
  const table = tableNamed(running, nameFrom(parts))
  return { owner: table.id, uses: [columnOf(table, column).name] }
}

const withOptions = (running: Running, before: Named & Partial<Typed>, given: Given): Typed => {
  const { type: formerType = 'int8', cycle = false } = before
  const number = (name: 'increment' | 'start' | 'cache', byDefault: string): string =>
    numberIn(given.get(name)) ?? before[name] ?? byDefault
  const type = namesOf(given.get('as')?.TypeName?.names).at(-1) ?? formerType
  const range = rangeOf(type)
  const increment = number('increment', '1')
  const rises = !increment.startsWith('-')
  const bound = (side: 'min' | 'max', byDefault: bigint): string => {
    const former = before[side]
    if (former === undefined || given.has(`${side}value`))
      return numberIn(given.get(`${side}value`)) ?? String(byDefault)
    return BigInt(former) === rangeOf(formerType)[side] ? String(range[side]) : former
  }
  const [min, max] = [bound('min', rises ? 1n : range.min), bound('max', rises ? range.max : -1n)]
  return checked({
    ...before,
    ...ownerIn(running, given),
    type,
    increment,
    min,
    max,
    start: number('start', rises ? min : max),
    cache: number('cache', '1'),
    cycle: given.get('cycle')?.Boolean?.boolval ?? cycle,
  })
}

export const setOptions = (running: Running, id: string, options: readonly Option[] = []): void => {
  const given = givenIn(options)
  const after = withOptions(running, namedAs(running, id) as Typed, given)
  redefineSequence(
    running,
    id,
    after,
    given.has('restart') ? (numberIn(given.get('restart')) ?? after.start) : undefined,
  )
}

function* createWith(
  running: Running,
  named: Named,
  options: readonly Option[] = [],
): Execution<void> {
  const given = givenIn(options)
  yield* create(running, withOptions(running, named, given))
  if (given.has('restart')) setOptions(running, named.id, options)
}

/** The option with which a sequence fits a column. */
export const typeOption = ({ type }: Column): Option => {
  rangeOf(type, 'identity column')
  return option('as', { TypeName: namedType([type]) })
}

/** Creates the sequence of a serial or identity column, and returns its id. */
export function* sequenceFor(
  running: Running,
  table: Named,
  column: Column,
  options: readonly Option[] = [],
): Execution<string> {
  const name =
    namesOf(givenIn(options).get('sequence_name')?.List?.items).at(-1) ??
    freeName(running, table, [column.name], 'seq')
  const named = { ...inSchema('S', table.schema, name), owner: table.id, uses: [column.name] }
  yield* createWith(running, named, [typeOption(column), ...options])
  return named.id
}

export function* createSequence(
  running: Running,
  tree: Definitions['CreateSeqStmt'],
): Execution<string> {
  const tag = beginDefining(running, 'CREATE SEQUENCE')
  const named = newName(running, 'S', tree.sequence)
  if (isFree(running, named, tree.if_not_exists)) yield* createWith(running, named, tree.options)
  return tag
}

export function* alterSequence(
  running: Running,
  tree: Definitions['AlterSeqStmt'],
): Execution<string> {
  const tag = beginDefining(running, 'ALTER SEQUENCE')
  const found = yield* altered(
    running,
    { ...tree, relation: tree.sequence },
    MODE.shareRowExclusive,
  )
  if (found === undefined) return tag
  if (found.kind !== 'S') raise('42809', `cannot open relation "${found.name}"`)
  setOptions(running, found.id, tree.options)
  return tag
}
