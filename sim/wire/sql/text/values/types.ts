/** The types of values: built-in ones, those of extensions, enums, rows, and arrays of them. */

import type { Value } from '../../../../services/sql/values.ts'
import { raise, unmodelled } from '../errors.ts'
import { arrayIn, arrayText, mapElements, packed, severalDimensions, unpacked } from './arrays.ts'
import { BITS, BUILT_IN_TYPES, defineType, EXTENSION_TYPES, storedWhole } from './built-in-types.ts'
import type { TypeDefinition, WholeType } from './built-in-types.ts'
import { NO_SESSION } from './context.ts'
import type { Context } from './context.ts'
import { compareLists } from './order.ts'
import { compareRanges, mapBounds, RANGE_TYPES, rangeIn, rangeText } from './ranges.ts'
import type { Elements, RangeType } from './ranges.ts'
import { DAY_MS } from '../../../../services/sql/stored-dates.ts'

/** A value, or NULL. */
export type Datum = Value | null

/** The type of an enum contains its JSON. So it means the same in every run, and a changed enum is another type. */
type ScalarType =
  | keyof typeof BUILT_IN_TYPES
  | RangeType
  | keyof typeof EXTENSION_TYPES
  | `enum ${string}`
  | `row ${string}`

export type Type = ScalarType | `${ScalarType}[]`

/** Its values are stored as their labels. */
export interface Enum {
  /** In the catalog. */
  readonly id: string
  /** That of its arrays is one less. */
  readonly oid: number
  /** Its name in messages. */
  readonly shownAs: string
  readonly labels: readonly string[]
}

export const enumType = ({ id, oid, shownAs, labels }: Enum): Type =>
  `enum ${JSON.stringify({ id, oid, shownAs, labels })}`

export const enumOf = (type: Type): Enum => JSON.parse(type.slice('enum '.length)) as Enum

export interface Field {
  readonly name: string
  readonly type: Type
}

/** Its values are stored like arrays. */
export const rowType = (fields: readonly Field[]): Type =>
  `row ${JSON.stringify({ fields: fields.map(({ name, type }) => ({ name, type })) })}`

const rowFields = new Map<Type, readonly Field[]>()

/** Undefined for a type that is no row. */
export const fieldsOf = (type: Type): readonly Field[] | undefined => {
  if (!type.startsWith('row ')) return undefined
  if (!rowFields.has(type))
    rowFields.set(type, (JSON.parse(type.slice('row '.length)) as { fields: Field[] }).fields)
  return rowFields.get(type)
}

const ROW = defineType([2249, 0, 'record'], 'other', { compare: undefined })

/** Undefined for a type that is no array. */
export const elementOf = (type: Type): Type | undefined =>
  type.endsWith('[]') ? (type.slice(0, -2) as Type) : undefined

export const arrayOf = (element: Type): Type => {
  if (elementOf(element) !== undefined) return severalDimensions()
  const { arrayOid, label } = aboutType(element)
  if (arrayOid === 0) raise('42704', `could not find array type for data type ${label}`)
  return `${element as ScalarType}[]`
}

const enumDefinition = ({ id, oid, shownAs, labels }: Enum): TypeDefinition =>
  defineType([oid, oid - 1, shownAs], 'enum', {
    read(text, context) {
      if (!labels.includes(text))
        raise('22P02', `invalid input value for enum ${shownAs}: "${text}"`)
      if (context.isNewLabel(id, text))
        raise('55P04', `unsafe use of new value "${text}" of enum type ${shownAs}`)
      return text
    },
    compare: (left: string, right: string) => labels.indexOf(left) - labels.indexOf(right),
  })

const arrayDefinition = (element: Type): TypeDefinition => {
  const { arrayOid, label } = aboutType(element)
  return defineType([arrayOid, 0, `${label}[]`], 'array', {
    read: (text, context) => arrayIn(text, (each) => valueIn(element, each, context)),
    write: (array: string, context) => arrayText(array, (each) => textOf(element, each, context)),
    compare: (left: string, right: string) =>
      compareLists(unpacked(left), unpacked(right), orderOf(element)),
    key: (array: string) => packed(mapElements(array, (each) => hashKeyOf(element, each))),
  })
}

