/** Executes a statement of `tables`. One that is not modelled is undone, and leaves gaps in the tables that it can affect. */

import type { Execution } from '../../../../services/sql/waits.ts'
import type { Running } from '../backend.ts'
import { atomically, ensureTransaction } from '../blocks.ts'
import { allTables } from '../define/entries.ts'
import { gapFrom, newGap } from '../define/find-gaps.ts'
import { unqualified } from '../define/names.ts'
import { SqlError, Unmodelled } from '../errors.ts'
import { described, execute, prepare } from '../portals.ts'
import { entryOf } from '../storage/catalog.ts'
import { hasUnknownShape, refuseTable } from '../storage/gaps.ts'
import type { Gap } from '../storage/gaps.ts'
import { parseLeniently } from '../syntax/parse.ts'
import type { Tree } from '../syntax/tree.ts'
import { markEffects } from './effects.ts'
import { applyRules, CREATIONS, hasNoEffect, REMOVALS } from './other-objects.ts'
import { itemsIn, outlineOf, stringsIn, tablesIn, withBody } from './outline.ts'

/** In these, an unknown form may be one of an expression. Elsewhere it counts as a typing mistake. */
const ABOUT_ROWS = /^ (?:do|select|with|insert into|update|delete from|merge into|call|copy) /
const ABOUT_TABLES =
  /^ (?:truncate|comment on|(?:create|alter|drop) (?:\w+ )?(?:table|index|sequence|type|extension)) /

function* run(running: Running, tree: Tree): Execution<void> {
  const portal = { ...(yield* prepare(running, tree, undefined)), values: [], formats: [] }
  running.answers.push(described(portal, []))
  running.answers.push(yield* execute(running, portal, 0, true))
}

/** The catalog gives wrong answers about a table whose definition is unknown, and so do the errors that a block catches. */
const checkInquiries = (running: Running, sql: string): void => {
  if (!/pg_|information_schema|regclass|exception/i.test(sql)) return
  const outline = withBody(outlineOf(sql))
  const asked = outline.includes(' exception when ') ? outline : stringsIn(outline).join(' ')
  for (const table of ABOUT_ROWS.test(outline) ? tablesIn(running, asked) : [])
    for (const gap of table.gaps) if (gap.kind === 'shape') refuseTable(table, gap)
}

/** The reason why the real server may not have this error: it is about something of which the model has lost track. */
const excuseFor = (
  running: Running,
  outline: string,
  { code, text }: SqlError,
): Gap | undefined => {
  if (!/^(?:42|2BP|3F)/.test(code)) return undefined
  const names = itemsIn(text, /"(?:\w+\.)?([^"]+)"/g)
  const isOwner = (table: string): boolean => names.some((name) => name.startsWith(`${table}_`))
  const unknown =
    [
      ...tablesIn(running, withBody(outline)),
      ...allTables(running).filter(({ name }) => isOwner(name)),
    ].find(hasUnknownShape)?.name ??
    names.find(
      (name) =>
        running.backend.loading?.doubtful.has(name) === true ||
        entryOf(running, unqualified('other type', name).id),
    )
  return unknown === undefined ? undefined : newGap(running, `the definition of "${unknown}"`)
}

const gapFor = (
  running: Running,
  outline: string,
  error: SqlError | Unmodelled,
): Gap | undefined => {
  const isUnreadable = error instanceof Unmodelled && error.doubt?.kind === 'syntax'
  if (!ABOUT_ROWS.test(outline) && (isUnreadable || !ABOUT_TABLES.test(outline))) return undefined
  return error instanceof SqlError ? excuseFor(running, outline, error) : gapFrom(running, error)
}

/** Returns the gap if the statement was not executed. */
export function* loadStatement(running: Running, sql: string): Execution<Gap | undefined> {
  ensureTransaction(running)
  try {
    for (const tree of parseLeniently(sql)) {
      checkInquiries(running, sql)
      yield* 'TransactionStmt' in tree || 'VariableSetStmt' in tree
        ? run(running, tree)
        : atomically(running, run(running, tree))
    }
    return undefined
  } catch (error) {
    if (!(error instanceof SqlError || error instanceof Unmodelled)) throw error
    const outline = outlineOf(sql)
    if (
      error instanceof Unmodelled &&
      ((yield* applyRules(running, [...REMOVALS, ...CREATIONS], outline)) || hasNoEffect(outline))
    )
      return undefined
    const gap = gapFor(running, outline, error)
    if (gap === undefined) throw error
    yield* markEffects(running, outline, gap)
    return gap
  }
}
