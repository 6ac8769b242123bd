/** Answers what values ask about a session. */

import { tableOf } from '../../../services/sql/memory.ts'
import { CATALOG } from '../../../services/sql/wal.ts'
import type { Running } from './backend.ts'
import { unmodelled } from './errors.ts'
import { settingOf } from './settings.ts'
import { definitionIn, entryOf, lookUp, nameIn, noRelation, searchPath } from './storage/catalog.ts'
import { schemaOfExtension } from './storage/named-types.ts'
import type { EnumDefinition } from './storage/named-types.ts'
import { namedByOid, oidOf, shownName } from './storage/oids.ts'
import type { Context } from './values/context.ts'
import { sessionZone } from './values/zones.ts'

/** Undefined if there is no such table, index or sequence. */
export const relationOid = (running: Running, text: string): number | undefined => {
  const named = lookUp(running, nameIn(text.trim()))
  if (named !== undefined) return oidOf(named)
  return /^"?(?:pg_|information_schema|-$)/i.test(text)
    ? unmodelled(`the OID of ${text}`)
    : undefined
}

export const contextOf = (running: Running): Context => ({
  zone: () => sessionZone(settingOf(running, 'timezone')),
  relationOid: (text) => relationOid(running, text) ?? noRelation(nameIn(text)),
  relationName(oid) {
    const named = namedByOid(running, oid)
    return named === undefined ? String(oid || '-') : shownName(running, named)
  },
  // PostgreSQL would silently compare a `citext` as a `text`, unless a setting of the database or the role adds the schema.
  checkExtension(name) {
    const schema = schemaOfExtension(running, name)
    if (running.backend.loading === undefined && !searchPath(running).includes(schema))
      unmodelled(`an operator of ${name} without its schema "${schema}" in search_path`)
  },
  isNewLabel(id, label) {
    const committed = tableOf(running.state, CATALOG).committed.get(id)
    const newest = entryOf(running, id)
    if (committed === undefined || committed === newest || committed.row !== newest?.row)
      return false
    const [before, now] = [committed, newest].map(definitionIn) as [EnumDefinition, EnumDefinition]
    return !before.positions.includes(now.positions[now.labels.indexOf(label)] as number)
  },
})
