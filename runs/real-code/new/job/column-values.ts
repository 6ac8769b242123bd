/** Made-up values for a column, as SQL. */

import { markFor } from '../draft/slots.ts'
import type { Table } from './schema.ts'

export type Column = Table['columns'][number]
type Checks = Table['checks']

/** So much that the jobs of a run do not use it up. */
export const SUPPLY = 1_000

const IS_SUPPLY =
  /balance|stock|quantity|qty|credit|cents|amount|price|points|capacity|seats|remaining|available|left|limit|quota|max|total/i
const NUMBER = /^(?:smallint|integer|bigint|numeric|real|double)/
const TIME = /^(?:time|date)/
const TEXT_LENGTH_MAX = 128

const TIMES = ['2100-01-01', '2000-01-01', '2030-01-01', '09:00', '17:00']
/** For checks of a format, and for types that take no plain number. */
const TEXTS = [
  ...'example ada@example.com USD US x +15555550100 https://example.invalid 127.0.0.1 {} []'.split(
    ' ',
  ),
  '[2030-01-01,2030-01-02)',
  '[1,2)',
]

export const quoted = (text: string): string => `'${text.replaceAll("'", "''")}'`

export const isNumber = ({ typeName, isArray }: Column): boolean =>
  !isArray && NUMBER.test(typeName)

export const isSupply = ({ name }: Column): boolean => IS_SUPPLY.test(name)

/** The value that is tried first. */
export const exampleFor = (column: Column, isKey: boolean, row: number): string => {
  const { name, typeName, labels, isArray } = column
  if (isArray || typeName.startsWith('json')) return `'{}'`
  if (labels !== undefined) return quoted(labels[0] ?? '')
  if (isNumber(column)) return `${isKey ? row + 1 : isSupply(column) ? SUPPLY : 0}`
  if (TIME.test(typeName)) return /expir|until|end/i.test(name) ? `'2100-01-01'` : 'now()'
  if (typeName === 'boolean') return `${/active|enabled/i.test(name)}`
  return `'${typeName === 'uuid' ? markFor('string', row) : row + 1}'`
}

/** The values of all fields with this name in a syntax tree. */
const fieldsIn = (tree: unknown, name: string): readonly unknown[] =>
  typeof tree === 'object' && tree !== null
    ? Object.entries(tree).flatMap(([key, value]) =>
        key === name ? [value as unknown] : fieldsIn(value, name),
      )
    : []

/** The strings or numbers in a part of a tree, which wraps each twice: `{ sval: { sval: 'a' } }`. */
const leavesIn = (tree: unknown): readonly unknown[] =>
  typeof tree === 'object' && tree !== null ? Object.values(tree).flatMap(leavesIn) : [tree]

export const columnsIn = (term: unknown): readonly unknown[] =>
  leavesIn(fieldsIn(term, 'ColumnRef'))

const literalsFor = ({ name }: Column, checks: Checks) => {
  const own = checks.filter(({ term }) => columnsIn(term).includes(name))
  const literals = fieldsIn(own, 'A_Const')
  return {
    texts: leavesIn(fieldsIn(literals, 'sval')).map(String),
    numbers: ['ival', 'fval'].flatMap((kind) => leavesIn(fieldsIn(literals, kind))).map(Number),
  }
}

/** The values of a column that has only a few: a flag, an enum, or a text that a check compares. */
export const choicesFor = (column: Column, checks: Checks): readonly string[] => {
  if (column.isArray || isNumber(column)) return []
  if (column.typeName === 'boolean') return ['true', 'false']
  return (column.labels ?? literalsFor(column, checks).texts).map(quoted)
}

/** What to try if the table refuses the first value: what its checks name, and usual values. Some do not fit its type. */
export const otherValuesFor = (column: Column, checks: Checks): readonly string[] => {
  const { texts, numbers } = literalsFor(column, checks)
  const near = [...numbers, ...texts.map(Number).filter(Number.isFinite)].flatMap((number) => [
    number,
    number + 1,
    number - 1,
  ])
  const lengths = near.filter((one) => Number.isInteger(one) && one > 0 && one <= TEXT_LENGTH_MAX)
  const usual = isNumber(column)
    ? [SUPPLY, ...near.toSorted((one, other) => other - one), 1, 2, 0, 0.5, -1].map(String)
    : TIME.test(column.typeName)
      ? TIMES.map(quoted)
      : column.typeName === 'uuid'
        ? [0, 1, SUPPLY].map((row) => exampleFor(column, true, row))
        : [...TEXTS, '1', '2', '{1}', ...lengths.map((length) => 'a'.repeat(length))].map(quoted)
  const isListed = column.typeName === 'boolean' || (column.labels && !column.isArray)
  return [
    ...new Set([
      ...(isListed ? [] : usual),
      ...choicesFor(column, checks),
      ...(column.isRequired ? [] : ['NULL']),
    ]),
  ]
}
