/** The kinds of settings: which texts each accepts, and how SHOW prints them (manual, config-setting). */

import type { Running } from './backend.ts'
import { raise, unmodelled } from './errors.ts'
import { boolIn } from './values/built-in-types.ts'
import { roundFloat } from './values/casts.ts'

export interface Setting {
  byDefault(running: Running): string
  /** The value as SHOW prints it. */
  read(text: string, name: string): string
}

const invalid = (name: string, text: string): never =>
  raise('22023', `invalid value for parameter "${name}": "${text}"`)

/** The greatest unit is first. A number without a unit has the one of size 1. */
type Units = Readonly<Record<string, number>>

export const MS: Units = { d: 86_400_000, h: 3_600_000, min: 60_000, s: 1_000, ms: 1, us: 0.001 }
export const SECONDS: Units = { d: 86_400, h: 3_600, min: 60, s: 1, ms: 0.001, us: 0.000_001 }
const KILOBYTES: Units = { TB: 2 ** 30, GB: 2 ** 20, MB: 2 ** 10, kB: 1, B: 1 / 1_024 }
const WHOLE_MAX = 2_147_483_647

/** NaN if the text is no number with one of these units. */
export const amountIn = (text: string, units: Units): number => {
  const [, count, unit] = /^\s*([+-]?\d*\.?\d+)\s*([a-z]+)?\s*$/i.exec(text) ?? []
  return roundFloat(Number(count) * (unit === undefined ? 1 : Number(units[unit])))
}

const amountText = (amount: number, units: Units): string => {
  if (amount <= 0) return String(amount)
  const [unit, size] = Object.entries(units).find(([, each]) => amount % each === 0) ?? ['', 1]
  return `${amount / size}${unit}`
}

const checkedAmount = (text: string, name: string, units: Units, least: number): number => {
  const amount = amountIn(text, units)
  if (!(amount <= WHOLE_MAX)) return invalid(name, text)
  if (amount >= least) return amount
  const unit = Object.keys(units).find((each) => units[each] === 1)
  const [given, from, to] = [amount, least, WHOLE_MAX].map((one) => (unit ? `${one} ${unit}` : one))
  return raise(
    '22023',
    `${given} is outside the valid range for parameter "${name}" (${from} .. ${to})`,
  )
}

/** A time. Infinity is shown as 0, which turns a timeout off. */
export const duration = (defaultMs: (running: Running) => number, leastMs = 0): Setting => ({
  byDefault: (running) =>
    defaultMs(running) === Infinity ? '0' : amountText(defaultMs(running), MS),
  read: (text, name) => amountText(checkedAmount(text, name, MS, leastMs), MS),
})

export const memory = (byDefault: string): Setting => ({
  byDefault: () => byDefault,
  read: (text, name) => amountText(checkedAmount(text, name, KILOBYTES, 64), KILOBYTES),
})

/** A number that is shown without its unit. */
export const whole = (byDefault: number, units: Units = {}): Setting => ({
  byDefault: () => String(byDefault),
  read: (text, name) => String(checkedAmount(text, name, units, 0)),
})

/** A setting of which only some values are modelled. */
export const only = (byDefault: string, modelled: RegExp): Setting => ({
  byDefault: () => byDefault,
  read: (text, name) => (modelled.test(text) ? text : unmodelled(`SET ${name} = '${text}'`)),
})

const flagIn = (text: string): string | undefined => ['off', 'on'][Number(boolIn(text))]

export const flag = (byDefault: Setting['byDefault']): Setting => ({
  byDefault,
  read: (text, name) =>
    flagIn(text) ?? raise('22023', `parameter "${name}" requires a Boolean value`),
})

/** The first word is the default. `on` and `off` have all spellings of a Boolean. */
export const oneOf = (...words: readonly [string, ...string[]]): Setting => ({
  byDefault: () => words[0],
  read: (text, name) =>
    words.find((word) => word === (flagIn(text) ?? text.toLowerCase())) ?? invalid(name, text),
})

/** A setting that sessions can only read. */
export const fixed = (byDefault: Setting['byDefault'], condition = ''): Setting => ({
  byDefault,
  read: (_, name) => raise('55P02', `parameter "${name}" cannot be changed${condition}`),
})
