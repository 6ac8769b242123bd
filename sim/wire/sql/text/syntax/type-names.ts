/** Reads the names of types, and translates those of the SQL standard to PostgreSQL's. */

import { field, whole, wholeConstant, wordsOf } from './nodes.ts'
import type { SqlReader } from './reader.ts'
import type { Term, TypeName } from './tree.ts'

const STANDARD_NAMES = {
  int: 'int4',
  integer: 'int4',
  smallint: 'int2',
  bigint: 'int8',
  real: 'float4',
  float: 'float',
  'double precision': 'float8',
  decimal: 'numeric',
  dec: 'numeric',
  numeric: 'numeric',
  boolean: 'bool',
  'bit varying': 'varbit',
  bit: 'bit',
  'character varying': 'varchar',
  'char varying': 'varchar',
  varchar: 'varchar',
  character: 'bpchar',
  char: 'bpchar',
  timestamp: 'timestamp',
  time: 'time',
  interval: 'interval',
  json: 'json',
}

/** The bit of each field in the modifier of an interval (`datetime.h`). */
export const INTERVAL_FIELDS = { month: 2, year: 4, day: 8, hour: 1024, minute: 2048, second: 4096 }
const ALL_FIELDS = 0x7fff

export const namedType = (names: readonly string[], modifiers?: readonly number[]): TypeName => ({
  names: wordsOf(...names),
  ...field('typmods', modifiers?.map(wholeConstant)),
  typemod: -1,
})

/** Reads what follows the first words of a standard type. */
const standardType = (reader: SqlReader, name: string): TypeName => {
  if (name === 'float') {
    const bits = reader.sees('(') ? reader.inParentheses(whole) : 53
    return bits < 1 || bits > 53
      ? reader.fail()
      : namedType(['pg_catalog', bits > 24 ? 'float8' : 'float4'])
  }
  if (name === 'interval' && reader.sees('('))
    return namedType(['pg_catalog', name], [ALL_FIELDS, reader.inParentheses(whole)])
  const hasSize = /char|time|numeric|bit/.test(name) && reader.sees('(')
  const size = (): number[] =>
    name === 'numeric' ? reader.listInParentheses(whole) : [reader.inParentheses(whole)]
  const modifiers = hasSize ? size() : undefined
  const zone =
    name.startsWith('time') && reader.choose({ 'with time zone': 'tz', 'without time zone': '' })
  return namedType(['pg_catalog', name + (zone || '')], modifiers)
}

/** Reads the field after `interval` or its text, if there is one. */
const withField = (reader: SqlReader, name: string, type: TypeName): TypeName => {
  const mask = name === 'interval' && !type.typmods && reader.choose(INTERVAL_FIELDS)
  return mask ? { ...type, typmods: [wholeConstant(mask)] } : type
}

/** The types of extensions also take words: `geometry(Point, 4326)`. */
const modifier = (reader: SqlReader): Term =>
  reader.seesName()
    ? { ColumnRef: { fields: wordsOf(reader.name()) } }
    : wholeConstant(whole(reader))

const scalarType = (reader: SqlReader): TypeName => {
  const name = reader.choose(STANDARD_NAMES)
  if (name === undefined) {
    const names = reader.qualifiedName('function')
    return {
      ...namedType(names),
      ...field('typmods', reader.sees('(') && reader.listInParentheses(modifier)),
    }
  }
  const type = withField(reader, name, standardType(reader, name))
  return name === 'bpchar' || name === 'bit' ? { typmods: [wholeConstant(1)], ...type } : type
}

export const typeName = (reader: SqlReader): TypeName => {
  const type = scalarType(reader)
  const bounds = reader.take('array') ? [-1] : []
  const mayHaveBrackets = bounds.length === 0
  while (mayHaveBrackets && reader.take('[')) {
    bounds.push(reader.sees(']') ? -1 : whole(reader))
    reader.expect(']')
  }
  const arrayBounds = bounds.map((size) => ({ Integer: field('ival', size !== 0 && size) }))
  return { ...type, ...field('arrayBounds', bounds.length > 0 && arrayBounds) }
}

/** Reads the fields after the text of an interval that is a time zone. */
export const zoneIntervalType = (reader: SqlReader): TypeName => {
  const { hour, minute } = INTERVAL_FIELDS
  return namedType(
    ['pg_catalog', 'interval'],
    reader.choose({ 'hour to minute': [hour + minute], hour: [hour] }),
  )
}

/** Reads a literal such as `timestamp '…'`, if one comes next. Most of these words can also name a column. */
export const standardLiteral = (reader: SqlReader): readonly [string, TypeName] | undefined => {
  const goesOn =
    reader.peek(1).kind === 'string' || /^(\(|precision|varying|with|without)$/.test(reader.key(1))
  const name = goesOn ? reader.choose(STANDARD_NAMES) : undefined
  if (name === undefined) return undefined
  const type = standardType(reader, name)
  return [reader.text('string'), withField(reader, name, type)]
}
