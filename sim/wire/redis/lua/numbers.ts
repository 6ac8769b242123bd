/** How Lua 5.1 formats and parses numbers. It has only doubles. */

import { typeOf } from './values.ts'
import type { LuaValue } from './values.ts'
import { numberText } from '../../../services/redis/number-text.ts'

const DECIMAL = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i
const HEXADECIMAL = /^([+-]?)(0x[\da-f]+)$/i
const SPACE_AROUND = /^[ \t\n\r\f\v]+|[ \t\n\r\f\v]+$/g

/** The number in a text, as parsed by `strtod`; undefined if it is not valid. */
export const textNumber = (text: string): number | undefined => {
  const bare = text.replace(SPACE_AROUND, '')
  if (DECIMAL.test(bare)) return Number(bare)
  const [, sign, digits] = HEXADECIMAL.exec(bare) ?? []
  if (digits !== undefined) return sign === '-' ? -Number(digits) : Number(digits)
  if (/^[+-]?inf(?:inity)?$/i.test(bare)) return bare.startsWith('-') ? -Infinity : Infinity
  return /^[+-]?nan$/i.test(bare) ? NaN : undefined
}

/** Converts a value to a number if it is a valid text. */
export const toNumber = (value: LuaValue): number | undefined => {
  if (typeof value === 'number') return value
  return typeof value === 'string' ? textNumber(value) : undefined
}

/** Converts a value to a text if it is a number. */
export const toText = (value: LuaValue): string | undefined => {
  if (typeof value === 'string') return value
  return typeof value === 'number' ? numberText(value) : undefined
}

/** Converts any value as `tostring` does. */
export const shown = (value: LuaValue): string => {
  if (typeof value === 'string') return value
  if (typeof value === 'number') return numberText(value)
  if (value === null) return 'userdata: (nil)'
  // A real server writes an address, on which no script can depend.
  const type = typeOf(value)
  return value === undefined || typeof value === 'boolean' ? String(value ?? 'nil') : `${type}: 0x0`
}
