/** Statements about arrays and JSON. */

import { among, maybe, oneOf, q, sessions } from '../texts.ts'

const whole = among('0 | 1 | 2 | -1 | 5 | NULL::int')
const word = among("{a} | {b} | 'a b' | '' | NULL")
const wholes = oneOf(
  q`ARRAY[${whole}, ${whole}]`,
  among('{{1,2,2}}::int[] | ARRAY[]::int[] | ns | NULL::int[]'),
)
const words = oneOf(
  q`ARRAY[${word}, ${word}]`,
  among('{{a,"b",NULL}}::text[] | {{}}::text[] | tags'),
)
const others =
  among(`ARRAY[1, 2.50] | ARRAY[true, NULL] | ARRAY['2024-01-02', 'infinity']::timestamptz[] | ARRAY['abc']::char(2)[]
  | ARRAY['"a"'::jsonb] | ARRAY['a'::bytea] | {{9007199254740993}}::bigint[]`)
const array = oneOf(wholes, words, others)

const ofArrays = oneOf(
  ...(
    [
      [wholes, whole],
      [words, word],
    ] as const
  ).flatMap(([many, one]) => [
    q`${many} ${among('= | < | @> | <@ | && | ||')} ${oneOf(many, '{{1,2}}')}`,
    q`${one} ${among('= | <> | <')} ${among('ANY | ALL')} (${oneOf(many, '{{1,2}}', q`SELECT unnest(${many})`)})`,
    q`${among('array_append | array_remove | array_position')}(${many}, ${one})`,
    q`${one} || ${many}`,
  ]),
  q`(${array})[${whole}]`,
  q`${array}${maybe('::text', '::text[]')}`,
  q`${among('cardinality | to_json | to_jsonb')}(${array})`,
  q`${among('array_length | array_lower')}(${array}, ${whole})`,
  q`array_to_string(${array}, ${word})`,
  q`string_to_array(${word}, ${word})`,
  q`ARRAY(SELECT x FROM unnest(${array}) x ORDER BY x)`,
  q`(SELECT ${among('array_agg | json_agg | jsonb_agg')}(${maybe('DISTINCT ')}x ORDER BY x) FROM unnest(${array}) x)`,
)

const document =
  among(`{{"b": 1, "a":"x", "b":2.0}} | {{"a": {"b": null, "aa": [1]}}} | {{}} | {[]} | {[1, "a", [2], {"a": 1}]}
  | {["a"]} | {{"b": 2}} | {"a"} | {1} | {1.0e0} | {null} | {true}`)
const jsonb = oneOf(q`${document}::jsonb`, q`${document}::jsonb`, 'doc')
const json = oneOf(jsonb, q`${document}::json`)
const path = among(
  '{{a}} | {{a,b}} | {{a,aa,0}} | {{a,aa,-3}} | {{3,a}} | {{-1}} | {{7}} | {{x,y}} | {{}}',
)
const anything = oneOf(whole, json, array, among("'a\"b' | true | 1.50 | date '2024-01-02'"))

const ofJson = oneOf(
  q`${json} ${among('-> | ->>')} ${oneOf(word, whole)}`,
  q`${json} ${among('#> | #>>')} ${path}`,
  q`${jsonb} ${among('= | < | @> | <@ | ||')} ${oneOf(jsonb, document)}`,
  q`${jsonb} ${among('? | -')} ${oneOf(word, whole)}`,
  q`${jsonb} ${among('?| | ?& | #- | -')} ${path}::text[]`,
  q`jsonb_set(${jsonb}, ${path}, ${document}${maybe(', false')})`,
  q`jsonb_${among('typeof | array_length | strip_nulls')}(${jsonb})`,
  q`${json}::${among('json | jsonb | text | int | boolean | numeric')}`,
  q`json${maybe('b')}_build_${among('object | array')}(${among("'k' | 1 | NULL")}, ${anything}, 'a', ${anything})`,
  q`ARRAY(SELECT * FROM json${maybe('b')}_${among('array_elements | array_elements_text | object_keys')}(${document}))`,
)

const TABLE = `CREATE TABLE c (id int PRIMARY KEY, ns integer ARRAY, tags text[] DEFAULT ARRAY[]::text[], doc jsonb DEFAULT '{}');
CREATE TABLE u (ns numeric[] UNIQUE, doc jsonb UNIQUE); INSERT INTO c (id) VALUES (1)`

export const containerSubjects = {
  arrays: sessions(
    TABLE,
    q`SELECT ${ofArrays} FROM c`,
    q`SELECT ${ofArrays} FROM c`,
    oneOf(
      q`UPDATE c SET ns = ${wholes}, tags = ${words} WHERE id = ANY (${oneOf(wholes, '{{1}}')}) RETURNING ns, tags[1]`,
      q`INSERT INTO u (ns) VALUES (${among('{{1.0}} | ARRAY[1] | {{NULL}} | {{1,}} | {{x}}')})`,
    ),
  ),
  json: sessions(
    TABLE,
    q`SELECT ${ofJson} FROM c`,
    q`SELECT ${ofJson} FROM c`,
    oneOf(
      q`UPDATE c SET doc = ${json} RETURNING doc`,
      q`INSERT INTO u (doc) VALUES (${oneOf(document, '{[1,]}')})`,
    ),
  ),
}
