/** Values of the type `bytea`, which are stored as their text: `\x00ff`. */

import { toBytes } from '../../../../services/utf8.ts'
import { unmodelled } from '../errors.ts'

/** The value with these bytes, which are one character each. */
export const hexOf = (bytes: string): string =>
  `\\x${bytes.replace(/[^]/g, (byte) => byte.charCodeAt(0).toString(16).padStart(2, '0'))}`

/** The reverse. */
export const bytesInHex = (hex: string): string =>
  hex.slice(2).replace(/../g, (digits) => String.fromCharCode(parseInt(digits, 16)))

export const byteaIn = (text: string): string => {
  if (/^\\x(?:[\da-fA-F]{2})*$/.test(text)) return text.toLowerCase()
  return text.includes('\\') ? unmodelled('a bytea with escapes') : hexOf(toBytes(text))
}

/** The value that has a number in so many bytes, the highest first. */
export const hexOfWhole = (whole: bigint, size: number): string =>
  `\\x${BigInt.asUintN(size * 8, whole)
    .toString(16)
    .padStart(size * 2, '0')}`
