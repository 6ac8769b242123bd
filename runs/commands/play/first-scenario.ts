/** The scenario to begin with. */

import type { LockChoice } from './lock-menu.ts'

/** A scenario that shows something with most locks. */
const SHOWN = 'gc-pause'

/** The first scenario to show for a lock; undefined if none applies. */
export const firstScenario = ({ scenarios }: LockChoice): string | undefined =>
  (scenarios.find(({ name }) => name === SHOWN) ?? scenarios[0])?.name
