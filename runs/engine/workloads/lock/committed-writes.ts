/** States the reads and the committed writes of work in the lock's own transaction. */

import type { AnyLock } from '#algorithms'
import type { Observer, World } from '#sim'

/** `committed` gets the value that each hold has written. */
export const watchCommits = (
  world: World,
  { realCode }: AnyLock,
  committed: Map<string, number>,
): Pick<Observer, 'stepped'> => {
  const transaction = realCode?.hooks.transaction
  if (transaction === undefined) return {}
  const factAfter = transaction.watch()
  return {
    stepped({ service, node, view }, input) {
      if (service.name !== transaction.service || !node.up) return
      const fact = factAfter(node.name, view, input.kind === 'request' ? input : undefined)
      if (fact?.kind === 'store-written') committed.set(fact.hold, fact.value)
      if (fact !== undefined) world.state(node, fact)
    },
  }
}
