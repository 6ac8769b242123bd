/** An ending in words, for one lock. */

import type { AnyAlgorithm } from '#algorithms'
import { servicesOf } from '../plan/lock-setup.ts'
import { whatHappens } from './endings.ts'
import type { Ending } from './endings.ts'

/** What happens: "client-1 renews the lock of client-2", "redis restarts without its data". */
export const endingText = (algorithm: AnyAlgorithm, ending: Ending): string => {
  const [first] = servicesOf(algorithm).values()
  return whatHappens(ending, first?.service.nodeName ?? 'the server')
}
