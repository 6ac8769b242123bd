/** The text of a request has the values of the user, and nothing that only an ORM needs. */

import { expect, it } from 'vitest'
import { askedText } from './asked-text.ts'

it.each([
  [
    'SELECT "public"."Wallet"."cents" FROM "public"."Wallet" WHERE ("public"."Wallet"."id" = 1 AND 1=1) LIMIT 1 OFFSET 0',
    'SELECT cents FROM Wallet WHERE id = 1 LIMIT 1',
  ],
  [
    'SELECT "w"."id" AS "w_id", "w"."seats" AS "w_seats" FROM "workshop" "w" WHERE (("w"."id" = 1)) FOR UPDATE',
    'SELECT id, seats FROM workshop WHERE id = 1 FOR UPDATE',
  ],
  ['select "id", "customer_reference", "billing_address", "cents" from "a"', 'select … from a'],
  [
    'select "a"."n" from "a" join "b" on "a"."id" = "b"."id"',
    'select a.n from a join b on a.id = b.id',
  ],
])('shortens %s', (statement, text) => {
  expect(askedText({ kind: 'query', statement })).toBe(text)
})

it.each([
  `UPDATE a SET doc = '{"public.n":"1"}'`,
  'DELETE FROM a WHERE (n = 1 OR n = 2) AND done',
  'DELETE FROM a WHERE (n, m) = (1, 2)',
])('leaves %s as it is', (statement) => {
  expect(askedText({ kind: 'query', statement })).toBe(statement)
})

it('has the words of a command, not those of the model', () => {
  expect(askedText({ op: 'incrby' }, ['decr', '/stock/7'])).toBe('DECR /stock/7')
  expect(askedText({ op: 'eval' }, ['eval', 'return 1', '1', 'a'])).toBe('EVAL <script> 1 a')
})
