/** The statements of bookings: ranges, OVERLAPS and series of days. */

import fc from 'fast-check'
import { among, maybe, oneOf, q, sessions } from '../texts.ts'
import type { Text } from '../texts.ts'

const day = among('2024-01-31 | 2024-03-30 | 2024-03-31 | 2024-04-01 | 2024-04-02')
const moment = q`${day}${maybe(' 10:00', ' 10:00:00.5+02')}`
const whole = among('-1 | 0 | 1 | 2 | 3')

const ELEMENTS = {
  tstzrange: ['timestamptz', oneOf(moment, moment, moment, among('infinity | -infinity'))],
  tsrange: ['timestamp', moment],
  daterange: ['date', oneOf(day, day, day, among('infinity | -infinity'))],
  int4range: ['int', oneOf(whole, whole, whole, '2147483647')],
  int8range: ['bigint', oneOf(whole, whole, '9007199254740993')],
  numrange: ['numeric', among('0 | 1 | 1.0 | 1.5 | 2.00')],
} as const

const operator = among('&& | && | @> | <@ | = | <> | < | >= | -|- | << | >> | &< | &> | * | + | -')
const accessor = among(
  'lower | upper | isempty | lower_inc | upper_inc | lower_inf | upper_inf | to_json',
)

const sessionsOf = ([type, [element, value]]: readonly [string, readonly [string, Text]]) => {
  const [given, written] = [
    oneOf(q`{${value}}`, q`{${value}}`, 'NULL'),
    oneOf(value, q`"${value}"`, ''),
  ]
  const [name, brackets] = [oneOf(type), among('[) | [] | (] | () | [) | [] | []]')]
  const literal = oneOf(
    q`{${among('[ | (')}${written},${written}${among('] | )')}}`,
    q`{[${value},)}`,
    q`{(,${value}]}`,
    oneOf('{ Empty }', q`{${value}}`, q`{[${value},,)}`),
  )
  const range = oneOf(
    q`${name}(${given}, ${given}${maybe(q`, {${brackets}}`)})`,
    q`${literal}::${name}`,
  )
  const one = q`{${value}}::${oneOf(element)}`
  return sessions(
    `CREATE TABLE b (id serial PRIMARY KEY, during ${type} UNIQUE)`,
    q`INSERT INTO b (during) VALUES (${oneOf(range, literal)}) ON CONFLICT (during) DO NOTHING RETURNING during`,
    // PostgreSQL calls a constructor while it plans, so that fails even if the table has no rows.
    q`SELECT during, during ${operator} ${literal} FROM b ORDER BY during`,
    q`SELECT a.during, b.during, a.during ${operator} b.during FROM b a, b`,
    q`SELECT ${range} ${operator} ${range}`,
    q`SELECT during, ${oneOf(q`${accessor}(during)`, q`during @> ${one}`, q`${one} <@ during`)} FROM b`,
    oneOf(
      q`SELECT during FROM b WHERE during = ${literal}`,
      q`SELECT ${among('array_agg(during ORDER BY during) | count(DISTINCT during) | max(during) | min(during::text)')} FROM b`,
      q`SELECT ${range} @> ${among("1::smallint | 'a'::text")}`,
      "SET TIME ZONE 'Europe/Berlin'",
    ),
  )
}

const typed = q`{${moment}}::${among('date | timestamp | timestamptz')}`
const length = q`{${among('1 day | 24 hours | -1 day | 0 | 1 mon | 10 hours')}}`
const start = oneOf(typed, typed, typed, 'NULL::timestamptz')
const period = q`${maybe('ROW')}(${start}, ${oneOf(start, start, q`${length}::interval`)})`
const clock = q`{${among('09:00 | 10:00 | 23:00')}}::time`
const hours = q`(${clock}, ${oneOf(clock, q`${length}::interval`)})`

export const rangeSubjects = {
  ranges: fc.oneof(...Object.entries(ELEMENTS).map(sessionsOf)),
  periods: sessions(
    '',
    q`SELECT ${maybe('NOT ')}${period} OVERLAPS ${period}`,
    q`SELECT ${period} OVERLAPS ${period}`,
    q`SELECT ${among('date | timestamp | timestamptz').chain((type) => q`({${moment}}::${oneOf(type)}, {${moment}}::${oneOf(type)})`)} OVERLAPS ({${moment}}, {${moment}}), ${hours} OVERLAPS ${hours}`,
    q`SELECT d, d::date FROM generate_series(${start}, ${oneOf(typed, q`{${moment}}`)}, ${length}${maybe('::interval')}) d`,
    oneOf(
      q`SELECT generate_series({${moment}}, {${moment}}, ${length}::interval)${maybe('::date')}`,
      q`SET TIME ZONE ${among("'UTC' | 'Europe/Berlin'")}`,
    ),
  ),
}
