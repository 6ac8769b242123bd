/** Finds types by their names. Enums are entries of the catalog, like tables. */

import type { Running } from '../backend.ts'
import { unknownToModel, unmodelled } from '../errors.ts'
import type { TypeName, Word } from '../syntax/tree.ts'
import type { SizedType } from '../values/casts.ts'
import {
  arrayOf,
  elementOf,
  enumOf,
  enumType,
  EXTENSION_TYPE_NAMES,
  TYPE_NAMES,
} from '../values/types.ts'
import type { Enum, Type } from '../values/types.ts'
import { allNamed, lookUp, namedAs, nameText } from './catalog.ts'
import type { Named, TableName } from './catalog.ts'

export interface EnumDefinition extends Named, Enum {
  /** `pg_enum.enumsortorder` of each label. */
  readonly positions: readonly number[]
}

/** The name of its entry, which no table is found by. */
export const entryNameOf = (type: string): string => `type ${type}`

export const nameFrom = (words: readonly Word[]): TableName => ({
  schemaname: words.at(-2)?.String.sval,
  relname: words.at(-1)?.String.sval ?? '',
})

export const enumNamed = (running: Running, name: TableName): EnumDefinition | undefined =>
  lookUp(running, { ...name, relname: entryNameOf(name.relname) }) as EnumDefinition | undefined

export const allEnums = (running: Running): readonly EnumDefinition[] =>
  allNamed(running).filter((named): named is EnumDefinition => named.kind === 'e')

/** An extension that the migrations do not create counts as installed in `public`. */
export const schemaOfExtension = (running: Running, name: string): string =>
  namedAs(running, `extension ${name}`)?.schema || 'public'

/** Each has the name of its extension. */
const extensionTypeNamed = (
  running: Running,
  { schemaname, relname }: TableName,
): Type | undefined =>
  schemaname === undefined || schemaname === schemaOfExtension(running, relname)
    ? EXTENSION_TYPE_NAMES.find((type) => type === relname)
    : undefined

const scalarNamed = (running: Running, name: TableName): Type => {
  const { schemaname = 'pg_catalog', relname } = name
  if (schemaname === 'pg_catalog' && TYPE_NAMES.includes(relname as Type)) return relname as Type
  const own = enumNamed(running, name)
  if (own !== undefined) return enumType(own)
  return (
    extensionTypeNamed(running, name) ??
    unknownToModel(`the type ${nameText(name).replace('pg_catalog.', '')}`, {
      kind: 'type',
      name: relname,
    })
  )
}

/** The type that a name stands for. */
export const typeNamed = (
  running: Running,
  { names, typmods = [], arrayBounds }: TypeName,
): SizedType => {
  const type = scalarNamed(running, nameFrom(names))
  return {
    type: arrayBounds === undefined ? type : arrayOf(type),
    sizes: typmods.map((size) =>
      'A_Const' in size
        ? (size.A_Const.ival?.ival ?? 0)
        : unmodelled('a word as the size of a type'),
    ),
  }
}

/** Whether a column has this enum or the type of this extension, or an array of it. */
export const hasType = ({ type }: SizedType, { kind, id, name }: Named): boolean =>
  kind === 'extension'
    ? EXTENSION_TYPE_NAMES.some((each) => each === name && each === (elementOf(type) ?? type))
    : type.startsWith('enum ') && enumOf(elementOf(type) ?? type).id === id
