/** Which texts are secrets, and in which spellings they are found. */

import { describe, expect, it } from 'vitest'
import { realModule } from '../../../test/support/helpers/real-module.ts'
import { Secrets } from './secrets.ts'

const maskFor = (env: string) => {
  const secrets = new Secrets()
  secrets.addEnvFile(realModule({ '.env': env }))
  return secrets.mask
}

describe('a value of .env', () => {
  const VALUE = 'p@ss w/ö"rd+1'

  it.each<[string, (text: string) => string]>([
    ['as it is', String],
    ['in a URL', encodeURI],
    ['as a part of one', encodeURIComponent],
    ['encoded twice', (text) => encodeURIComponent(encodeURIComponent(text))],
    ['in a form', (text) => new URLSearchParams({ a: text }).toString().slice(2)],
    ['as bytea', (text) => Buffer.from(text).toString('hex')],
    ['in JSON', (text) => JSON.stringify(text).slice(1, -1)],
  ])('is masked %s', (_how, spell) => {
    expect(maskFor(`ANY='${VALUE}'`)(`a${spell(VALUE)}z`)).toBe('a<ANY>z')
  })

  it.each(['a', 'ab', 'abc'])('is masked in the basic authentication of the user %s', (user) => {
    expect(maskFor('ANY=made-up-word')(btoa(`${user}:made-up-word`))).toMatch(/^.{0,6}<ANY>.{0,3}$/)
  })

  it.each([
    ['URL=redis://u:p%40ssword@host', 'AUTH p@ssword', 'AUTH <password>'],
    ['HOOK=https://a.example/hooks/T0a1b2c3d4', 'POST /hooks/T0a1b2c3d4', 'POST /hooks/<HOOK>'],
    ['DB_PASS=swordfish', 'swordfish', '<DB_PASS>'],
    ['DB_PASS=cake', 'cake, pancakes', '<DB_PASS>, pancakes'],
    ['TTL=3000\nLEVEL=error\nPASSWORD=redis', 'redis error 3000', 'redis error 3000'],
  ])('of %j turns "%s" into "%s"', (env, text, masked) => {
    expect(maskFor(env)(text)).toBe(masked)
  })
})

it.each([
  ['redis://:a@b@host:1/0', 'redis://:<password>@host:1/0'],
  ['pg%3A%2F%2Fu%3Aab%40host', 'pg%3A%2F%2Fu%3A<password>%40host'],
  ["pg://u:it's,1@host", 'pg://u:<password>@host'],
  ["'http://host:80','a@b'", "'http://host:80','a@b'"],
  ['/db?password=x&a=1', '/db?password=<password>&a=1'],
  ['http://host:80/a@b', 'http://host:80/a@b'],
])('the URL %s is shown as %s', (url, masked) => {
  expect(new Secrets().mask(url)).toBe(masked)
})
