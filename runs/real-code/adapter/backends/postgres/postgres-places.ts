/** Advisory locks and locked tables of PostgreSQL as the places of a lock. */

import type { Origin, ServiceViews } from '#sim'
import type { LockPlace, BackendViews } from '../backend.ts'

/** The data of one server. */
export type Database = ServiceViews['sql']

/** A place in the database. `holdersOn` reads one primary. */
export const databasePlace = (
  words: Pick<LockPlace, 'name' | 'text' | 'options' | 'widened'>,
  holdersOn: (data: Database) => readonly Origin[],
): LockPlace => {
  const holders = ({ sql }: BackendViews): readonly Origin[] => {
    const all: Origin[] = []
    for (const { up, data } of sql) {
      if (!up || data.role !== 'primary') continue
      for (const origin of holdersOn(data)) {
        if (!all.some(({ hold }) => hold === origin.hold)) all.push(origin)
      }
    }
    return all
  }
  const exists = (views: BackendViews): boolean => holders(views).length > 0
  return { service: 'sql', ...words, holders, writers: holders, exists }
}

const anyAdvisoryPlace = (name: string): LockPlace =>
  databasePlace({ name, text: 'an advisory lock whose number changes' }, (data) =>
    data.advisoryNames().flatMap((one) => data.advisoryHolders(one)),
  )

/** The advisory lock with this number, or these two numbers. */
export const advisoryPlace = (number: string): LockPlace => {
  const name = `advisory lock ${number}`
  return databasePlace(
    { name, text: `the ${name}`, widened: () => anyAdvisoryPlace(name) },
    (data) => data.advisoryHolders(number),
  )
}

/** A table that is locked with LOCK TABLE. */
export const tablePlace = (table: string): LockPlace =>
  databasePlace(
    { name: `table ${table}`, text: `a transaction's lock on the table ${table}` },
    (data) => data.tableHolders(table),
  )
