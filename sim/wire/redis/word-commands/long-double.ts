/** The arithmetic of INCRBYFLOAT: `long double` of x86, which has 64 significant bits (util.c, string2ld and ld2string). */

import { refuse } from '../forms/words.ts'
import { notModelled } from '../../../services/redis/refusals.ts'

/** A number in units of 2^-256, far below the last printed digit. */
type LongDouble = bigint | 'infinite'

const ONE = 1n << 256n
const SIGNIFICANT_BITS = 64
const DECIMALS = 17
const EXPONENT_MAX = 4_000

const abs = (number: bigint): bigint => (number < 0n ? -number : number)

/** A tie goes to the even number. */
const divided = (number: bigint, by: bigint): bigint => {
  if (number < 0n) return -divided(-number, by)
  const quotient = number / by
  return 2n * (number % by) + (quotient & 1n) > by ? quotient + 1n : quotient
}

const rounded = (number: bigint): bigint => {
  const unit = 1n << BigInt(Math.max(0, abs(number).toString(2).length - SIGNIFICANT_BITS))
  return divided(number, unit) * unit
}

export const longDoubleIn = (
  text: string,
  error = 'ERR value is not a valid float',
): LongDouble => {
  if (/^[+-]?inf(?:inity)?$/i.test(text)) return 'infinite'
  if (/^[+-]?0x/i.test(text)) notModelled(`the hexadecimal number ${text}`)
  const [, whole, fraction = '', power = 0] =
    /^([+-]?(?=\.?\d)\d*)(?:\.(\d*))?(?:e([+-]?\d+))?$/i.exec(text) ?? refuse(error)
  const exponent = Number(power) - fraction.length
  if (Math.abs(exponent) > EXPONENT_MAX) notModelled(`the number ${text}`)
  const [digits, scale] = [BigInt(`${whole}${fraction}`) * ONE, 10n ** BigInt(Math.abs(exponent))]
  return rounded(exponent < 0 ? digits / scale : digits * scale)
}

export const sumText = (one: LongDouble, other: LongDouble): string => {
  if (one === 'infinite' || other === 'infinite') {
    return refuse('ERR increment would produce NaN or Infinity')
  }
  const sum = divided(rounded(one + other) * 10n ** BigInt(DECIMALS), ONE)
  const digits = `${abs(sum)}`.padStart(DECIMALS + 1, '0')
  const fraction = `.${digits.slice(-DECIMALS)}`.replace(/\.?0*$/, '')
  return `${sum < 0n ? '-' : ''}${digits.slice(0, -DECIMALS)}${fraction}`
}
