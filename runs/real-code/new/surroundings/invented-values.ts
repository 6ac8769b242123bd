/** Invents values for a variable that must be set, in the order in which a validator is likely to accept them. */

import type { VariableUse } from './variable-uses.ts'

const LINK = 'https://example.invalid'
const MAIL = 'test@example.com'
const UUID = '00000000-0000-4000-8000-000000000000'
const LENGTH_MAX = 256

const keyOf = (length: number): string => ''.padEnd(length, '0123456789abcdef')

const BY_NAME: readonly (readonly [name: RegExp, value: string])[] = [
  [/MONGO.*UR[IL]$/, 'mongodb://mongo/app'],
  [/(?:UR[IL]|ENDPOINT|ORIGIN|DSN|ISSUER)S?$/, LINK],
  [/(?:HOST|HOSTNAME|DOMAIN)$/, 'example.invalid'],
  [/(?:EMAIL|_FROM)$/, MAIL],
  [/PORT$/, '3000'],
  [/REDIS_(?:DB|DATABASE)/, '0'],
  [/_(?:MS|MILLIS\w*)$/, '30000'],
  [/TTL|TIMEOUT|SECONDS|INTERVAL|DURATION/, '30'],
  [/(?:^|_)(?:MAX|MIN|LIMIT|COUNT|SIZE|RETRIES)(?:_|$)/, '10'],
  [/ENABLE|DISABLE|^(?:IS|USE|SKIP)_|_(?:TLS|SSL)$/, 'false'],
  [/LOG_LEVEL$/, 'info'],
  [/(?:ENV|ENVIRONMENT|STAGE)$/, 'production'],
  [/SECRET|(?:KEY|SALT)$/, keyOf(32)],
]

/** A literal in a rule may be a choice, a prefix, a limit or a length. */
const suggestedBy = (literal: string | number): readonly string[] => {
  if (typeof literal === 'number')
    return [String(literal), ...(literal > 1 && literal <= LENGTH_MAX ? [keyOf(literal)] : [])]
  return /^\S+$/.test(literal) ? [literal, literal + keyOf(32), `${literal}://example.invalid`] : []
}

/** @param message the error about the variable, which may list the choices in quotes */
export const inventedValues = (
  name: string,
  uses: readonly VariableUse[],
  message: string,
): readonly string[] => {
  const after = message.slice(Math.max(0, message.indexOf(name)))
  const choices = [...after.matchAll(/(?:one of|expected)\W{2,4}([\w-]+)/gi)].slice(0, 2)
  return [
    BY_NAME.find(([pattern]) => pattern.test(name))?.[1] ?? 'test',
    ...uses.flatMap(({ literals }) => literals.slice(0, 3)).flatMap(suggestedBy),
    ...choices.map(([, choice = '']) => choice),
    '1',
    'false',
    LINK,
    MAIL,
    keyOf(64),
    btoa(keyOf(32)),
    UUID,
    '{}',
  ]
}
