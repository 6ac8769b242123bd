/** Files of locksim that somebody has damaged, by mistake or to do harm: other values, other fields, other bytes. */

import fc from 'fast-check'
import { hostileNumber, hostileText } from './hostile-traces.ts'

/** Deeper than any file of locksim. An earlier edit may have planted a value that is too deep for the stack. */
const DEPTH_MAX = 20

/** Every place in a JSON value: the object or list, and the key in it. */
const placesIn = (value: unknown, depth = 0): readonly (readonly [holder: object, key: string])[] =>
  typeof value !== 'object' || value === null || depth > DEPTH_MAX
    ? []
    : Object.keys(value).flatMap((key) => [
        [value, key] as const,
        ...placesIn((value as Record<string, unknown>)[key], depth + 1),
      ])

/** Sets a field to a copy. An assignment to `__proto__` would change the prototype instead. */
const put = (holder: object, key: string, value: unknown): void => {
  Object.defineProperty(holder, key, {
    value: structuredClone(value),
    enumerable: true,
    configurable: true,
    writable: true,
  })
}

const nested = (depth: number): unknown => (depth === 0 ? 0 : [nested(depth - 1)])

const FIELDS = ['__proto__', 'constructor', 'prototype', 'toString', 'format', 'algorithm']

/** A value of any type, some of them very large or deep. `structuredClone` fails for much deeper ones. */
const anyValue = fc.oneof(
  { weight: 6, arbitrary: hostileNumber },
  { weight: 4, arbitrary: hostileText },
  {
    weight: 4,
    arbitrary: fc.constantFrom<unknown>(null, true, false, [], {}, [null], [[]], { length: 1e9 }),
  },
  { weight: 1, arbitrary: fc.constantFrom(90, 1_000).map(nested) },
  { weight: 1, arbitrary: fc.constant(Array.from({ length: 3_000 }, () => 0)) },
)

const edit = fc.record({
  what: fc.oneof(
    { weight: 3, arbitrary: fc.constant('number') },
    { weight: 2, arbitrary: fc.constantFrom('replace', 'remove', 'swap', 'rename', 'add') },
  ),
  at: fc.nat(),
  to: fc.nat(),
  field: fc.oneof(fc.constantFrom(...FIELDS), hostileText),
  value: anyValue,
  number: hostileNumber,
})

type Edit = typeof edit extends fc.Arbitrary<infer Value> ? Value : never

/** Changes a JSON value in one place. */
const apply = (value: unknown, { what, at, to, field, value: other, number }: Edit): void => {
  const all = placesIn(value)
  // Most files with other numbers are valid, so they show more than how a file is refused.
  const places =
    what === 'number' ? all.filter((one) => typeof Reflect.get(...one) === 'number') : all
  const place = places[at % places.length]
  const target = places[to % places.length]
  if (place === undefined || target === undefined) return
  const [holder, key] = place
  const old: unknown = Reflect.get(holder, key)
  switch (what) {
    case 'number':
      put(holder, key, number)
      break
    case 'replace':
      put(holder, key, other)
      break
    case 'swap':
      put(holder, key, Reflect.get(...target))
      break
    case 'add':
      put(holder, field, other)
      break
    case 'rename':
      put(holder, field, old)
      Reflect.deleteProperty(holder, key)
      break
    default:
      Reflect.deleteProperty(holder, key)
  }
}

const overwritten = (text: string, at: number, bytes: readonly number[]): Buffer => {
  const all = Buffer.from(text)
  all.set(bytes.slice(0, all.length - at), at)
  return all
}

/** What editors, shells and broken disks do to a file, some of it at a certain place. */
const DAMAGE: readonly ((text: string, at: number) => string | Buffer)[] = [
  (text, at) => text.slice(0, at),
  (text) => text.replaceAll('\n', '\r\n'),
  (text) => `\uFEFF${text}`,
  (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  (text, at) => overwritten(text, at, [0, 0, 0, 0]),
  (text, at) => overwritten(text, at, [0xff]),
  (text) => text + text,
  (text) => text.trim(),
  (text) => `${text}\n\n# a comment`,
]

/** Damaged versions of any text. */
export const withDamage = (text: string): fc.Arbitrary<string | Buffer> =>
  fc.tuple(fc.constantFrom(...DAMAGE), fc.nat(text.length)).map(([act, at]) => act(text, at))

/** Damaged versions of a file whose text consists of JSON values, one of them or one per line. */
export const damaged = (
  values: readonly unknown[],
  written: (values: readonly unknown[]) => string,
): fc.Arbitrary<string | Buffer> => {
  const edited = fc
    .tuple(fc.array(edit, { minLength: 1, maxLength: 2 }), fc.nat())
    .map(([edits, index]) => {
      const copies = structuredClone(values) as unknown[]
      for (const one of edits) apply(copies[index % copies.length], one)
      return written(copies)
    })
  return fc.oneof(
    { weight: 5, arbitrary: edited },
    { weight: 1, arbitrary: edited.chain(withDamage) },
  )
}
