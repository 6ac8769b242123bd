/** The text forms of whole and floating-point numbers (numutils.c, float.c). */

import { raise, unmodelled } from '../errors.ts'
import { decimalIn } from './decimals.ts'

const WHOLE = /^\s*([+-]?)(\d+(?:_\d+)*|0x(?:_?[\da-f])+|0o(?:_?[0-7])+|0b(?:_?[01])+)\s*$/i

/** Undefined if the text is no whole number. */
export const wholeIn = (text: string): bigint | undefined => {
  const [, sign, digits] = WHOLE.exec(text) ?? []
  if (digits === undefined) return undefined
  return BigInt(digits.replaceAll('_', '')) * (sign === '-' ? -1n : 1n)
}

export const numericIn = (text: string): string | undefined =>
  wholeIn(text)?.toString() ?? decimalIn(text.trim().replace(/(?<=\d)_(?=\d)/g, ''))

export type FloatType = 'float4' | 'float8'

const rounded = (type: FloatType, value: number): number =>
  type === 'float4' ? Math.fround(value) : value

/** The result of a computation, with the precision of its type. */
export const floatAs = (type: FloatType, exact: number): number => {
  const value = rounded(type, exact)
  if (value === 0 && exact !== 0) return raise('22003', 'value out of range: underflow')
  return Number.isFinite(value) ? value : raise('22003', 'value out of range: overflow')
}

export const floatIn = (type: FloatType, label: string, text: string): number | undefined => {
  if (/0x|nan\(/i.test(text)) return unmodelled(`the number ${text}`)
  const decimal = decimalIn(text.trim())
  if (decimal === undefined) return undefined
  const value = rounded(type, Number(text))
  if (Number.isFinite(value) && (value !== 0 || !/[1-9]/.test(decimal))) return value
  return raise('22003', `"${text}" is out of range for type ${label}`)
}

/** The decimal digits that each type keeps for certain. */
export const FLOAT_DIGITS = { float4: 6, float8: 15 }

/** The shortest text that is read as the same value. */
export const floatText = (type: FloatType, value: number): string => {
  if (value === 0) return Object.is(value, -0) ? '-0' : '0'
  const shortest =
    [6, 7, 8, 9]
      .map((digits) => Number(value.toPrecision(digits)))
      .find((each) => rounded(type, each) === value) ?? value
  const size = Math.abs(shortest)
  if (size >= 1e-4 && size < Number(`1e${FLOAT_DIGITS[type]}`)) return String(shortest)
  return shortest.toExponential().replace(/(?<=e[+-])(?=\d$)/, '0')
}
