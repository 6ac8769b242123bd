/** The views of the system from which programs learn whether their tables exist. */

import type { Running } from '../backend.ts'
import { unmodelled } from '../errors.ts'
import type { Datum, Type } from '../values/types.ts'
import { nameText } from './catalog.ts'
import type { TableName } from './catalog.ts'
import { SCHEMA_VIEWS } from './schema-views.ts'
import { SESSION_VIEWS } from './session-views.ts'
import { TYPE_VIEWS } from './type-views.ts'

/** It has some of the real columns, and no rows about the system itself. */
export interface SystemView {
  readonly columns: Readonly<Record<string, Type>>
  rows(running: Running): readonly (readonly Datum[])[]
}

const VIEWS: Readonly<Record<string, SystemView>> = {
  ...TYPE_VIEWS,
  ...SESSION_VIEWS,
  ...SCHEMA_VIEWS,
}

/** The view with this name; undefined if the name is not one of the system. `statement` is the tree in which it stands. */
export const systemView = (name: TableName, statement: object): SystemView | undefined => {
  const { relname, schemaname = relname.startsWith('pg_') ? 'pg_catalog' : '' } = name
  if (schemaname !== 'pg_catalog' && schemaname !== 'information_schema') return undefined
  if (relname === 'pg_locks' && !/"(?:advisory|objid)"/.test(JSON.stringify(statement))) {
    return unmodelled("pg_locks for other locks than those with locktype = 'advisory'")
  }
  return VIEWS[`${schemaname}.${relname}`] ?? unmodelled(nameText(name))
}
