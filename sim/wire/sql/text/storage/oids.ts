/** The OIDs of what users create, and their names in results and messages. */

import { toBytes } from '../../../../services/utf8.ts'
import type { Running } from '../backend.ts'
import { quotedName } from '../syntax/keywords.ts'
import { hashBytes } from '../values/hashes.ts'
import { allNamed, searchPath } from './catalog.ts'
import type { Named } from './catalog.ts'

const FIRST_OID = 16_384

/** A hash takes the place of the real counter, so that all servers and runs agree. It is odd: the OID before it is for an array type. */
export const oidFor = (id: string): number =>
  FIRST_OID + Number(BigInt.asUintN(30, hashBytes(toBytes(id), 0n) | 1n))

export const schemaOid = (schema: string): number =>
  schema === 'pg_catalog' ? 11 : schema === 'public' ? 2200 : oidFor(`${schema}.`)

const oids = new WeakMap<Named, number>()

export const oidOf = (named: Named): number => {
  if (!oids.has(named)) oids.set(named, oidFor(named.id))
  return oids.get(named) as number
}

export const namedByOid = (running: Running, oid: number): Named | undefined =>
  allNamed(running).find((named) => oidOf(named) === oid)

/** With its schema, unless the session searches that. */
export const shownName = (
  running: Running,
  { schema, name }: Pick<Named, 'schema' | 'name'>,
): string =>
  (searchPath(running).includes(schema) ? [name] : [schema, name]).map(quotedName).join('.')
