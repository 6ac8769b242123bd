/** The functions of bytes, and the hashes from which programs make keys (manual, functions-binarystring, pgcrypto). */

import { fromBytes, toBytes } from '../../../../services/utf8.ts'
import type { Value } from '../../../../services/sql/values.ts'
import { unmodelled } from '../errors.ts'
import { byteaIn, bytesInHex, hexOf } from '../values/bytes.ts'
import { hashBytes, md5, sha256 } from '../values/hashes.ts'
import { lastOptional, pure } from '../values/overloads.ts'
import type { Functions, Overload } from '../values/overloads.ts'
import { wholeAs } from '../values/types.ts'
import type { Type } from '../values/types.ts'
import { substring } from './texts.ts'

const BASE_64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

const inBase64 = (digits: string): string =>
  digits
    .replace(/.{1,6}/g, (group) => {
      const bits = parseInt(group.padEnd(6, '0'), 16)
      const shifts = [18, 12, 6, 0].slice(0, group.length / 2 + 1)
      return shifts
        .map((shift) => BASE_64[(bits >> shift) & 63])
        .join('')
        .padEnd(4, '=')
    })
    .replace(/[^=]{76}/g, '$&\n')

const encode = (hex: string, format: string): string => {
  if (format === 'hex') return hex.slice(2)
  return format === 'base64' ? inBase64(hex.slice(2)) : unmodelled(`encode() to ${format}`)
}

const decode = (text: string, format: string): string =>
  format === 'hex' ? byteaIn(`\\x${text}`) : unmodelled(`decode() from ${format}`)

const inUtf8 =
  (convert: (value: string) => string) =>
  (value: string, encoding: string): string =>
    /^utf-?8$/i.test(encoding) ? convert(value) : unmodelled(`the encoding ${encoding}`)

const digest = (bytes: string, method: string): string => {
  if (method === 'md5') return hexOf(md5(bytes))
  return method === 'sha256' ? hexOf(sha256(bytes)) : unmodelled(`digest() with ${method}`)
}

/** A function of the bytes of a text or a `bytea`. */
const ofBytes = (
  others: readonly Type[],
  gives: Type,
  compute: typeof digest,
): readonly Overload[] => [
  pure(['text', ...others], gives, (text: string, other: string) => compute(toBytes(text), other)),
  pure(['bytea', ...others], gives, (hex: string, other: string) =>
    compute(bytesInHex(hex), other),
  ),
]

const LENGTH = [pure(['bytea'], 'int4', (hex: string) => hex.length / 2 - 1)]
const SUBSTRING = lastOptional(
  pure(['bytea', 'int4', 'int4'], 'bytea', (hex: string, from: number, length?: number) =>
    hexOf(substring(bytesInHex(hex), from, length)),
  ),
)

export const BYTE_FUNCTIONS: Functions = {
  '||': [
    pure(['bytea', 'bytea'], 'bytea', (left: string, right: string) => left + right.slice(2)),
    pure(['bit', 'bit'], 'bit', () => unmodelled('the operator bit || bit')),
  ],
  length: LENGTH,
  octet_length: LENGTH,
  substr: SUBSTRING,
  substring: SUBSTRING,
  encode: [pure(['bytea', 'text'], 'text', encode)],
  decode: [pure(['text', 'text'], 'bytea', decode)],
  convert_to: [
    pure(
      ['text', 'name'],
      'bytea',
      inUtf8((text) => hexOf(toBytes(text))),
    ),
  ],
  convert_from: [
    pure(
      ['bytea', 'name'],
      'text',
      inUtf8((hex) => fromBytes(bytesInHex(hex))),
    ),
  ],
  md5: ofBytes([], 'text', (bytes) => digest(bytes, 'md5').slice(2)),
  sha256: [pure(['bytea'], 'bytea', (hex: string) => digest(bytesInHex(hex), 'sha256'))],
  digest: ofBytes(['text'], 'bytea', digest),
  hashtext: [
    pure(['text'], 'int4', (text: string) =>
      Number(BigInt.asIntN(32, hashBytes(toBytes(text), 0n))),
    ),
  ],
  hashtextextended: [
    pure(['text', 'int8'], 'int8', (text: string, seed: Value) =>
      wholeAs('int8', hashBytes(toBytes(text), BigInt(seed))),
    ),
  ],
}
