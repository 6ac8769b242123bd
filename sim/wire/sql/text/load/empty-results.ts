/** Proves that a query has no rows, from its outline. Most data migrations find empty tables. */

import type { Running } from '../backend.ts'
import { newestRows } from '../define/stored-rows.ts'
import type { TableDefinition } from '../storage/catalog.ts'
import { unknownRows } from '../storage/gaps.ts'
import { bodyOf } from './other-objects.ts'
import { itemsIn, tablesIn, topLevelOf } from './outline.ts'

/** Manual, functions-aggregate. */
const AGGREGATE =
  /[ .](?:count|sum|min|max|avg|every|mode|corr|any_value|\w*agg\w*|(?:bool|bit|percentile|regr|covar)_\w+|stddev\w*|var(?:iance|_pop|_samp)) \(| within group /

export const isEmpty = (running: Running, table: TableDefinition): boolean =>
  !unknownRows(table) && newestRows(running, table).length === 0

/** The part up to the parenthesis that closes it. */
const enclosed = (outline: string): string => {
  let depth = 0
  const items = outline.split(' ')
  const end = items.findIndex((item) => (depth += Number(item === '(') - Number(item === ')')) < 0)
  return end < 0 ? outline : `${items.slice(0, end).join(' ')} `
}

/** Splits at the matches that are outside of parentheses. */
const splitAt = (outline: string, pattern: RegExp): string[] => {
  const starts = [...outline.matchAll(pattern)]
    .map(({ index }) => index)
    .filter((at) => {
      const before = outline.slice(0, at)
      return before.split('(').length === before.split(')').length
    })
  return [0, ...starts].map((start, at) => `${outline.slice(start, starts[at])} `)
}

/**
 * Whether the query at the beginning of an outline gives no rows, because it needs a row of an empty table.
 *
 * @param statement has the queries of WITH
 */
export const givesNoRows = (running: Running, outline: string, statement = outline): boolean => {
  const isEmptySource = (source: string): boolean => {
    const [, , item = ''] = source.split(' ')
    if (item === '(') return givesNoRows(running, source.slice(source.indexOf('(') + 1), statement)
    const named = [
      ...statement.matchAll(/ (\S+) (?:\( [^()]*\) )?as (?:not )?(?:materialized )?\(/g),
    ].find(([, name]) => name === item)
    if (named === undefined) return tablesIn(running, item).some((table) => isEmpty(running, table))
    // A recursive query finds its own name with nothing after it.
    const end = named.index + named[0].length
    return givesNoRows(running, statement.slice(end), statement.slice(0, end))
  }
  return splitAt(enclosed(outline), / union(?= )/g).every((branch) => {
    const top = topLevelOf(branch)
    const select = splitAt(branch, / select(?= )/g)[1] ?? ''
    const [outputs = '', ...sources] = splitAt(
      select,
      /(?<! distinct| left| outer) (?:from|join)(?= )/g,
    )
    const aggregates =
      AGGREGATE.test(outputs) ||
      top.includes(' having ') ||
      itemsIn(outputs, / (\S+)(?= \()/g).some((item) => bodyOf(running, item)?.includes(' sfunc '))
    if (
      / (?:right|full) (?:outer|join) | (?:rollup|cube|grouping) /.test(top) ||
      (aggregates && !top.includes(' group by '))
    )
      return false
    return sources.some(isEmptySource)
  })
}
