/** The type `inet` (manual, datatype-net-types), stored as its text. */

import { unmodelled } from '../errors.ts'
import { inOrder } from './order.ts'

const V4 = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!$)|$)){4}$/

/** The 2 or 8 groups of 16 bits; none if the text has another form. */
const groupsIn = (host: string): readonly number[] => {
  if (V4.test(host)) {
    const [a = 0, b = 0, c = 0, d = 0] = host.split('.').map(Number)
    return [a * 256 + b, c * 256 + d]
  }
  const inHex = host.replace(/(?<=:)\d+\..*/, (end) => groupsIn(end).map(hex).join(':') || end)
  const [head = [], tail, more] = inHex
    .split('::')
    .map((half) => (half === '' ? [] : half.split(':')))
  const gap = tail === undefined ? 0 : Math.max(8 - head.length - tail.length, 1)
  const groups = [...head, ...new Array<string>(gap).fill('0'), ...(tail ?? [])]
  const isValid = more === undefined && /^(?:[\da-f]{1,4}:){8}$/i.test(`${groups.join(':')}:`)
  return isValid ? groups.map((group) => parseInt(group, 16)) : []
}

const hex = (group: number): string => group.toString(16)

const hostText = (groups: readonly number[]): string => {
  if (groups.length === 2) return groups.flatMap((group) => [group >> 8, group & 255]).join('.')
  const full = groups.map(hex).join(':')
  const [zeros] = (full.match(/\b0(?::0)+\b/g) ?? []).sort(
    (one, other) => other.length - one.length,
  )
  const short = zeros === undefined ? full : full.replace(new RegExp(`:?\\b${zeros}\\b:?`), '::')
  return short.replace(/(?<=^::(?:ffff:)?)\w+:\w+$/, () => hostText(groups.slice(6)))
}

const addressIn = (text: string) => {
  const [, host = '', prefix] = /^(.*?)(?:\/(\d+))?$/.exec(text) ?? []
  const groups = groupsIn(host)
  const bits = groups.map((group) => group.toString(2).padStart(16, '0')).join('')
  return { groups, bits, prefix: Number(prefix ?? bits.length) }
}

export const inetIn = (text: string): string | undefined => {
  if (!/[\d:]/.test(text)) return undefined
  const { groups, bits, prefix } = addressIn(text)
  if (bits === '' || prefix > bits.length) return unmodelled(`an address in the form '${text}'`)
  return hostText(groups) + (prefix === bits.length ? '' : `/${prefix}`)
}

/** A cast to text always shows the length of the prefix. */
export const withPrefix = (inet: string): string =>
  inet.includes('/') ? inet : `${inet}/${addressIn(inet).prefix}`

export const compareInet = (left: string, right: string): number => {
  const [one, other] = [addressIn(left), addressIn(right)]
  return (
    one.bits.length - other.bits.length ||
    inOrder(one.bits.slice(0, one.prefix), other.bits.slice(0, other.prefix)) ||
    inOrder(one.bits, other.bits)
  )
}
