/** Takes the secrets of real code out of each event, before a checker, a trace or a report gets it. */

import { fromBytes, toBytes } from '#sim'

type Mask = (text: string) => string

/** Fields of an event whose values come from locksim, and in which a secret could occur only by chance. */
const OWN_FIELDS: ReadonlySet<string> = new Set(
  'kind node client hold to from by cause outcome source'.split(' '),
)

const maskedBytes = (bytes: Uint8Array, mask: Mask): Uint8Array => {
  const text = fromBytes(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
  const masked = mask(text)
  if (masked === text) return bytes
  const codes = Array.from(toBytes(masked), (byte) => byte.charCodeAt(0))
  return (bytes.constructor as Uint8ArrayConstructor).from(codes)
}

/** The data with all texts masked. Parts without a secret are not copied. */
export const maskedData = <Data>(data: Data, mask: Mask, kept?: ReadonlySet<string>): Data => {
  if (typeof data === 'string') return mask(data) as Data
  if (typeof data !== 'object' || data === null) return data
  if (data instanceof Uint8Array) return maskedBytes(data, mask) as Data
  let copy: object | undefined
  for (const name of Object.keys(data)) {
    if (kept?.has(name) === true) continue
    const value: unknown = Reflect.get(data, name)
    const masked = maskedData(value, mask)
    if (Object.is(masked, value)) continue
    copy ??= Array.isArray(data) ? [...(data as unknown[])] : { ...data }
    Reflect.set(copy, name, masked)
  }
  return (copy ?? data) as Data
}

/** A receiver of events that passes them on without secrets. */
export const masking = <Event>(mask: Mask | undefined, receive: (event: Event) => void) =>
  mask === undefined
    ? receive
    : (event: Event): void => receive(maskedData(event, mask, OWN_FIELDS))
