/** Decides whether something unknown in a definition is a gap of the model, or a typing mistake. */

import type { Running } from '../backend.ts'
import { Unmodelled } from '../errors.ts'
import { allNamed } from '../storage/catalog.ts'
import { UnusableTable, wholeGapOf } from '../storage/gaps.ts'
import type { Gap } from '../storage/gaps.ts'
import { setOf } from '../syntax/keywords.ts'

/** The types of PostgreSQL (manual, datatype), and of extensions that a server often has before the first migration. */
const TYPES =
  /^(?:box|cidr|circle|inet|line|lseg|macaddr8?|money|path|point|polygon|time|timetz|tsquery|tsvector|varbit|xml|jsonpath|char|float4|oid|xid8?|reg[a-z]+|pg_\w+|(?:int[48]|num|ts|tstz|date)(?:multi)?range|citext|hstore|ltree|vector|geometry|geography)$/

/** The families of its functions, and those that belong to none. */
const FAMILIES =
  /^(?:array|jsonb?|regexp|pg|to|ts|uuid|gen|generate|string|make|date|num|inet|range|txid|current|row|bit|bool|pgp|enum|quote)_|_(?:length|part|tsquery)$/
const FUNCTIONS =
  setOf(`age ascii btrim cardinality chr concat concat_ws crypt decode digest encode exp format hmac initcap
isfinite left ln log lpad ltrim overlay point position power repeat replace reverse right rpad rtrim
setweight sha256 sha512 sign similarity sqrt starts_with strpos substr substring translate trunc unnest uuidv4 uuidv7`)

/** These have no types, and no functions beyond those above. */
const PLAIN_EXTENSIONS = setOf('uuid-ossp pgcrypto pg_trgm btree_gin btree_gist citext')

const mayExist = (running: Running, kind: 'type' | 'function', name: string): boolean =>
  (kind === 'type' ? TYPES.test(name) : FAMILIES.test(name) || FUNCTIONS.has(name)) ||
  allNamed(running).some((each) =>
    each.kind === 'extension' ? !PLAIN_EXTENSIONS.has(each.name) : each.name === name,
  )

/** A real server has executed the files of migrations, so their expressions count as correct. */
const isMistake = (running: Running, { doubt }: Unmodelled): boolean => {
  if (doubt === undefined) return false
  if (doubt.kind !== 'type' && running.backend.loading?.file !== undefined) return false
  return doubt.kind === 'syntax' || !mayExist(running, doubt.kind, doubt.name.replace(/.*\./, ''))
}

export const newGap = ({ backend }: Running, what: string): Gap => ({
  what,
  file: backend.loading?.file,
})

/** The gap that an error stands for. Any other error is thrown again. */
export const gapFrom = (running: Running, error: unknown, place?: string): Gap => {
  if (error instanceof UnusableTable) {
    // Unknown rows and definitions spread with their cause.
    return error.gap === wholeGapOf(error.table) ? error.gap : newGap(running, error.gap.what)
  }
  if (!(error instanceof Unmodelled) || isMistake(running, error)) throw error
  return newGap(running, place === undefined ? error.what : `${error.what} in ${place}`)
}

/** Calls a function, and returns the gap that has stopped it. */
export const gapIn = (running: Running, place: string, body: () => unknown): Gap | undefined => {
  try {
    body()
    return undefined
  } catch (error) {
    return gapFrom(running, error, place)
  }
}
