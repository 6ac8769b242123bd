/** Keeps track of the objects that are not modelled: functions, rules, views and domains. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { newTable } from '../define/create-table.ts'
import { removeObject } from '../define/drop.ts'
import { addGap, remove, removeGaps } from '../define/entries.ts'
import { newGap } from '../define/find-gaps.ts'
import { newName, unqualified } from '../define/names.ts'
import { move } from '../define/rename.ts'
import { namedAs, putEntry, tableNamed } from '../storage/catalog.ts'
import type { Named, TableDefinition } from '../storage/catalog.ts'
import type { TableGap } from '../storage/gaps.ts'
import { triggerFunctionNamed } from '../storage/triggers.ts'
import { itemsIn, nameOf, outlineOf, tablesIn, textOf, withBody } from './outline.ts'
import { doubtFunction, doubtTrigger, dropFunction } from './skipped-triggers.ts'

/** What to do for a statement whose outline matches. */
export type Rule = readonly [
  RegExp,
  (running: Running, outline: string, ...groups: string[]) => Execution<void>,
]

interface FunctionEntry extends Named {
  /** The outlines of all functions that have had its name. */
  readonly body: string
}

const functionNamed = (item: string): Named => unqualified('function', nameOf(item).relname)

export const bodyOf = (running: Running, item: string): string | undefined =>
  (namedAs(running, functionNamed(item).id) as FunctionEntry | undefined)?.body

const addBody = (running: Running, item: string, body = ''): void => {
  const entry: FunctionEntry = {
    ...functionNamed(item),
    body: (bodyOf(running, item) ?? '') + body,
  }
  putEntry(running, entry.id, entry, true)
}

/** Creates a table or view of which only the name is known. */
export const putUnknownTable = (
  running: Running,
  item: string,
  gap: Omit<TableGap, 'kind'>,
  fields: Partial<TableDefinition>,
): void => {
  const table: TableDefinition = {
    ...newTable(newName(running, 'r', nameOf(item))),
    gaps: [{ ...gap, kind: 'shape' }],
    ...fields,
  }
  putEntry(running, table.id, table, true)
}

export function* noteType(running: Running, _: string, item: string): Execution<void> {
  const type = unqualified('other type', nameOf(item).relname)
  putEntry(running, type.id, type, true)
}

function* addRule(running: Running, outline: string, item: string, table: string): Execution<void> {
  const name = textOf(item)
  const gap = { ...newGap(running, `the rule "${name}"`), name, outline }
  const kind = outline.includes(' on select to ') ? 'shape' : 'rule'
  yield* addGap(running, tableNamed(running, nameOf(table)), { ...gap, kind })
}

/** The functions without arguments in the list of a DROP. */
const FUNCTION_NAMES = /(?:^| , )(\S+)(?: \( \))?(?= , | cascade | restrict | $)/g

/** These only add gaps, so they also apply to a statement that may not be executed. */
export const CREATIONS: readonly Rule[] = [
  [/^ (?:create (?:constraint )?|alter |drop )trigger (\S+) (?:.*? )??on (\S+)/, doubtTrigger],
  [/^ create rule (\S+) as on \w+ to (\S+)/, addRule],
  [
    /^ create (?:function|procedure|aggregate) (\S+) (\( .*)/,
    function* (running, _, item, rest) {
      addBody(running, item, withBody(` ${rest}`))
      if (rest.startsWith('( ) ')) yield* doubtFunction(running, item)
    },
  ],
  [
    /^ alter (?:function|procedure) (\S+) .*rename to (\S+)/,
    function* (running, _, former, item) {
      const { source = '' } = triggerFunctionNamed(running, nameOf(former)) ?? {}
      addBody(running, item, `${bodyOf(running, former) ?? ''} ;${outlineOf(source)}`)
      yield* doubtFunction(running, former)
    },
  ],
  [
    /^ alter function (\S+) (?:\( \) )?set (?!search_path )/,
    (running, _, item) => doubtFunction(running, item),
  ],
  [
    /^ drop function (.*)/,
    function* (running, _, list) {
      for (const item of itemsIn(list, FUNCTION_NAMES)) yield* doubtFunction(running, item)
    },
  ],
  [
    /^ create (?:materialized |recursive |temp |temporary )?view (\S+) (.*)/,
    function* (running, _, item, outline) {
      putUnknownTable(running, item, { ...newGap(running, 'a view'), outline }, { isView: true })
    },
  ],
  [/^ create (?:domain|type(?= \S+ as (?:\(|range))) (\S+)/, noteType],
]

export const REMOVALS: readonly Rule[] = [
  [
    /^ drop rule (\S+) on (\S+)/,
    function* (running, _, item, owner) {
      for (const table of tablesIn(running, owner))
        yield* removeGaps(running, table, (gap) => gap.kind === 'rule' && gap.name === textOf(item))
    },
  ],
  [
    /^ drop function (.*)/,
    function* (running, _, list) {
      for (const item of itemsIn(list, FUNCTION_NAMES)) yield* dropFunction(running, item)
    },
  ],
  [
    /^ drop (?:materialized )?view (.*)/,
    function* (running, _, list) {
      for (const { id, isView } of tablesIn(running, list))
        if (isView) yield* removeObject(running, id)
    },
  ],
  [
    /^ alter (?:materialized )?view (\S+) rename to (\S+)/,
    function* (running, _, former, item) {
      for (const view of tablesIn(running, former))
        yield* move(running, view, view.schema, textOf(item))
    },
  ],
  [
    /^ drop domain (\S+)/,
    (running, _, item) => remove(running, unqualified('other type', nameOf(item).relname).id),
  ],
]

const WITHOUT_EFFECT = [
  // Clients connect as a superuser.
  /^ (?:grant .* to|revoke .* from|alter default privileges|reassign owned|(?:re)?set role) /,
  /^ (?:create|alter|drop) (?:role|user|group) (?!.* set )/,
  /^ (?:create|alter|drop|comment on) policy /,
  /^ alter (?!table )[^;]* owner to \S+ $/,
  // The server has one database, whatever its name is.
  /^ create database /,
  // These change how data is stored or copied.
  /^ (?:analy[sz]e|vacuum|reindex|cluster|checkpoint|refresh materialized view) /,
  /^ (?:create|alter|drop) (?:publication|statistics) /,
  /^ (?:re)?set (?:local |session )?(?:check_function_bodies|xmloption|row_security|default_(?:tablespace|table_access_method|with_oids)|\w*work_mem|max_parallel_\w+) /,
  // Whatever uses one of these has a gap already.
  /^ (?:alter|drop|comment on) (?:function|procedure|aggregate|rule|(?:materialized )?view|domain) /,
  /^ (?:(?:create|alter|drop|comment on) (?:collation|text search)|alter extension|comment on (?:database|trigger)) /,
]

/** Whether a statement changes no answer about a table that can be used. */
export const hasNoEffect = (outline: string): boolean =>
  WITHOUT_EFFECT.some((pattern) => pattern.test(outline))

/** Applies the first rule that matches; false if none does. */
export function* applyRules(
  running: Running,
  rules: readonly Rule[],
  outline: string,
): Execution<boolean> {
  for (const [pattern, apply] of rules) {
    const match = pattern.exec(outline)
    if (match === null) continue
    yield* apply(running, outline, ...match.slice(1))
    return true
  }
  return false
}
