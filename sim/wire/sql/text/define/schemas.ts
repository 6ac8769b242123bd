/** CREATE SCHEMA and CREATE EXTENSION. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { entryOf, hasSchema, searchPath } from '../storage/catalog.ts'
import type { Definitions } from '../syntax/definition-tree.ts'
import { beginDefining, create } from './entries.ts'
import { inSchema, reportTaken, unqualified } from './names.ts'
import { givenIn } from './sequences.ts'

export function* createSchema(
  running: Running,
  { schemaname, if_not_exists: mayExist }: Definitions['CreateSchemaStmt'],
): Execution<string> {
  const tag = beginDefining(running, 'CREATE SCHEMA')
  if (hasSchema(running, schemaname))
    reportTaken(running, mayExist, '42P06', `schema "${schemaname}"`)
  else yield* create(running, inSchema('schema', schemaname, ''))
  return tag
}

/** Every extension is available, in every version and schema. A type or function of one that is not modelled still ends the run. */
export function* createExtension(
  running: Running,
  { extname, options, if_not_exists: mayExist }: Definitions['CreateExtensionStmt'],
): Execution<string> {
  const tag = beginDefining(running, 'CREATE EXTENSION')
  const schema = givenIn(options).get('schema')?.String?.sval ?? searchPath(running)[0] ?? ''
  const named = { ...unqualified('extension', extname), schema }
  // Libraries make sure of their extensions at each start, and the database of a run is not at its first.
  const isAssumed = mayExist === true && !running.backend.loading
  if (isAssumed || entryOf(running, named.id))
    reportTaken(running, mayExist, '42710', `extension "${extname}"`)
  else yield* create(running, named)
  return tag
}
