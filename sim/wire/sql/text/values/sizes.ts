/** Makes values fit the length or precision of their type. */

import type { Value } from '../../../../services/sql/values.ts'
import { raise, unmodelled } from '../errors.ts'
import { mapElements, packed } from './arrays.ts'
import type { Occasion, SizedType } from './casts.ts'
import { roundDecimal } from './decimals.ts'
import { lastField, truncatedTo } from './interval-fields.ts'
import { floorTo, inMicros, intervalOf, spanOf, YEAR_2000_MS } from './times.ts'
import { aboutType, elementOf, isTime } from './types.ts'
import type { Type } from './types.ts'

type Fit = (value: Value) => Value

const fitText = (type: Type, size: number, occasion: Occasion, text: string): string => {
  if (type === 'varchar' && text.length <= size) return text
  const characters = Array.from(text)
  if (occasion !== 'explicit' && characters.slice(size).some((each) => each !== ' '))
    raise('22001', `value too long for type ${aboutType(type).label}(${size})`)
  const padding = type === 'bpchar' ? Math.max(size - characters.length, 0) : 0
  return characters.slice(0, size).join('') + ' '.repeat(padding)
}

/** Halves are rounded away from the origin. */
const fitTime = (digits: number, ms: number, originMs = 0): number => {
  if (ms < originMs) return inMicros(0 - fitTime(digits, -ms, -originMs))
  if (!Number.isFinite(ms) || digits >= 6) return ms
  const [second, step] = [floorTo(ms, 1_000), Number(`1e${6 - digits}`)]
  return inMicros(second + (Math.round(Math.round((ms - second) * 1_000) / step) * step) / 1_000)
}

export const fitInterval = ([mask, digits = 6]: readonly number[], interval: string): string => {
  if (lastField(mask) !== 'second') return truncatedTo(lastField(mask), interval)
  const [months, days, ms] = spanOf(interval)
  return intervalOf([months, days, fitTime(digits, ms)])
}

const fitDecimal = (size: number, scale: number, text: string): string => {
  const rounded = roundDecimal(text, scale)
  const digits = rounded.replace(/^[-0.]*|\./g, '').length
  return digits > size ? raise('22003', 'numeric field overflow') : rounded
}

const fitBits = (size: number, occasion: Occasion, bits: string): string =>
  occasion === 'explicit' || bits.length === size
    ? bits.slice(0, size).padEnd(size, '0')
    : raise('22026', `bit string length ${bits.length} does not match type bit(${size})`)

/** Undefined if every value fits. */
export const sizing = ({ type, sizes }: SizedType, occasion: Occasion): Fit | undefined => {
  const [size, scale = 0] = sizes
  if (size === undefined) return undefined
  const element = elementOf(type)
  if (element !== undefined) {
    const fit = sizing({ type: element, sizes }, occasion) as Fit
    return (array) => packed(mapElements(array, fit))
  }
  if (type === 'bit') return (bits) => fitBits(size, occasion, bits as string)
  if (type === 'interval') return (interval) => fitInterval(sizes, interval as string)
  if (isTime(type)) return (ms) => fitTime(size, ms as number, YEAR_2000_MS)
  if (type === 'time') return (ms) => fitTime(size, ms as number)
  if (type === 'numeric') return (text) => fitDecimal(size, scale, text as string)
  if (type === 'varchar' || type === 'bpchar')
    return (text) => fitText(type, size, occasion, text as string)
  return unmodelled(`the type ${aboutType(type).label} with a precision`)
}
