/** Assertions on the holds of a run, on which the checkers rely. */

import { assert } from '#sim'
import type { FactEvent, Origin } from '#sim'

/** `nodes` are the clients and daemons: a request outside of any hold has the name of its node. */
export const assertHolds = (nodes: readonly string[]) => {
  const begun = new Set(nodes)
  // A hold stays in it, because the `holders` of a user may name one hold twice.
  const granted = new Set<string>()
  return {
    requested: ({ hold }: Origin) =>
      assert(begun.has(hold), 'a request names a hold that exists', hold),
    saw(event: FactEvent): void {
      if (event.kind === 'acquiring') begun.add(event.hold)
      else if (event.kind === 'service-granted') granted.add(event.hold)
      else if (event.kind === 'service-revoked')
        assert(granted.has(event.hold), 'a revocation has a grant', event.hold)
    },
  }
}
