/** Gives a gap to the tables that one statement without a model can have changed. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { addGap, allTables, tableAt } from '../define/entries.ts'
import { addForeignKey } from '../define/foreign-keys.ts'
import { createSchema } from '../define/schemas.ts'
import { deleteRows } from '../define/stored-rows.ts'
import { unmodelled } from '../errors.ts'
import { isTable } from '../storage/catalog.ts'
import type { Named, TableDefinition } from '../storage/catalog.ts'
import { keysTo } from '../storage/constraints.ts'
import { hasUnknownShape, unknownRows } from '../storage/gaps.ts'
import type { Gap } from '../storage/gaps.ts'
import { isPlainKey } from '../storage/indexes.ts'
import { enumNamed, hasType } from '../storage/named-types.ts'
import { functionOf, triggersFor } from '../storage/triggers.ts'
import { quotedName } from '../syntax/keywords.ts'
import { wordsOf } from '../syntax/nodes.ts'
import { givesNoRows, isEmpty } from './empty-results.ts'
import { noteType, putUnknownTable } from './other-objects.ts'
import { itemsIn, nameOf, objectsIn, outlineOf, tablesIn, topLevelOf } from './outline.ts'

const CHANGE = 'a change that needs '

export class Marks {
  /** How many tables it has marked. */
  count = 0
  private readonly running: Running
  private readonly gap: Gap

  constructor(running: Running, { what, file }: Gap) {
    this.running = running
    this.gap = { what: what.startsWith(CHANGE) ? what : CHANGE + what, file }
  }

  *shape({ id }: Named): Execution<void> {
    const { running, gap } = this
    const table = tableAt(running, id)
    if (hasUnknownShape(table)) return
    yield* addGap(running, table, { ...gap, kind: 'shape', isEmpty: isEmpty(running, table) })
    deleteRows(running, table)
  }

  /**
   * Marks the rows of a table, and of those to which the change can cascade. Returns the outlines of the triggers and rules that it fires.
   *
   * @param findsRows false if the statement is known to find none
   */
  *rows(
    { id }: Named,
    command: string,
    outline: string,
    findsRows = true,
    seen = new Set<string>(),
  ): Execution<string[]> {
    const { running, gap } = this
    const table = tableAt(running, id)
    if (seen.has(`${command} ${id}`)) return []
    seen.add(`${command} ${id}`)
    const changes = findsRows && (command === 'insert' || !isEmpty(running, table))
    const fired = [
      ...table.gaps.flatMap(({ kind, outline: own = '' }) =>
        kind === 'rule' && own.includes(` ${command} `) ? (/ do( .*)/.exec(own)?.[1] ?? []) : [],
      ),
      ...triggersFor(table, command)
        .filter(({ isForRows }) => changes || !isForRows)
        .flatMap((trigger) => [
          `${quotedName(trigger.functionName)}()`,
          functionOf(running, trigger)?.source ?? '',
        ])
        .map(outlineOf),
    ]
    if (!changes) return fired
    if (!unknownRows(table)) {
      this.count++
      yield* addGap(running, table, { ...gap, kind: 'rows' })
      deleteRows(running, table)
    }
    for (const [other, its] of this.reachedFrom(table, command, outline))
      fired.push(...(yield* this.rows(other, its, '', true, seen)))
    return fired
  }

  /** An index or a sequence counts for the tables whose rows depend on it. */
  *object(named: Named): Execution<void> {
    if (isTable(named)) return yield* this.shape(named)
    const users = allTables(this.running).filter(
      ({ id, uniques, columns }) =>
        columns.some(({ sequence }) => sequence === named.id) ||
        (id === named.owner && uniques.some(({ name }) => name === named.name)),
    )
    if (named.kind === 'S' && users.length === 0)
      unmodelled(`the sequence "${named.name}" with ${this.gap.what}`)
    for (const table of users) yield* this.shape(table)
  }

  /** Marks what a CREATE, ALTER or DROP is about. */
  *definition(outline: string): Execution<void> {
    const { running } = this
    const [, kind, item = ''] =
      /^ \w+ (?:\w+ )*?(table|index|sequence|type|schema|extension) (\S+)/.exec(outline) ?? []
    if (kind === undefined || /^ (?:alter|drop) schema /.test(outline))
      unmodelled(`${outline.split(' ', 3).join(' ').trim().toUpperCase()} with ${this.gap.what}`)
    const isDrop = outline.startsWith(' drop ')
    const items = [item, ...itemsIn(outline, isDrop ? / , (\S+)/g : / rename to (\S+)/g)]
    for (const each of items) {
      running.backend.loading?.doubtful.add(nameOf(each).relname)
      if (kind === 'schema')
        yield* createSchema(running, { schemaname: nameOf(each).relname, if_not_exists: true })
      if (kind === 'type') yield* this.type(each)
      if (kind === 'table' && !isDrop) yield* this.table(each, outline)
    }
    const others = itemsIn(
      outline,
      /(?:^ create unique index (?:\S+ )?on| inherit| attach partition| inherits \() (\S+(?: , \S+)*)/g,
    )
    const own = /table|index|sequence/.test(kind ?? '') ? items : []
    for (const named of objectsIn(running, [...own, ...others].join(' '))) yield* this.object(named)
  }

  private *table(item: string, outline: string): Execution<void> {
    const { running, gap } = this
    if (tablesIn(running, item).length === 0) {
      const [parent] = tablesIn(running, / partition of (\S+)/.exec(outline)?.[1] ?? '')
      const isBlank =
        !/ (?:as|rename|server|partition of) /.test(topLevelOf(outline)) ||
        givesNoRows(running, outline)
      putUnknownTable(
        running,
        item,
        { ...gap, isEmpty: isBlank },
        { owner: parent?.id, isTemporary: outline.startsWith(' create temp') },
      )
    }
    const [child] = tablesIn(running, item) as [TableDefinition]
    yield* this.shape(child)
    // With a key to each unique index, a parent stays usable until a statement reaches this child.
    for (const { schema, name, uniques } of tablesIn(
      running,
      itemsIn(outline, / references (\S+)/g).join(' '),
    )) {
      for (const keys of uniques.filter(isPlainKey).map(({ columns }) => wordsOf(...columns))) {
        const pktable = {
          schemaname: schema,
          relname: name,
          inh: true,
          relpersistence: 'p',
        } as const
        yield* addForeignKey(running, tableAt(running, child.id), {
          contype: 'CONSTR_FOREIGN',
          pktable,
          fk_attrs: keys,
          pk_attrs: keys,
          fk_del_action: 'c',
          fk_upd_action: 'c',
        })
      }
    }
  }

  private *type(item: string): Execution<void> {
    const { running } = this
    const known = enumNamed(running, nameOf(item))
    yield* noteType(running, '', item)
    for (const table of allTables(running))
      if (known && table.columns.some((column) => hasType(column, known))) yield* this.shape(table)
  }

  /** The tables behind a view or partition, and the children that a foreign key changes, each with its command. */
  private reachedFrom(
    table: TableDefinition,
    command: string,
    outline: string,
  ): readonly (readonly [Named, string])[] {
    const { running } = this
    const behind =
      table.owner === undefined
        ? tablesIn(running, (table.isView && table.gaps[0]?.outline) || '')
        : [tableAt(running, table.owner)]
    const assigned = itemsIn(outline, / (?:set|,) (\S+|\([^()]*\)) =/g).flatMap((list) =>
      list.split(' ').map((item) => nameOf(item).relname),
    )
    const children = keysTo(table).flatMap(({ child, parentColumns, onDelete, onUpdate }) => {
      const keepsKey = assigned.length > 0 && !parentColumns.some((name) => assigned.includes(name))
      const action =
        { delete: onDelete, truncate: 'cascade', update: keepsKey ? '' : onUpdate }[command] ?? ''
      return /cascade|set/.test(action)
        ? [[tableAt(running, child), action === 'cascade' ? command : 'update'] as const]
        : []
    })
    return [...behind.map((other) => [other, command] as const), ...children]
  }
}
