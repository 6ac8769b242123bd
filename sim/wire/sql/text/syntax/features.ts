/** Names the feature at which the parser stopped, for the error message. */

import { setOf } from './keywords.ts'
import type { SqlToken } from './tokens.ts'

const COMMANDS =
  setOf(`alter analyze call checkpoint close cluster comment copy create deallocate declare discard
do drop execute explain fetch grant import load merge move prepare reassign refresh reindex revoke security table
vacuum`)

/** Words between CREATE and the kind of object. */
const MODIFIERS = setOf(
  'alter create discard drop or replace temp temporary unlogged materialized global local foreign',
)

/** The first words of the kinds of objects. After a modifier, any other word is a typing mistake. */
const OBJECTS =
  setOf(`access aggregate cast collation constraint conversion data database default domain event extension function group
index language large operator owned plans policy procedure publication recursive role routine rule schema sequence
sequences server statistics subscription system table tablespace text transform trigger type unique user view`)

/** The first that fits is taken. */
const PHRASES =
  `full join,full outer join,natural join,natural left join,window,over,within group,grouping sets,union,intersect,except,
with ties,with recursive,not materialized,
tablesample,only,where current of,overriding,collate,similar to,escape,is unknown,
between symmetric,current_time,at local,
deferrable,not deferrable,
partition by,partition of,inherits,tablespace,authorization,and chain,commit prepared,
attach partition,detach partition,enable trigger,disable trigger,enable always,enable replica,enable rule,disable rule,inherit,no inherit,
cluster on,set tablespace,drop expression,set expression,identity using index,not enforced,without overlaps,without oids,
rollback prepared,set constraints,set role,set transaction snapshot,show all,select into`
    .split(/,\s*/)
    .map((phrase) => phrase.split(' '))

/** The feature that the token at `stop` belongs to, in the statement that begins at `first`. */
export const featureAt = (
  tokens: readonly SqlToken[],
  first: number,
  stop: number,
): string | undefined => {
  const wordAt = (at: number): string => (tokens[at]?.kind === 'word' ? tokens[at].text : '')
  const command = [wordAt(first)]
  while (MODIFIERS.has(command.at(-1) ?? '')) command.push(wordAt(first + command.length))
  const last = command.at(-1) ?? ''
  const isKnown = command.length === 1 || last === '' || OBJECTS.has(last)
  if (COMMANDS.has(wordAt(first)) && isKnown && stop < first + command.length)
    return command.join(' ').trim().toUpperCase()
  const covers = (words: readonly string[]): boolean =>
    words.some((_, before) => words.every((word, at) => wordAt(stop - before + at) === word))
  return PHRASES.find(covers)?.join(' ').toUpperCase()
}
