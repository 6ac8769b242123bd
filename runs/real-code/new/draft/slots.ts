/** The strings and numbers that locksim invents. A name gives only the first value; trial runs show what it is for. */

import type { Callers } from '../source/callers.ts'
import type { Parameter } from '../source/signatures.ts'
import { stringLiteral } from '../text.ts'
import type { Slot } from './draft.ts'
import type { ModuleBuilder } from './module-builder.ts'

/** The lease of a lock that leaves it to its caller. */
export const LEASE_MS = 10_000

/** Names of the value that identifies a holder. */
export const OWNER =
  /token|owner|holder|value|identifier|uuid|nonce|secret|^(?:lock|client|run|worker|instance|request)?_?id$/i

const SECONDS = /sec(?:onds?|s)?$|[a-z]S$|_s$|Sec/
const FIRST_NUMBERS: readonly (readonly [name: RegExp, value: number])[] = [
  [/(?:retries|attempts?|tries|count)$/i, 3],
  [/limit$|permits|concurren|slots$/i, 1],
  [/renew|heartbeat|refresh|extend/i, 3_000],
  [/delay|interval|poll|backoff|jitter|sleep|retry/i, 100],
  [
    /ttl|lease(?!_?(?:id|key|name))|expir|time|duration|wait|stale|(?<![ae])ms$|millis|sec(?:onds?|s)?$|minutes/i,
    LEASE_MS,
  ],
]

/** The first value for a duration or a count; undefined if the name is that of neither. */
export const quantityFor = (name: string): number | undefined => {
  const [, value] = FIRST_NUMBERS.find(([pattern]) => pattern.test(name)) ?? []
  if (value === undefined || value < 100) return value
  return Math.ceil(value / (/minutes/i.test(name) ? 60_000 : SECONDS.test(name) ? 1_000 : 1))
}

/** A value that nothing else in a run has. As a UUID, it fits every column. */
export const markFor = (type: Slot['type'], index: number): string | number =>
  type === 'string'
    ? `00000000-0000-4000-8000-${String(index + 1).padStart(12, '0')}`
    : 4_242 + index

/** @param isPerJob whether the name of the lock is in scope */
const textOf = ({ type, value, role, takesName }: Slot, isPerJob: boolean): string => {
  if (role === 'gap') return 'TODO'
  if (takesName === true) return isPerJob ? 'name' : `'lock'`
  if (role === 'owner')
    return type === 'string' ? 'crypto.randomUUID()' : 'Math.floor(Math.random() * 2 ** 31)'
  if (type === 'string') return stringLiteral(String(value))
  return `${String(value).replace(/\B(?=(?:000)+$)/g, '_')}${type === 'bigint' ? 'n' : ''}`
}

/** Where an argument is written. */
export interface ArgumentPlace {
  readonly id: string
  /** The statements before the call, if each job makes it. */
  readonly job?: string[] | undefined
  /** Whether it is an argument of the tested function. */
  readonly isOfCall?: boolean
  /** For a constructor: the names in the code that the lock runs. Other services of the class need not be built. */
  readonly reached?: ReadonlySet<string> | undefined
  /** The classes that are being built around it. */
  readonly within: readonly unknown[]
  /** What the project passes at this place. */
  readonly callers?: Callers | undefined
}

/** Writes the arguments of a call, which may be services again. */
export type WriteArguments = (
  to: ModuleBuilder,
  parameters: readonly Parameter[],
  place: ArgumentPlace,
) => readonly string[]

/** A measured slot as its callers fill it; undefined if they do not show a value, or make a new owner for each call. */
const passedText = (to: ModuleBuilder, slot: Slot, callers: Callers): string | undefined => {
  const { id, name, role, type } = slot
  const { value, where } = (role === 'owner' ? callers.shared : callers.constant) ?? {}
  if (role === undefined || role === 'key' || where === undefined) return undefined
  const fixed =
    typeof value === type
      ? textOf({ id, name, type, value: value as string | number }, false)
      : undefined
  if (fixed === undefined && role !== 'owner') return undefined
  const what = fixed ?? 'the same for all jobs of a process'
  const sentence = `\`${name}\` is ${what}, as in ${where}`
  to.sources.set(id, sentence)
  // Other texts also reach the server, but do not decide who may release.
  if (role === 'owner' && OWNER.test(name)) to.conditions.add(sentence)
  return fixed ?? to.declare(name, textOf(slot, false))
}

/** Writes a string or a number. Each job has an owner of its own, which its release may need. */
export const slotArgument = (
  to: ModuleBuilder,
  name: string,
  type: Slot['type'],
  { id, job, callers }: ArgumentPlace,
): string => {
  const quantity = type === 'number' ? quantityFor(name) : undefined
  const passed = callers?.constant?.value
  const first =
    type === 'number' && typeof passed === 'number'
      ? passed
      : (quantity ?? markFor(type, to.slots.length))
  // Code may refuse a long lease, know only certain texts, or parse its key as a number.
  const others =
    first === LEASE_MS
      ? [LEASE_MS / 1_000]
      : type === 'string'
        ? [...(typeof passed === 'string' ? [passed] : []), `${markFor('number', to.slots.length)}`]
        : []
  const slot = to.draft.slots[id] ?? {
    id,
    name,
    type,
    value: to.choose(`value of ${id}`, [first, ...others]),
  }
  to.slots.push(slot)
  const real = callers && slot.role !== 'gap' ? passedText(to, slot, callers) : undefined
  if (real !== undefined) return real
  const text = textOf(slot, job !== undefined)
  if ((slot.role !== 'owner' && slot.role !== 'gap') || job === undefined) return text
  const variable = to.unique(name)
  job.push(`const ${variable} = ${text}`)
  return variable
}
