/** When the end of a guessed grant harms its client. */

import { expect, it } from 'vitest'
import type { FactEvent, FactOf } from '#sim'
import { isReliedOn } from './reliance.ts'

/** `+a1` and `-a1` begin and end the grant of a hold of client a. `!` is the end in question. */
const KINDS = {
  '+': 'service-granted',
  '-': 'service-revoked',
  '!': 'service-revoked',
  '~': 'service-prolonged',
  '>': 'granted',
  '<': 'releasing',
  '?': 'lost',
  x: 'crashed',
}

it.each([
  ['works', '+a1 >a1 !a1', true],
  ['works on the grant of its earlier hold', '+a1 >a2 !a1', true],
  ['works on another grant', '+a1 +a2 >a2 !a1', false],
  ['has begun to release', '+a1 >a1 <a1 !a1', false],
  ['releases only an earlier hold', '+a2 >a2 <a1 !a2', true],
  ['knows that it has lost the lock', '+a1 >a1 ?a1 !a1', false],
  ['has crashed', '+a1 >a1 xa1 !a1', false],
  ['never gets the lock', '+a1 !a1 +b1 >b1', false],
  ['enters afterwards', '+a1 !a1 >a1', true],
  ['enters while another works', '+a1 !a1 +b1 >b1 >a1', true],
  ['enters on a later grant', '+a1 !a1 +a1 -a1 >a1', false],
  ['enters on a grant that another wrote', '+a1 !a1 +b1 >a1', false],
  ['still waits when it is renewed', '+a1 ~a1 -a1 >a1', false],
])('a client that %s (%s) has relied on its grant: %s', (_what, text, expected) => {
  const words = text.split(' ')
  const facts = words.map(
    (word) =>
      ({
        kind: KINDS[word[0] as '+'],
        node: word[1],
        client: word[1],
        hold: word.slice(1),
      }) as FactEvent,
  )
  const change = facts[words.findIndex((word) => /^[!~]/.test(word))] as FactOf<'service-revoked'>
  expect(isReliedOn(facts, change)).toBe(expected)
})
