/** `dns`: looks up names without a name server. */

import { host, outside } from './environment.ts'
import { addressOfHost, familyOf } from './endpoint.ts'
import { checkFunction } from './node-errors.ts'
import { partialModule } from './partial-modules.ts'
import { PROMISIFIED } from './util.ts'

interface Address {
  readonly address: string
  readonly family: number
}
/** A number is the family. */
type Options = { readonly all?: boolean } | number | null | undefined

const { isIP } = host.builtin('net')

const REFUSAL = {
  because: 'needs servers that the simulated network does not have',
  instead: 'dns.lookup()',
}

const resultOf = (name: string, options: Options): Address | readonly Address[] => {
  const found = { address: addressOfHost(name), family: familyOf(name) }
  return typeof options === 'object' && options?.all === true ? [found] : found
}

const lookup = (name: string, ...rest: readonly unknown[]): void => {
  const done = rest.at(-1)
  checkFunction('callback', done)
  const result = resultOf(name, rest[0] as Options)
  const answer = (): void =>
    'address' in result ? done(null, result.address, result.family) : done(null, result)
  // Node looks up names in another thread, and addresses not at all.
  if (isIP(name) === 0) outside.setImmediate(answer)
  else outside.nextTick(answer)
}

const promised = (name: string, options?: Options): Promise<unknown> =>
  new Promise((resolve) => {
    const result = resultOf(name, options)
    if (isIP(name) === 0) outside.setImmediate(() => resolve(result))
    else resolve(result)
  })
Object.assign(lookup, { [PROMISIFIED]: promised })

const order = { getDefaultResultOrder: () => 'verbatim', setDefaultResultOrder: () => undefined }

export const dnsPromises = partialModule('dns/promises', {
  own: { ...order, lookup: promised },
  refusal: REFUSAL,
})

export const dns = partialModule('dns', {
  own: { ...order, lookup, promises: dnsPromises },
  refusal: REFUSAL,
})
