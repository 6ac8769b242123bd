/** The rows of `pg_type`, `pg_enum` and `pg_range` for the modelled types (src/include/catalog/pg_type.dat, pg_range.dat). */

import type { Running } from '../backend.ts'
import { CATEGORIES } from '../values/built-in-types.ts'
import { RANGE_TYPES } from '../values/ranges.ts'
import { aboutType, EXTENSION_TYPE_NAMES, TYPE_NAMES } from '../values/types.ts'
import type { Datum, Type } from '../values/types.ts'
import { allEnums, schemaOfExtension } from './named-types.ts'
import { schemaOid } from './oids.ts'

/** The type of the elements of a `name`. */
const CHAR_OID = 18

/** Those of a type and of its arrays. */
const typeRows = (
  name: string,
  oid: number,
  arrayOid: number,
  kind: string,
  category: string,
  schema = 'pg_catalog',
): readonly (readonly Datum[])[] => {
  const own = [
    name,
    oid,
    arrayOid,
    kind,
    category,
    oid === aboutType('name').oid ? CHAR_OID : 0,
    0,
    ',',
    schemaOid(schema),
  ]
  return arrayOid === 0
    ? [own]
    : [own, [`_${name}`, arrayOid, 0, 'b', 'A', oid, 0, ',', schemaOid(schema)]]
}

const rowsOf = (type: Type, schema?: string): readonly (readonly Datum[])[] => {
  const { oid, arrayOid, category } = aboutType(type)
  const kind = category === 'range' ? 'r' : arrayOid === 0 ? 'p' : 'b'
  return typeRows(type, oid, arrayOid, kind, CATEGORIES[category], schema)
}

const BUILT_IN_ROWS = TYPE_NAMES.flatMap((type) => rowsOf(type))

export const TYPE_VIEWS = {
  'pg_catalog.pg_type': {
    columns: {
      typname: 'name',
      oid: 'oid',
      typarray: 'oid',
      typtype: 'text',
      typcategory: 'text',
      typelem: 'oid',
      typbasetype: 'oid',
      typdelim: 'text',
      typnamespace: 'oid',
    },
    rows: (running: Running) => [
      ...BUILT_IN_ROWS,
      ...EXTENSION_TYPE_NAMES.flatMap((type) => rowsOf(type, schemaOfExtension(running, type))),
      ...allEnums(running).flatMap(({ name, oid, schema }) =>
        typeRows(name, oid, oid - 1, 'e', 'E', schema),
      ),
    ],
  },
  'pg_catalog.pg_enum': {
    columns: { enumtypid: 'oid', enumsortorder: 'float4', enumlabel: 'name' },
    rows: (running: Running) =>
      allEnums(running).flatMap(({ oid, labels, positions }) =>
        labels.map((label, at) => [oid, positions[at] as number, label]),
      ),
  },
  'pg_catalog.pg_range': {
    columns: { rngtypid: 'oid', rngsubtype: 'oid' },
    rows: () => Object.values(RANGE_TYPES).map(([oid, of]) => [oid, aboutType(of).oid]),
  },
} as const
