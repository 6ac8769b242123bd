/** Redis: single commands, scripts, blocking, publishing, expiry; replicas, broken links and failover. */

import { CLOCK_NEEDS } from '../clock.ts'
import { defineComparison } from '../comparison.ts'
import { examples } from './examples.ts'
import { failovers } from './failovers.ts'
import { known } from './known.ts'
import { luaExamples } from './lua-examples.ts'
import { mistakes } from './mistakes.ts'
import { replay } from './replay.ts'
import { ofOneServer } from './one-server.ts'
import { start } from './server.ts'
import { situationsIn } from './situations.ts'
import type { Recording, Sequence } from './steps.ts'

/** Compares the Redis model with the real server. */
export const redis = defineComparison<Sequence, Recording>({
  name: 'redis',
  server: 'Redis 7.0',
  needs: { 'redis-server': 'redis-server', ...CLOCK_NEEDS },
  subjects: {
    ...ofOneServer,
    ...failovers,
  },
  examples: { ...examples, ...luaExamples },
  lanes: 2,
  known,
  mistakes,
  start,
  replay,
  lines: ({ steps }) => steps.map((step) => JSON.stringify(step)),
  covers: situationsIn,
})
