/** A domain is not modelled. Only its base type is kept, which a refusal offers in its place. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { unmodelled, Unmodelled } from '../errors.ts'
import { namedAs, putEntry } from '../storage/catalog.ts'
import type { Named } from '../storage/catalog.ts'
import { typeNamed } from '../storage/named-types.ts'
import type { Definitions } from '../syntax/definition-tree.ts'
import type { TypeName } from '../syntax/tree.ts'
import type { Type } from '../values/types.ts'
import { namesOf, unqualified } from './names.ts'

interface Domain extends Named {
  readonly base?: TypeName
}

const entryFor = (names: TypeName['names']): Named =>
  unqualified('other type', namesOf(names).at(-1) as string)

export function* createDomain(
  running: Running,
  { domainname, typeName }: Definitions['CreateDomainStmt'],
): Execution<string> {
  if (!running.backend.loading) unmodelled('CREATE DOMAIN')
  const domain: Domain = { ...entryFor(domainname), base: typeName }
  putEntry(running, domain.id, domain, true)
  return 'CREATE DOMAIN'
}

/** Undefined unless it is a domain over a modelled type. */
export const baseTypeOf = (running: Running, written: TypeName): Type | undefined => {
  const base = (namedAs(running, entryFor(written.names).id) as Domain | undefined)?.base
  try {
    return base && typeNamed(running, { ...written, ...base }).type
  } catch (error) {
    if (error instanceof Unmodelled) return undefined
    throw error
  }
}
