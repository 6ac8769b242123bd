/** Statements with the operators and functions of checks, defaults and lock keys. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const small = among('0 | 1 | 2 | 5 | -2')
const whole = oneOf(
  small,
  among('33 | 0x7FFF_FFFF | 5_000_000_000 | 3::smallint | {-0b11}::int | NULL::int'),
)
const number = oneOf(small, among('1.50 | -0.05 | 1234.567 | 0.1::real | 2.5::float8'))
const text = among("{job:7:a} | ' a b ' | 'a' | ':' | '' | {Aé_%} | 'ab'::char(4) | NULL::text")
const pair = q`(${among('id | 1 | NULL::int')}, ${among("code | 'a'::char | 'b'::char | NULL::char")})`
const typed =
  among(`true | 2::int2 | 3 | 5::int8 | 2.0 | 1.1::real | 7::oid | 'a '::text | 'a'::varchar | 'a'::char(3) | '3'::xid | '3'::xid8
  | '(0,1)'::tid | '1'::json | '1'::jsonb | date '2024-01-02' | time '03:04' | timestamp '2024-01-02' | interval '1 h' | ARRAY[3] | NULL`)

const value = oneOf(
  q`${whole} ${oneOf('|', among('<< | >> | & | #'))} ${maybe('~ ')}${whole}`,
  q`${number} ${among('+ | * | / | =')} ${number}`,
  q`${number} ^ ${among('0 | 2 | 7')}`,
  q`${among('round | trunc | mod')}(${among('1234.567 | -0.05 | 15')}, ${small})`,
  q`${among('abs | sign | trunc')}(${number})`,
  q`(${number})::${among('real | numeric(4, 1) | numeric(2, 2) | float(10) | char(3)')}`,
  q`${typed} ${among('= | < | + | - | * | ||')} ${typed}`,
  q`${among('coalesce | nullif | num_nonnulls')}(${typed}, ${typed})`,
  q`{${among('1_000 | 0x1F | tru | of | 1e2 | 1__0')}}::${among('int | numeric | boolean')}`,
  q`{${among('10.0.0.1 | 10.0.0.1/8 | ::FFFF:1.2.3.4 | 2001:db8:0:0::1 | host')}}::inet${maybe('::text', " < '10.0.0.2'")}`,
  q`${among('char_length | octet_length | reverse | trim | md5 | ascii | quote_ident')}(${text})`,
  q`${among('right | lpad | rpad | repeat')}(${text}, ${small})`,
  q`${among('replace | translate')}(${text}, ${text}, ${text})`,
  q`${among("concat_ws(':' | format('%s-%s'")}, ${typed}, ${typed})`,
  q`split_part(${text}, ${text}, ${small})`,
  q`substring(${text} ${oneOf(q`FROM ${small}`, q`FOR ${small}`, q`FROM ${small} FOR ${small}`, "FROM ':(\\d+)'")})`,
  q`trim(${among('BOTH | LEADING | TRAILING')} ${maybe(text)} FROM ${text})`,
  q`position(${text} IN ${text})`,
  q`${text} ${maybe('NOT ')}${among('LIKE | ILIKE')} ${among("{a%} | '%\\_\\%' | 'ab' | '%!%' ESCAPE '!' | ANY (ARRAY['J%', '_'])")}`,
  q`${text} ${among('~ | ~* | !~')} ${among("{^[a-z]+$} | '^(job|a)\\:\\d' | '[[:space:]]' | '^A'")}`,
  q`regexp_replace(${text}, '([a-z])', '<\\1\\&>'${maybe(", 'g'", ", 'gi'")})`,
  q`encode(${maybe('sha256')}(convert_to(repeat(${text}, ${among('1 | 8 | 57')}), 'UTF8')), ${among("'hex' | 'base64'")})`,
  q`${pair} ${among('= | <> | < | >= | IS DISTINCT FROM')} ${pair}`,
  q`${pair} ${maybe('NOT ')}IN (${oneOf(q`${pair}, ${pair}`, 'SELECT id, code FROM jobs')})`,
  q`{${among('jobs | public."jobs" | JOBS_id_seq | nothing')}}::regclass${maybe('::text', '::int > 0', "::oid::bigint = to_regclass('jobs')::int")}`,
  among(`"public"."jobs"."code" | public.jobs.* | nextval('jobs_id_seq'::regclass) | CURRENT_USER | uuidv7() < uuidv7()
    | substr(uuidv4()::text, 15, 1) | xmax = 0 | xmax::text::int`),
)

export const expressionSubjects = {
  expressions: sessions(
    "CREATE TABLE jobs (id serial, code char(2)); INSERT INTO jobs (code) VALUES ('a')",
    q`SELECT ${value} FROM jobs`,
  ),
}
