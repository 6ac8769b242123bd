/** Exact numbers of the type `numeric`, as text with all their digits after the point (src/backend/utils/adt/numeric.c). */

import { raise, unmodelled } from '../errors.ts'

/** The number `units` × 10^-`scale`. */
type Decimal = readonly [units: bigint, scale: number]

const NUMBER = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,3}))?$/i

const tenTo = (power: number): bigint => 10n ** BigInt(power)
const magnitude = (units: bigint): bigint => (units < 0n ? -units : units)

const read = (text: string): Decimal => {
  const [, sign = '', whole = '', fraction = '', exponent = '0'] = NUMBER.exec(text) ?? []
  const units = BigInt(`${sign}0${whole}${fraction}`)
  const scale = fraction.length - Number(exponent)
  return scale < 0 ? [units * tenTo(-scale), 0] : [units, scale]
}

const write = (units: bigint, scale: number): string => {
  const digits = String(magnitude(units)).padStart(scale + 1, '0')
  const text = scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`
  return units < 0n ? `-${text}` : text
}

/** The usual form of a number; undefined if the text is none. */
export const decimalIn = (text: string): string | undefined => {
  if (NUMBER.test(text)) return write(...read(text))
  return /^[+-]?(?:nan|inf|infinity|[\d.]+e[+-]?\d{4,})$/i.test(text)
    ? unmodelled(`the number ${text}`)
    : undefined
}

const aligned = (left: string, right: string): readonly [bigint, bigint, number] => {
  const [[one, oneScale], [other, otherScale]] = [read(left), read(right)]
  const scale = Math.max(oneScale, otherScale)
  return [one * tenTo(scale - oneScale), other * tenTo(scale - otherScale), scale]
}

/** Halves are rounded away from zero. */
const roundedQuotient = (dividend: bigint, divisor: bigint): bigint => {
  const size = (magnitude(dividend) * 2n + magnitude(divisor)) / (magnitude(divisor) * 2n)
  return dividend < 0n === divisor < 0n ? size : -size
}

export const divisionByZero = (): never => raise('22012', 'division by zero')

/** The position and the value of the first digit in base 10,000. */
const leadOf = ([units, scale]: Decimal): readonly [weight: number, digit: number] => {
  if (units === 0n) return [0, 0]
  const groupsAfterPoint = Math.ceil(scale / 4)
  const digits = String(magnitude(units) * tenTo(groupsAfterPoint * 4 - scale))
  const groups = Math.ceil(digits.length / 4)
  return [groups - groupsAfterPoint - 1, Number(digits.slice(0, digits.length - (groups - 1) * 4))]
}

/** A quotient has at least 16 significant digits (select_div_scale). */
const divide = (left: string, right: string): string => {
  const [one, other, least] = aligned(left, right)
  if (other === 0n) return divisionByZero()
  const [[weight, digit], [otherWeight, otherDigit]] = [leadOf(read(left)), leadOf(read(right))]
  const scale = Math.max(16 - (weight - otherWeight - (digit <= otherDigit ? 1 : 0)) * 4, least)
  return write(roundedQuotient(one * tenTo(scale), other), scale)
}

const onUnits =
  (operate: (one: bigint, other: bigint) => bigint) =>
  (left: string, right: string): string => {
    const [one, other, scale] = aligned(left, right)
    return write(operate(one, other), scale)
  }

/** The operators of whole numbers. */
export const WHOLE: Readonly<Record<string, (one: bigint, other: bigint) => bigint>> = {
  '+': (one, other) => one + other,
  '-': (one, other) => one - other,
  '*': (one, other) => one * other,
  '/': (one, other) => (other === 0n ? divisionByZero() : one / other),
  '%': (one, other) => (other === 0n ? divisionByZero() : one % other),
}

/** The same operators for decimals. */
export const DECIMAL: Readonly<Record<string, (left: string, right: string) => string>> = {
  ...Object.fromEntries(Object.entries(WHOLE).map(([name, operate]) => [name, onUnits(operate)])),
  '*': (left, right) => {
    const [[one, oneScale], [other, otherScale]] = [read(left), read(right)]
    return write(one * other, oneScale + otherScale)
  },
  '/': divide,
}

export const compareDecimals = (left: string, right: string): number => {
  const [one, other] = aligned(left, right)
  return Number(one - other)
}

/** The nearest number with so many digits after the point. */
export const roundDecimal = (text: string, digits: number, divided = roundedQuotient): string => {
  const [units, scale] = read(text)
  if (Math.abs(digits) > 1_000) return unmodelled(`a number that is rounded to ${digits} digits`)
  if (digits < 0) return write(divided(units, tenTo(scale - digits)) * tenTo(-digits), 0)
  return write(divided(units * tenTo(digits), tenTo(scale)), digits)
}

/** The same towards zero. */
export const truncateDecimal = (text: string, digits: number): string =>
  roundDecimal(text, digits, (dividend, divisor) => dividend / divisor)

/** Without the zeros at the end of its fraction. */
export const shortestDecimal = (text: string): string =>
  text.includes('.') ? text.replace(/\.?0+$/, '') : text

/** A power with a whole exponent has 16 significant digits, too (power_var_int). */
export const decimalPower = (base: string, exponent: string): string => {
  const [[units, scale], count] = [read(base), Number(exponent)]
  if (!Number.isInteger(count) || count < 0 || count > 1_000)
    return unmodelled(`a numeric to the power of ${exponent}`)
  const power = units ** BigInt(count)
  const digits = String(magnitude(power))
  const below = digits.length - 1 - scale * count
  // The logarithm, rounded towards zero.
  const weight = power === 0n ? 0 : below + Number(below < 0 && !/^10*$/.test(digits))
  return roundDecimal(write(power, scale * count), Math.max(16 - weight, scale, read(exponent)[1]))
}

/** The next whole number below (-1) or above (1), or the number itself if it is whole. */
export const wholeTowards = (text: string, direction: 1 | -1): string => {
  const nearest = roundDecimal(text, 0)
  const isPassed = compareDecimals(nearest, text) * direction >= 0
  return isPassed ? nearest : String(BigInt(nearest) + BigInt(direction))
}
