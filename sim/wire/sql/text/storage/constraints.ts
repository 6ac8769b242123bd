/** Lists the constraints of a table, of all kinds. */

import type { ForeignKey, TableDefinition } from './catalog.ts'

export interface ListedConstraint {
  readonly name: string
  readonly type: 'PRIMARY KEY' | 'UNIQUE' | 'EXCLUDE' | 'FOREIGN KEY' | 'CHECK' | 'NOT NULL'
  readonly columns?: readonly string[]
  readonly parent?: string
  readonly isUnchecked?: boolean | undefined
}

/** The foreign keys of which a table is the child. */
export const ownKeys = ({ id, foreignKeys }: TableDefinition): readonly ForeignKey[] =>
  foreignKeys.filter(({ child }) => child === id)

/** Those of which it is the parent. */
export const keysTo = ({ id, foreignKeys }: TableDefinition): readonly ForeignKey[] =>
  foreignKeys.filter(({ parent }) => parent === id)

export const constraintsOf = (table: TableDefinition): readonly ListedConstraint[] => [
  ...table.uniques.flatMap(({ name, columns, constraint: type }) =>
    type ? { name, columns, type } : [],
  ),
  ...table.checks.map((check) => ({ ...check, type: 'CHECK' as const })),
  ...ownKeys(table).map((key) => ({ ...key, type: 'FOREIGN KEY' as const })),
  ...table.columns.flatMap(({ name, requiredBy }) =>
    requiredBy === undefined
      ? []
      : { name: requiredBy, columns: [name], type: 'NOT NULL' as const },
  ),
]
