/** The words that cannot be used as every name (PostgreSQL 18, `kwlist.h`). */

/** The words of a text. */
export const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/))

const RESERVED = `all analyse analyze and any array as asc asymmetric both case cast check collate column
constraint create current_catalog current_date current_role current_time current_timestamp current_user default
deferrable desc distinct do else end except false fetch for foreign from grant group having in initially intersect
into lateral leading limit localtime localtimestamp not null offset on only or order placing primary references
returning select session_user some symmetric system_user table then to trailing true union unique user using
variadic when where window with`

const ONLY_FUNCTIONS = `authorization binary collation concurrently cross current_schema freeze full ilike inner
is isnull join left like natural notnull outer overlaps right similar tablesample verbose`

const ONLY_COLUMNS = `between bigint bit boolean char character coalesce dec decimal exists extract float greatest
grouping inout int integer interval json json_array json_arrayagg json_exists json_object json_objectagg json_query
json_scalar json_serialize json_table json_value least merge_action national nchar none normalize nullif numeric
out overlay position precision real row setof smallint substring time timestamp treat trim values varchar
xmlattributes xmlconcat xmlelement xmlexists xmlforest xmlnamespaces xmlparse xmlpi xmlroot xmlserialize xmltable`

/** `at` and `operator` need it only after some operators. */
const NEED_AS = `at char character day filter hour minute month operator over precision second varying within
without year`

/** For each use of a name, the words that need quotes there. */
export const EXCLUDED_WORDS = {
  /** After AS or a dot. */
  label: setOf(''),
  /** The name of an output without AS. */
  bareLabel: setOf(`${RESERVED} ${ONLY_FUNCTIONS} ${NEED_AS}`),
  /** Also tables, aliases and most other things. */
  column: setOf(`${RESERVED} ${ONLY_FUNCTIONS}`),
  /** Also types and arguments. */
  function: setOf(`${RESERVED} ${ONLY_COLUMNS}`),
  /** The value of a setting. */
  value: setOf(RESERVED),
}

export type NameUse = keyof typeof EXCLUDED_WORDS

/** A name in quotes if it needs them. */
export const quotedName = (name: string): string =>
  /^[a-z_][a-z\d_]*$/.test(name) &&
  !EXCLUDED_WORDS.column.has(name) &&
  !EXCLUDED_WORDS.function.has(name)
    ? name
    : `"${name.replaceAll('"', '""')}"`
