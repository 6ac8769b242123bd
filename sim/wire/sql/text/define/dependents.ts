/** What depends on a dropped object: it fails the command, or CASCADE drops it too (manual, ddl-depend). */

import { MODE } from '../../../../services/sql/named-locks.ts'
import type { Execution } from '../../../../services/sql/waits.ts'
import { warn } from '../backend.ts'
import type { Running } from '../backend.ts'
import { raise } from '../errors.ts'
import { lockTable } from '../storage/catalog.ts'
import type { ForeignKey, Named, TableDefinition } from '../storage/catalog.ts'
import { keysTo } from '../storage/constraints.ts'
import { shownName } from '../storage/oids.ts'
import type { Behaviour } from '../syntax/definition-tree.ts'
import { allTables, changeColumn, tableAt } from './entries.ts'
import { dropKey, indexFor } from './foreign-keys.ts'

export interface Dependent {
  /** It, and what it depends on, as messages name them. */
  readonly text: string
  readonly on: string
  /** The id of the table or other entry to which it belongs. */
  readonly id: string
  drop(): Execution<void>
}

const KINDS: Partial<Record<Named['kind'], string>> = {
  r: 'table',
  i: 'index',
  S: 'sequence',
  function: 'function',
}

/** An object as messages name it. */
export const described = (running: Running, { kind, schema, name }: Named): string => {
  if (kind === 'schema') return `schema ${schema}`
  if (kind === 'extension') return `extension ${name}`
  return `${KINDS[kind] ?? 'type'} ${shownName(running, { schema, name })}`
}

export const dependentKeys = (
  running: Running,
  keys: readonly ForeignKey[],
  on: string,
): readonly Dependent[] =>
  keys.map((key) => ({
    text: `constraint ${key.name} on ${described(running, tableAt(running, key.child))}`,
    on,
    id: key.child,
    drop: () => dropKey(running, key),
  }))

export const dependentsOfIndex = (
  running: Running,
  table: TableDefinition,
  name: string,
): readonly Dependent[] =>
  dependentKeys(
    running,
    keysTo(table).filter((key) => indexFor(table, key.parentColumns)?.name === name),
    described(running, { ...table, kind: 'i', name }),
  )

function* dropDefault(running: Running, table: TableDefinition, name: string): Execution<void> {
  yield* lockTable(running, table, MODE.accessExclusive)
  yield* changeColumn(running, table, name, { sequence: undefined })
}

export const dependentsOfSequence = (running: Running, sequence: Named): readonly Dependent[] =>
  allTables(running).flatMap((table) =>
    table.columns
      .filter((column) => column.sequence === sequence.id)
      .map(({ name }) => ({
        text: `default value for column ${name} of ${described(running, table)}`,
        on: described(running, sequence),
        id: table.id,
        drop: () => dropDefault(running, table, name),
      })),
  )

/** `dropped` names the objects of the command. */
export function* dropDependents(
  running: Running,
  dropped: readonly string[],
  dependents: readonly Dependent[],
  behaviour: Behaviour | undefined,
): Execution<void> {
  const [first, second] = dependents
  if (first === undefined) return
  if (behaviour !== 'DROP_CASCADE') {
    const [what, pronoun] = dropped.length > 1 ? ['desired object(s)', 'them'] : [dropped[0], 'it']
    const detail = dependents.map(({ text, on }) => `${text} depends on ${on}`).join('\n')
    raise('2BP01', `cannot drop ${what} because other objects depend on ${pronoun}`, { detail })
  }
  warn(
    running,
    '00000',
    `drop cascades to ${second ? `${dependents.length} other objects` : first.text}`,
  )
  for (const dependent of dependents) yield* dependent.drop()
}
