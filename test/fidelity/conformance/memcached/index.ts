/** memcached: items, their expiry in whole seconds, "cas unique", and evictions from a full cache. */

import { CLOCK_NEEDS } from '../clock.ts'
import { defineComparison } from '../comparison.ts'
import { covers } from './covers.ts'
import { examples } from './examples.ts'
import { replay } from './replay.ts'
import { start } from './server.ts'
import type { RecordedStep } from './server.ts'
import { eviction, items } from './steps.ts'
import type { Step } from './steps.ts'

/** Compares the memcached model with memcached in its default configuration. */
export const memcached = defineComparison<readonly Step[], readonly RecordedStep[]>({
  name: 'memcached',
  server: 'memcached 1.6',
  needs: { memcached: 'memcached', ...CLOCK_NEEDS },
  subjects: { items, eviction },
  examples,
  lanes: 1,
  known: [],
  mistakes: [
    {
      fault: 'an `add` that finds an item protects it from eviction',
      file: 'sim/services/memcached/memcached.ts',
      find: 'cache?.find(item)',
      replace: 'cache?.read(item)',
    },
  ],
  start,
  replay,
  lines: (recording) => recording.map((step) => JSON.stringify(step)),
  covers,
})
