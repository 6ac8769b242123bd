/** `dns`: a name is its own address, which the simulated network resolves. */

import { outside } from './environment.ts'
import { partialModule } from './partial-modules.ts'

interface Address {
  readonly address: string
  readonly family: 4
}
interface Options {
  readonly all?: boolean
}
type Done = (error: null, address: string | readonly Address[], family?: 4) => void

const REFUSAL = {
  because: 'needs servers that the simulated network does not have',
  instead: 'dns.lookup()',
}

const lookup = (name: string, ...rest: readonly unknown[]): void => {
  const done = rest.at(-1) as Done
  const options = (typeof rest[0] === 'object' ? rest[0] : {}) as Options
  outside.tick(() => {
    if (options.all === true) done(null, [{ address: name, family: 4 }])
    else done(null, name, 4)
  })
}

const order = { getDefaultResultOrder: () => 'verbatim', setDefaultResultOrder: () => undefined }

export const dnsPromises = partialModule('dns/promises', {
  own: {
    ...order,
    lookup: async (name: string, options: Options = {}) => {
      const found: Address = { address: name, family: 4 }
      return options.all === true ? [found] : found
    },
  },
  refusal: REFUSAL,
})

export const dns = partialModule('dns', {
  own: { ...order, lookup, promises: dnsPromises },
  refusal: REFUSAL,
})
