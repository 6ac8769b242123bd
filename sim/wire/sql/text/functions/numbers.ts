/** The operators and functions of numbers (manual, functions-math). */

import type { Value } from '../../../../services/sql/values.ts'
import { unmodelled } from '../errors.ts'
import { BITS } from '../values/built-in-types.ts'
import { roundFloat, WHOLES } from '../values/casts.ts'
import {
  compareDecimals,
  DECIMAL,
  decimalPower,
  divisionByZero,
  roundDecimal,
  truncateDecimal,
  WHOLE,
  wholeTowards,
} from '../values/decimals.ts'
import { floatAs } from '../values/numbers.ts'
import { pure } from '../values/overloads.ts'
import type { Functions, Overload } from '../values/overloads.ts'
import { wholeAs } from '../values/types.ts'

type Binary<Operand> = (one: Operand, other: Operand) => Operand

const FLOATS = ['float4', 'float8'] as const

const ofWholes = (operate: Binary<bigint>): readonly Overload[] =>
  WHOLES.map((type) =>
    pure([type, type], type, (left: Value, right: Value) =>
      wholeAs(type, operate(BigInt(left), BigInt(right))),
    ),
  )

const ofWhole = (operate: (whole: bigint) => bigint): readonly Overload[] =>
  WHOLES.map((type) => pure([type], type, (value: Value) => wholeAs(type, operate(BigInt(value)))))

const exactly = (symbol: string): readonly Overload[] => [
  ...ofWholes(WHOLE[symbol] as Binary<bigint>),
  pure(['numeric', 'numeric'], 'numeric', DECIMAL[symbol] as Binary<string>),
]

const arithmetic = (symbol: string, ofFloats: Binary<number>): readonly Overload[] => [
  ...exactly(symbol),
  ...FLOATS.flatMap((one) =>
    FLOATS.map((other) => {
      const gives = one === other ? one : 'float8'
      return pure([one, other], gives, (left: number, right: number) =>
        floatAs(gives, ofFloats(left, right)),
      )
    }),
  ),
]

/** Changes the sign of the numbers for which this holds. */
const negating = (applies: (isNegative: boolean) => boolean): readonly Overload[] => [
  ...ofWhole((whole) => (applies(whole < 0n) ? -whole : whole)),
  pure(['numeric'], 'numeric', (text: string) =>
    applies(text.startsWith('-')) ? (DECIMAL['-'] as Binary<string>)('0', text) : text,
  ),
  ...FLOATS.map((type) =>
    pure([type], type, (value: number) => (applies(1 / value < 0) ? -value : value)),
  ),
]

/** As in C on common processors: bits are lost without an error, and the count wraps around. */
const shift = (operate: Binary<bigint>): readonly Overload[] =>
  WHOLES.map((type) =>
    pure([type, 'int4'], type, (value: Value, count: number) => {
      const shifted = operate(BigInt(value), BigInt(count & (type === 'int8' ? 63 : 31)))
      return wholeAs(type, BigInt.asIntN(BITS[type], shifted))
    }),
  )

/** Computed as an exact fraction, because the language does not fix the last bits of `**`. */
const floatPower = (base: number, exponent: number): number => {
  if (!Number.isInteger(exponent) || Math.abs(exponent) > 2_000 || (base === 0 && exponent < 0))
    return unmodelled(`${base} to the power of ${exponent}`)
  let [whole, divisor] = [base, 1n]
  for (; !Number.isInteger(whole); whole *= 2) divisor *= 2n
  const [above, below] = exponent < 0 ? [divisor, BigInt(whole)] : [BigInt(whole), divisor]
  const count = BigInt(Math.abs(exponent))
  return floatAs('float8', Number(`${(above ** count * 10n ** 400n) / below ** count}e-400`))
}

const ofFraction = (
  ofDecimal: (text: string) => string,
  ofFloat: (value: number) => number,
): readonly Overload[] => [
  pure(['numeric'], 'numeric', ofDecimal),
  pure(['float8'], 'float8', ofFloat),
]

const toDigits = (
  ofDecimal: typeof truncateDecimal,
  ofFloat: (value: number) => number,
): readonly Overload[] => [
  ...ofFraction((text) => ofDecimal(text, 0), ofFloat),
  pure(['numeric', 'int4'], 'numeric', ofDecimal),
]

const CEILING = ofFraction((text) => wholeTowards(text, 1), Math.ceil)
const POWER = [
  pure(['float8', 'float8'], 'float8', floatPower),
  pure(['numeric', 'numeric'], 'numeric', decimalPower),
]

export const NUMBER_FUNCTIONS: Functions = {
  '+': [...arithmetic('+', (one, other) => one + other), ...negating(() => false)],
  '-': [...arithmetic('-', (one, other) => one - other), ...negating(() => true)],
  '*': arithmetic('*', (one, other) => one * other),
  '/': arithmetic('/', (one, other) => (other === 0 ? divisionByZero() : one / other)),
  '%': exactly('%'),
  '^': POWER,
  '&': ofWholes((one, other) => one & other),
  '|': ofWholes((one, other) => one | other),
  '#': ofWholes((one, other) => one ^ other),
  '~': ofWhole((whole) => ~whole),
  '<<': shift((whole, count) => whole << count),
  '>>': shift((whole, count) => whole >> count),
  abs: negating((isNegative) => isNegative),
  sign: ofFraction((text) => String(Math.sign(compareDecimals(text, '0'))), Math.sign),
  mod: exactly('%'),
  pow: POWER,
  power: POWER,
  ceil: CEILING,
  ceiling: CEILING,
  floor: ofFraction((text) => wholeTowards(text, -1), Math.floor),
  round: toDigits(roundDecimal, roundFloat),
  trunc: toDigits(truncateDecimal, Math.trunc),
  to_hex: (['int4', 'int8'] as const).map((type) =>
    pure([type], 'text', (value: Value) => BigInt.asUintN(BITS[type], BigInt(value)).toString(16)),
  ),
}
