/** Statements about types, casts and functions. */

import { among, maybe, oneOf, q } from './texts.ts'

const whole = among(
  '0 | 1 | -7 | 3 | 2147483647 | 5000000000 | {12}::int | 2::smallint | {9007199254740993}::bigint | NULL::int',
)
const number = oneOf(whole, among('1.5 | 2.50 | -0.5 | 2.5::float8'))
const text = among(
  "'ab' | {é}::text | '' | 'it''s' | E'a\\nb' | $$12$$ | 'Ab'::varchar(5) | NULL::text",
)
const interval = oneOf(
  among(
    "interval '90 seconds' | interval '1' minute | {1 day 2 hours}::interval | interval '-1.5 s' | '00:00:30'::interval",
  ),
  q`make_interval(${among('secs | mins | hours')} => ${among('{30} | 2')})`,
  q`(${among('{250} | 1500')} || ' milliseconds')::interval`,
  q`${among('{3} | 2 | 0.5')} * interval '1 second'`,
)
const moment =
  among(`timestamptz '2030-01-02 03:04:05+00' | {2030-01-02T03:04:05.678+02:00}::timestamptz
  | timestamp '2030-01-31 23:59:59.5' | to_timestamp(1900000000)`)
const comparison = among('= | < | >= | <>')
const UUID = 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11'

const value = oneOf(
  q`${whole} ${among('+ | - | * | / | %')} ${whole}`,
  q`${number} ${oneOf(among('+ | - | *'), comparison)} ${number}`,
  q`CAST(${number} AS ${among('integer | bigint | smallint | text | double precision | numeric')})`,
  q`${among(`{12} | { 7 } | {1.5} | {t} | {no} | {x} | {${UUID}}`)}::${among('int | bigint | boolean | uuid | text | varchar(2) | numeric')}`,
  q`${text} ${oneOf('||', comparison)} ${text}`,
  q`${among('length | lower | upper | hashtext')}(${text})`,
  q`hashtextextended(${text}, ${among('0 | 7')})`,
  q`${among('coalesce | greatest | least | nullif')}(${whole}, ${whole})`,
  q`CASE WHEN ${whole} > 1 THEN ${text} ${maybe(q`ELSE ${text} `)}END`,
  interval,
  q`${moment} ${among('+ | -')} ${interval}`,
  q`${moment} ${oneOf('-', comparison)} ${moment}`,
  q`EXTRACT(EPOCH FROM ${oneOf(moment, interval)})${maybe('::bigint')}`,
  q`${moment} AT TIME ZONE 'UTC'`,
)

const stored = oneOf(
  q`(i) VALUES (${oneOf(number, '{x}', '{3}', 'true')})`,
  q`(b) VALUES (${oneOf(number, '{3}')})`,
  q`(s) VALUES (${oneOf(text, whole, '{long text}')})`,
  q`(f) VALUES (${among('true | {f} | {maybe} | 1')})`,
  q`(z) VALUES (${oneOf(moment, '{2030-01-02T03:04:05.678+02:00}')})`,
  q`(w) VALUES (${oneOf(moment, '{2030-01-02T03:04:05.678+02:00}')})`,
  q`(u) VALUES (${among(`{${UUID}} | {x}`)})`,
)

/** A table, and the statements of a session. */
export const valueStatements = [
  'CREATE TABLE v (id bigint GENERATED ALWAYS AS IDENTITY, i int, b bigint, s varchar(4), f boolean DEFAULT false, z timestamp with time zone, w timestamp, u uuid)',
  q`SELECT ${value}`,
  q`SELECT ${value}`,
  q`SELECT ${value} AS "Value"`,
  q`INSERT INTO v ${stored} RETURNING i, b, s, f, z, w, u`,
] as const
