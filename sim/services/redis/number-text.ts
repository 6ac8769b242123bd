/** How Redis and its Lua print numbers: with the formats of C. */

const withoutZeros = (digits: string): string =>
  digits.includes('.') ? digits.replace(/\.?0+$/, '') : digits

/** C rounds a tie to the even digit, JavaScript away from zero. In that case this returns the first `length` characters. */
const evenTie = (near: string, exact: string, length: number): string => {
  const kept = exact.slice(0, length)
  const isTie = /^\.?50*(?:e|$)/.test(exact.slice(length))
  return isTie && Number(kept.at(-1)) % 2 === 0 ? kept : near
}

/** `%.<decimals>f` of C. */
export const fixedText = (value: number, decimals: number): string => {
  if (!Number.isFinite(value)) return numberText(value)
  if (Math.abs(value) >= 1e21)
    return BigInt(value).toString() + '.'.repeat(Math.min(decimals, 1)).padEnd(decimals + 1, '0')
  const exact = value.toFixed(Math.min(100, decimals + 20))
  const length = exact.indexOf('.') + (decimals === 0 ? 0 : decimals + 1)
  return evenTie(value.toFixed(decimals), exact, length)
}

/**
 * A number as text: with 14 digits for `tostring` and `..`, or with 17 for numbers that a script passes to a command. So a time in µs loses
 * its last digits in the first case only.
 */
export const numberText = (value: number, digits = 14): string => {
  const exactBelow = digits > 15 ? Number.MAX_SAFE_INTEGER : 10 ** digits
  if (Number.isInteger(value) && Math.abs(value) < exactBelow) {
    return Object.is(value, -0) ? '-0' : String(value)
  }
  if (Number.isNaN(value)) return '-nan'
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf'
  const [near = '', exponentText] = value.toExponential(digits - 1).split('e')
  const exact = value.toExponential(digits + 20)
  const mantissa = evenTie(near, exact, exact.indexOf('.') + digits)
  const exponent = Number(exponentText)
  if (exponent < -4 || exponent >= digits) {
    const sign = exponent < 0 ? '-' : '+'
    return `${withoutZeros(mantissa)}e${sign}${String(Math.abs(exponent)).padStart(2, '0')}`
  }
  return withoutZeros(Number(`${mantissa}e${exponent}`).toFixed(digits - 1 - exponent))
}