export const isRange = (type: Type): type is RangeType => Object.hasOwn(RANGE_TYPES, type)

const nextOf = (type: Type): Elements['next'] => {
  if (type === 'int4' || type === 'int8') return (whole) => wholeAs(type, BigInt(whole) + 1n)
  return type === 'date' ? (ms) => Number(ms) + DAY_MS : undefined
}

export const elementsOfRange = (type: RangeType): Elements => {
  const [, element] = RANGE_TYPES[type]
  return { compare: orderOf(element), next: nextOf(element) }
}

const rangeDefinition = (type: RangeType): TypeDefinition => {
  const [[oid, element], elements] = [RANGE_TYPES[type], elementsOfRange(type)]
  return defineType([oid, oid + 1, type], 'range', {
    read: (text, context) => rangeIn(elements, text, (each) => valueIn(element, each, context)),
    write: (range: string, context) => rangeText(range, (each) => textOf(element, each, context)),
    compare: (left: string, right: string) => compareRanges(elements, left, right),
    key: (range: string) => mapBounds(range, (each) => hashKeyOf(element, each)),
  })
}

/** The built-in types, without their arrays. */
export const TYPE_NAMES = Object.keys({ ...BUILT_IN_TYPES, ...RANGE_TYPES }) as readonly Type[]

export const EXTENSION_TYPE_NAMES = Object.keys(EXTENSION_TYPES) as readonly Type[]

const definitions = new Map<string, TypeDefinition>(
  Object.entries({ ...BUILT_IN_TYPES, ...EXTENSION_TYPES }),
)

export const aboutType = (type: Type): TypeDefinition => {
  let definition = definitions.get(type)
  if (definition === undefined) {
    const element = elementOf(type)
    if (element !== undefined) definition = arrayDefinition(element)
    else if (fieldsOf(type) !== undefined) definition = ROW
    else definition = isRange(type) ? rangeDefinition(type) : enumDefinition(enumOf(type))
    definitions.set(type, definition)
  }
  return definition
}

/** Whether it is a timestamp, with or without a zone. */
export const isTime = (type: Type): boolean => type === 'timestamp' || type === 'timestamptz'

export const isText = (type: Type): boolean => aboutType(type).category === 'text'

export const isEnum = (type: Type): boolean => aboutType(type).category === 'enum'

/** Whether the value of a text depends on the session. */
export const needsContext = (type: Type): boolean =>
  /^(?:timestamptz|tstzrange|regclass|enum)/.test(type)

/** The result of a computation with whole numbers. */
export const wholeAs = (type: WholeType, whole: bigint): Value =>
  BigInt.asIntN(BITS[type], whole) === whole
    ? storedWhole(whole)
    : raise('22003', `${aboutType(type).label} out of range`)

/** The value of a text. */
export const valueIn = (type: Type, text: string, context: Context = NO_SESSION): Value => {
  const { read, label, category } = aboutType(type)
  return (
    read(text, context) ??
    raise(
      category === 'time' || category === 'interval' ? '22007' : '22P02',
      `invalid input syntax for type ${label.replace(' without time zone', '')}: "${text}"`,
    )
  )
}

/** The text of a value. */
export const textOf = (type: Type, value: Value, context: Context = NO_SESSION): string =>
  aboutType(type).write(value as never, context)

/** The order of the values of a type. */
export const orderOf = (type: Type): ((left: Value, right: Value) => number) =>
  (aboutType(type).compare as ((left: Value, right: Value) => number) | undefined) ??
  unmodelled(`a comparison of values of the type ${aboutType(type).label}`)

/** Equal exactly for equal values of a type, such as 1.0 and 1.00, also after `JSON.stringify`. */
export const hashKeyOf = (type: Type, value: Value): Value =>
  aboutType(type).key?.(value as never) ??
  (value === Infinity || value === -Infinity ? String(value) : value)
