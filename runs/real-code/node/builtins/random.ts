/** Randomness of a simulated process: `crypto` with values from the plan's seed. */

import { host, outside } from './environment.ts'

type Done = (error: null, value: unknown) => void

const fill = <Bytes extends ArrayBufferView>(bytes: Bytes): Bytes => {
  const view = new host.global.Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  for (let at = 0, word = 0; at < view.length; at++, word >>>= 8) {
    if (at % 4 === 0) word = Math.floor(outside.random() * 2 ** 32)
    view[at] = word
  }
  return bytes
}

const answered = <Value>(value: Value, done: Done | undefined): Value | undefined => {
  if (done === undefined) return value
  outside.nextTick(() => done(null, value))
  return undefined
}

const randomBytes = (size: number, done?: Done) =>
  answered(fill(host.global.Buffer.alloc(size)), done)

const randomInt = (first: number, second?: number | Done, third?: Done) => {
  const [min, max, done] = typeof second === 'number' ? [first, second, third] : [0, first, second]
  return answered(min + Math.floor(outside.random() * (max - min)), done)
}

/** Two hex digits for each byte. Formatting one large number would be slower. */
const BYTES = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))

const eightDigits = (): string => {
  const word = Math.floor(outside.random() * 2 ** 32)
  const byteAt = (bits: number): string => BYTES[(word >>> bits) & 255] as string
  return byteAt(24) + byteAt(16) + byteAt(8) + byteAt(0)
}

const randomUUID = (): string => {
  const [one, two, three] = [eightDigits(), eightDigits(), eightDigits()]
  const variant = '89ab'[Math.floor(outside.random() * 4)] ?? '8'
  return `${one}-${two.slice(0, 4)}-4${two.slice(5)}-${variant}${three.slice(1, 4)}-${three.slice(4)}${eightDigits()}`
}

export const webcrypto = { getRandomValues: fill, randomUUID }

/** Replacements for functions of Node's `crypto`. */
export const randomness = {
  randomBytes,
  pseudoRandomBytes: randomBytes,
  randomInt,
  randomUUID,
  randomFillSync: fill,
  randomFill: (bytes: ArrayBufferView, done: Done) => void answered(fill(bytes), done),
  getRandomValues: fill,
  webcrypto,
}
