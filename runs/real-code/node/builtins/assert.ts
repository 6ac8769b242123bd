/** `assert`, with promises of the realm. */

import { host } from './environment.ts'

const found = host.builtin('assert')

type Block = Promise<unknown> | (() => Promise<unknown>)

const outcomeOf = async (block: Block): Promise<() => void> => {
  try {
    await (typeof block === 'function' ? block() : block)
    return () => undefined
  } catch (error) {
    return () => {
      throw error
    }
  }
}

const own = {
  rejects: async (block: Block, ...expected: readonly []): Promise<void> =>
    found.throws(await outcomeOf(block), ...expected),
  doesNotReject: async (block: Block, ...expected: readonly []): Promise<void> =>
    found.doesNotThrow(await outcomeOf(block), ...expected),
}

const withOwn = (all: object): object =>
  Object.assign((...given: Parameters<typeof found.ok>) => found.ok(...given), all, own)

const strict = withOwn(found.strict)

export const assert = Object.assign(withOwn(found), { strict })
Object.assign(strict, { strict })
